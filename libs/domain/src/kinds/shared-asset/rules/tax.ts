import { inputRefusal, type Refusal } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../../authority';
import type { Asset } from '../state/asset';

/** Only a registered association charges or reclaims tax. Whether a consortium is registered is not on record. */
export function taxRefusal({ owner }: Asset, field: string, known: AssociationLookups): Refusal | undefined {
  const mayBeRegistered = owner.kind === 'CONSORTIUM' || Number(getRules(known.association).salesTax) > 0;
  return mayBeRegistered ? undefined : inputRefusal(field, 'must be left out, unless you are registered for tax');
}
