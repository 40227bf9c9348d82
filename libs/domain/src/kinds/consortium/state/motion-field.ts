import { orThrow } from '@jointly/kernel';
import type { Motion } from '../events';

/**
 * Returns a field that the motion's subject requires, such as the `amount` of a payout. These fields are optional in
 * the type, but `motionRefusal` refuses an incomplete motion before it is checked further or carried out.
 */
export function requireMotionField<Field extends keyof Motion>(
  motion: Motion,
  field: Field,
): NonNullable<Motion[Field]> {
  return orThrow<NonNullable<Motion[Field]>>(motion[field] ?? undefined, `the ${field} of a motion`);
}
