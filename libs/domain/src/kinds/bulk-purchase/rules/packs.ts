// If goods come in packages, members can take only whole packages of them.
import { allocateQuantity, Decimal, quantityOf, type EnterpriseId, type Quantity, type Refusal } from '@jointly/kernel';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';

type Packed = Pick<Purchase, 'item' | 'terms'>;

/** By how much a member can change its quantity: one package or, if the terms name none, one unit. */
export const smallestStep = ({ terms }: Packed): Decimal => new Decimal(terms.packSize ?? 1);

/** The quantity, rounded up to whole packages if the terms name their size. */
export const inWholePacks = ({ terms: { packSize } }: Packed, quantity: Decimal): Decimal =>
  packSize === undefined ? quantity : quantity.div(packSize).ceil().times(packSize);

/** The refusal for a quantity that is not valid for the item, too large for one member, or not in whole packages. */
export const memberQuantityRefusal = (
  purchase: Packed,
  quantity: Quantity | undefined,
  field: string,
): Refusal | undefined =>
  quantityRefusal(purchase, quantity, field) ??
  largeQuantityRefusal(quantity, field) ??
  (quantity && packRefusal(purchase, quantity, field));

/** The refusal names the nearest whole numbers of packages. */
function packRefusal({ terms: { packSize } }: Packed, { value, unit }: Quantity, field: string): Refusal | undefined {
  if (packSize === undefined || new Decimal(value).mod(packSize).isZero()) return undefined;
  const packs = Decimal.max(1, new Decimal(value).div(packSize).floor());
  const [pack, less, more] = [1, packs, packs.plus(1)].map((count) =>
    quantityOf(new Decimal(packSize).times(count), unit),
  );
  return refusal('NOT_WHOLE_PACKS', { pack: pack!, less: less!, more: more!, field });
}

type Weights = readonly { readonly id: EnterpriseId; readonly weight: Decimal }[];
type Shares = ReadonlyMap<string, Decimal>;

/**
 * Shares goods in proportion to what each member is committed to, in whole packages if the terms name their size. What
 * is left of an incomplete package goes to the member that lacks most.
 */
export function sharedByWeight(purchase: Purchase, goods: Decimal, weights: Weights): Shares {
  const { purchaseId: action, item, terms } = purchase;
  // Decides who gets more if several members have equal claims. `line` names what is shared: the accepted goods.
  const tieBreaker = { action, line: 'accepted' };
  if (terms.packSize === undefined) return allocateQuantity(goods, weights, item.unitDecimals, tieBreaker);
  const packs = allocateQuantity(goods.div(terms.packSize).floor(), weights, 0, tieBreaker);
  const shares = new Map([...packs].map(([id, count]) => [id, count.times(terms.packSize!)]));
  const lacking = ({ id, weight }: Weights[number]): Decimal => weight.minus(shares.get(id)!);
  const neediest = weights.reduce((most, one) => (lacking(one).gt(lacking(most)) ? one : most));
  const rest = goods.mod(terms.packSize);
  return shares.set(neediest.id, shares.get(neediest.id)!.plus(rest));
}
