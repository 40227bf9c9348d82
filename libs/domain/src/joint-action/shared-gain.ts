import type { EnterpriseId } from '@jointly/kernel';

/**
 * Whether the members share the gain: at least two members gain, and they are the majority of the members concerned.
 * For example, when one member takes more goods, all the others pay less.
 */
export function isShared(effects: ReadonlyMap<EnterpriseId, { readonly isGain: boolean }>): boolean {
  const gainerCount = [...effects.values()].filter(({ isGain }) => isGain).length;
  return gainerCount > 1 && gainerCount > effects.size - gainerCount;
}
