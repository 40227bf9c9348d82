// An order that was entered for the wrong member is no answer of that member, and ties it to nobody.
import type { EnterpriseId, NewFact } from '@jointly/kernel';
import type { RecordedBulkPurchaseEvent } from './events';
import { findOrder } from './state/evolve/commitment';
import type { Purchase } from './state/purchase';

const actionOf = ({ purchaseId: id }: Purchase) => ({ kind: 'bulkPurchase', id });

/** The members that still have an order, and got goods. */
const listBuyers = (purchase: Purchase): EnterpriseId[] =>
  [...(purchase.accepted ?? [])].flatMap(([id, { value }]) => (value !== '0' && findOrder(purchase, id) ? id : []));

/** There is no tie to correct until the first costs are shared. */
const correctedTie = (purchase: Purchase, parties: readonly EnterpriseId[]): NewFact[] =>
  purchase.memberCosts.isEmpty() ? [] : [{ fact: 'tie', parties, isCorrection: true, action: actionOf(purchase) }];

export function factsOfLeftTie(before: Purchase, { data }: RecordedBulkPurchaseEvent<'CommitmentCorrected'>) {
  const others = listBuyers(before).filter((id) => id !== data.enterpriseId);
  return Number(data.quantity.value) === 0 ? correctedTie(before, others) : [];
}

/** The wrong member's part has ended or is smaller by now. */
export function movedPartFacts(before: Purchase, { data }: RecordedBulkPurchaseEvent<'PurchasePartMoved'>): NewFact[] {
  const { fromEnterpriseId: wrong, enterpriseId: right } = data;
  const hasPartLeft = findOrder(before, wrong) !== undefined || before.demands.has(wrong);
  const noAnswer: NewFact = { fact: 'responded', enterprise: wrong, response: 'NONE', action: actionOf(before) };
  const gotGoods = (before.accepted?.get(wrong)?.value ?? '0') !== '0';
  return [
    ...(hasPartLeft ? [] : [noAnswer]),
    ...(gotGoods ? correctedTie(before, [...listBuyers(before), right]) : []),
  ];
}

export const leftoverFacts = (before: Purchase, { data }: RecordedBulkPurchaseEvent<'LeftoverGoodsGiven'>): NewFact[] =>
  correctedTie(before, [...listBuyers(before), data.enterpriseId]);
