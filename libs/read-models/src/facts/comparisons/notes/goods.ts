// Notes the goods that members got in rounds and purchases, at the agreed prices.
import { sumBy } from 'es-toolkit';
import {
  minorAt,
  listTakenQuantities,
  type Purchase,
  type Round,
  findKeptQuantity,
  getChargedQuantity,
  getKeptQuantity,
} from '@jointly/domain';
import { daysAfter, groupBy, latest, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { daysToBill, type Note, type Supply } from './note';

function valueAsAgreed({ extras, order }: Round, code: string, value: string): number {
  const unitPrice = (extras?.get(code) ?? order?.lines.get(code))?.unitPrice;
  return unitPrice ? minorAt(unitPrice, value) : 0;
}

/** Leftovers and goods from the shelf are compared with the listed article that they are based on. */
function findComparedCode({ extras }: Round, code: string): string {
  const extra = extras?.get(code);
  return extra && extra.source !== 'DELIVERY' ? (extra.basedOn ?? code) : code;
}

const isCrate = ({ extras }: Round, code: string): boolean =>
  extras?.has(code) === true && !extras.get(code)?.unitPrice;

/** Sums of decimal quantities are not exact as numbers. */
const roundingError = 1e-7;

/** Freight, fees, deposits and tax are left out of both the worth and the bill. */
export function noteBasket(round: Round, enterprise: EnterpriseId): Note<Supply>[] {
  const basket = round.baskets.get(enterprise);
  if (!basket || !round.receipt) return [];
  const goods = round.bills.get(enterprise)?.lines.filter(({ kind }) => kind === 'GOODS') ?? [];
  const goodsByCode = groupBy(goods, ({ code = '' }) => code);
  const sumBilled = (code: string) => sumBy(goodsByCode.get(code) ?? [], ({ quantity }) => Number(quantity));
  // Only free goods and returns make a member keep or pay for less than it took.
  const isAllKeptAndCharged = !round.receipt.free?.size && !round.invoices.some(({ returned }) => returned);
  let worth = 0;
  let isOpen = false;
  for (const [code, taken] of listTakenQuantities(round, basket)) {
    if (isCrate(round, code)) continue;
    const charged = isAllKeptAndCharged ? taken : getChargedQuantity(round, enterprise, code);
    const kept = isAllKeptAndCharged ? taken : getKeptQuantity(round, enterprise, code);
    worth += valueAsAgreed(round, code, charged);
    isOpen ||= Number(kept) > sumBilled(code) + roundingError;
  }
  const at = round.receipt.receivedAt;
  const supply = {
    worth,
    billed: sumMinor(goods),
    isOpen,
    billBy: daysAfter(at, round.invoices.length > 0 ? daysToBill.known : daysToBill.awaited),
    lines: goods.map(({ code = '', name = code, quantity, unit, minor }) => {
      return { code: findComparedCode(round, code), name, quantity: Number(quantity), unit, minor };
    }),
  };
  return [{ id: enterprise, kind: 'GOODS', enterprise, at, ...supply }];
}

/** Until the delivery is complete, each member counts with its part of what was accepted so far. */
function findReceived(purchase: Purchase, enterprise: EnterpriseId): number {
  const { accepted, confirmation, deliveries } = purchase;
  if (accepted) return Number(findKeptQuantity(purchase, enterprise)?.value ?? 0);
  const soFar = sumBy([...deliveries.values()], ({ inspection, quantity }) =>
    Number((inspection?.accepted ?? quantity).value),
  );
  const ordered = Number(confirmation?.shares.get(enterprise)?.quantity.value ?? 0);
  return ordered && ordered * Math.min(1, soFar / Number(confirmation?.quantity.value));
}

export function notePurchaseShare(purchase: Purchase, enterprise: EnterpriseId): Note<Supply>[] {
  const { confirmation, deliveries, item, memberCosts } = purchase;
  if (!confirmation) return [];
  const at = deliveries.reduce((last, { arrivedAt }) => latest(last, arrivedAt), confirmation.orderedAt);
  const quantity = findReceived(purchase, enterprise);
  const share = confirmation.shares.get(enterprise);
  const order = share?.cost.minor ? share : { quantity: confirmation.quantity, cost: confirmation.landedCost };
  const paidQuantity = Math.max(0, quantity - Number(purchase.free?.get(enterprise)?.value ?? 0));
  const agreed = Math.round((order.cost.minor * paidQuantity) / (Number(order.quantity.value) || 1));
  const bill = memberCosts.get(enterprise);
  const billed = bill?.charged.minor ?? 0;
  const hasBill = bill?.includesGoods === true && billed > 0;
  const supply = {
    worth: Math.max(agreed, bill?.cost.minor ?? 0),
    billed,
    isOpen: quantity > 0 && !hasBill,
    billBy: daysAfter(at, daysToBill.awaited),
    lines: hasBill ? [{ name: item.name, quantity, unit: item.unit, minor: billed }] : [],
  };
  return [{ id: enterprise, kind: 'GOODS', enterprise, at, isShare: true, ...supply }];
}
