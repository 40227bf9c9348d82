import { orThrow } from '@jointly/kernel';
import type { QueryFailed, Visit } from '../../../visit';
import type { MyPurchase } from './member.query';

/**
 * Says why a quantity has no price. The query's error has the refusal's code and an English sentence, but no values.
 * So the page words the refusal itself where the purchase has these values.
 */
export function describeRefusedQuantity(
  { format }: Visit,
  { errors }: QueryFailed,
  purchase: MyPurchase | null,
): string {
  const { message, extensions } = orThrow(errors[0], 'the error of the refused quantity');
  if (!purchase) return message;
  const { item, knownPrice } = purchase;
  const valuesByCode: Partial<Record<string, { name: string; text: string }[]>> = {
    ABOVE_LARGEST_QUANTITY: [{ name: 'most', text: `${knownPrice?.maximumQuantity.value} ${item.unit}` }],
    AMOUNT_TOO_LARGE: [],
    QUANTITY_NOT_POSITIVE: [],
    QUANTITY_TOO_FINE: [{ name: 'decimals', text: `${item.unitDecimals}` }],
  };
  const code = String(extensions?.['reason']);
  const values = valuesByCode[code];
  return values ? format.refusal({ code, message, values }) : message;
}
