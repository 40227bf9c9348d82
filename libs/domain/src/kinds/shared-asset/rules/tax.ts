import { inputRefusal, type Refusal } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../../authority';
import type { Asset } from '../state/asset';

/**
 * Refuses a field with tax, such as the rate of a shared asset's tariff, unless the association is registered for tax.
 * An asset of a consortium always passes, since Jointly does not record whether a consortium is registered.
 */
export function taxRefusal({ owner }: Asset, field: string, known: AssociationLookups): Refusal | undefined {
  const mayBeRegistered = owner.kind === 'CONSORTIUM' || Number(getRules(known.association).salesTax) > 0;
  return mayBeRegistered ? undefined : inputRefusal(field, 'must be left out, unless you are registered for tax');
}
