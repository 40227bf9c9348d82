// If goods come in packages, members can take only whole packages of them.
import {
  allocateQuantity,
  Decimal,
  orThrow,
  quantityFromDecimal,
  type EnterpriseId,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { quantityRefusal, largeQuantityRefusal } from '../../../parts/item';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';
import { awardedOffer } from './pool';

/** The size of the packages in which the awarded supplier delivers. Older offers may name one that is not valid. */
export function supplierPack(purchase: Purchase): string | undefined {
  const pack = awardedOffer(purchase)?.pack;
  if (!pack) return undefined;
  const isValidQuantity = quantityRefusal(purchase, pack, 'pack') === undefined;
  return isValidQuantity ? pack.value : undefined;
}

/**
 * The smallest quantity that fills whole packages, both those that the terms name and those of the supplier. This is
 * their least common multiple: bags of 10 kg and of 25 kg give 50 kg.
 */
export function calculatePackSize(purchase: Purchase): string | undefined {
  const sizeInTerms = purchase.terms.packSize;
  const supplierSize = supplierPack(purchase);
  if (sizeInTerms === undefined || supplierSize === undefined) return sizeInTerms ?? supplierSize;
  return new Decimal(sizeInTerms)
    .times(supplierSize)
    .div(greatestCommonDivisor(new Decimal(sizeInTerms), new Decimal(supplierSize)))
    .toFixed();
}

const greatestCommonDivisor = (a: Decimal, b: Decimal): Decimal =>
  b.isZero() ? a : greatestCommonDivisor(b, a.mod(b));

/** By how much a member can change its quantity: one package or, if there are none, one unit. */
export const smallestStep = (purchase: Purchase): Decimal => new Decimal(calculatePackSize(purchase) ?? 1);

/** The quantity, rounded up to whole packages if there are any. */
export function inWholePacks(purchase: Purchase, quantity: Decimal): Decimal {
  const packSize = calculatePackSize(purchase);
  return packSize === undefined ? quantity : quantity.div(packSize).ceil().times(packSize);
}

/** The refusal for a quantity that is not valid for the item, too large for one member, or not in whole packages. */
export function memberQuantityRefusal(
  purchase: Purchase,
  quantity: Quantity | undefined,
  field: string,
): Refusal | undefined {
  const invalidQuantity = quantityRefusal(purchase, quantity, field) ?? largeQuantityRefusal(quantity, field);
  if (invalidQuantity) return invalidQuantity;
  return quantity ? packRefusal(purchase, quantity, field) : undefined;
}

/** The refusal names the nearest whole numbers of packages. */
function packRefusal(purchase: Purchase, { value, unit }: Quantity, field: string): Refusal | undefined {
  const packSize = calculatePackSize(purchase);
  if (packSize === undefined || new Decimal(value).mod(packSize).isZero()) return undefined;
  const packs = Decimal.max(1, new Decimal(value).div(packSize).floor());
  const inPacks = (count: Decimal | number): Quantity => quantityFromDecimal(new Decimal(packSize).times(count), unit);
  return refusal('NOT_WHOLE_PACKS', { pack: inPacks(1), less: inPacks(packs), more: inPacks(packs.plus(1)), field });
}

type Weights = readonly { readonly id: EnterpriseId; readonly weight: Decimal }[];
type Shares = ReadonlyMap<string, Decimal>;

/**
 * Shares goods in proportion to the members' committed quantities (`weights`). If the goods come in packages, members
 * get whole packages, and the remainder goes to the member that is furthest below its commitment. The supplier's
 * package size counts only if every commitment is a multiple of it. Otherwise the size in the terms is used.
 */
export function shareGoodsByWeight(purchase: Purchase, goods: Decimal, weights: Weights): Shares {
  const { purchaseId: action, item, terms } = purchase;
  const commonPackSize = calculatePackSize(purchase);
  const areAllInWholePacks = commonPackSize && weights.every(({ weight }) => weight.mod(commonPackSize).isZero());
  const packSize = areAllInWholePacks ? commonPackSize : terms.packSize;
  // Decides who gets more if several members have equal claims. `line` names what is shared: the accepted goods.
  const tieBreaker = { action, line: 'accepted' };
  if (packSize === undefined) return allocateQuantity(goods, weights, item.unitDecimals, tieBreaker);

  const wholePackCount = goods.div(packSize).floor();
  const noDecimals = 0;
  const packsByMember = allocateQuantity(wholePackCount, weights, noDecimals, tieBreaker);
  const shares = new Map([...packsByMember].map(([id, count]) => [id, count.times(packSize)]));
  const requireShare = (id: EnterpriseId): Decimal => orThrow(shares.get(id), 'the share of a member');
  const shortfall = ({ id, weight }: Weights[number]): Decimal => weight.minus(requireShare(id));
  const neediest = weights.reduce((soFar, member) => (shortfall(member).gt(shortfall(soFar)) ? member : soFar));
  const rest = goods.mod(packSize);
  return shares.set(neediest.id, requireShare(neediest.id).plus(rest));
}
