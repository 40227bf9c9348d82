// If goods come in packages, members can take only whole packages of them.
import { allocateQuantity, Decimal, quantityOf, type EnterpriseId, type Quantity, type Refusal } from '@jointly/kernel';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';
import { awardedOffer } from './pool';

/** The size of the packages in which the awarded supplier delivers. Older offers may name one that is not valid. */
export function supplierPack(purchase: Purchase): string | undefined {
  const pack = awardedOffer(purchase)?.pack;
  return pack && !quantityRefusal(purchase, pack, 'pack') ? pack.value : undefined;
}

/** The smallest quantity that fills whole packages, both those that the terms name and those of the supplier. */
export function packSizeOf(purchase: Purchase): string | undefined {
  const agreed = purchase.terms.packSize;
  const delivered = supplierPack(purchase);
  if (agreed === undefined || delivered === undefined) return agreed ?? delivered;
  return new Decimal(agreed)
    .times(delivered)
    .div(greatestCommonDivisor(new Decimal(agreed), new Decimal(delivered)))
    .toFixed();
}

const greatestCommonDivisor = (a: Decimal, b: Decimal): Decimal =>
  b.isZero() ? a : greatestCommonDivisor(b, a.mod(b));

/** By how much a member can change its quantity: one package or, if there are none, one unit. */
export const smallestStep = (purchase: Purchase): Decimal => new Decimal(packSizeOf(purchase) ?? 1);

/** The quantity, rounded up to whole packages if there are any. */
export function inWholePacks(purchase: Purchase, quantity: Decimal): Decimal {
  const packSize = packSizeOf(purchase);
  return packSize === undefined ? quantity : quantity.div(packSize).ceil().times(packSize);
}

/** The refusal for a quantity that is not valid for the item, too large for one member, or not in whole packages. */
export const memberQuantityRefusal = (
  purchase: Purchase,
  quantity: Quantity | undefined,
  field: string,
): Refusal | undefined =>
  quantityRefusal(purchase, quantity, field) ??
  largeQuantityRefusal(quantity, field) ??
  (quantity && packRefusal(purchase, quantity, field));

/** The refusal names the nearest whole numbers of packages. */
function packRefusal(purchase: Purchase, { value, unit }: Quantity, field: string): Refusal | undefined {
  const packSize = packSizeOf(purchase);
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
 * Shares goods in proportion to what each member is committed to. It shares whole packages if every commitment is in
 * whole packages. The rest of an incomplete package goes to the member that lacks most.
 */
export function sharedByWeight(purchase: Purchase, goods: Decimal, weights: Weights): Shares {
  const { purchaseId: action, item, terms } = purchase;
  const size = packSizeOf(purchase);
  const packSize = size && weights.every(({ weight }) => weight.mod(size).isZero()) ? size : terms.packSize;
  // Decides who gets more if several members have equal claims. `line` names what is shared: the accepted goods.
  const tieBreaker = { action, line: 'accepted' };
  if (packSize === undefined) return allocateQuantity(goods, weights, item.unitDecimals, tieBreaker);
  const packs = allocateQuantity(goods.div(packSize).floor(), weights, 0, tieBreaker);
  const shares = new Map([...packs].map(([id, count]) => [id, count.times(packSize)]));
  const lacking = ({ id, weight }: Weights[number]): Decimal => weight.minus(shares.get(id)!);
  const neediest = weights.reduce((most, one) => (lacking(one).gt(lacking(most)) ? one : most));
  const rest = goods.mod(packSize);
  return shares.set(neediest.id, shares.get(neediest.id)!.plus(rest));
}
