// States who bought together, in a fact that is called a "tie". The facts are corrected when the buyers change
// afterwards: an order is moved to another member or corrected to zero, or a member takes leftover goods.
import type { ActionRef, EnterpriseId, NewFact } from '@jointly/kernel';
import type { RecordedBulkPurchaseEvent } from './events';
import { findOrder } from './state/evolve/commitment';
import type { Purchase } from './state/purchase';

const actionOf = ({ purchaseId: id }: Purchase): ActionRef => ({ kind: 'bulkPurchase', id });

/** The members that still have an order, and got goods. */
function listBuyers(purchase: Purchase): EnterpriseId[] {
  if (!purchase.accepted) return [];
  const received = [...purchase.accepted];
  return received.filter(([id, quantity]) => quantity.value !== '0' && findOrder(purchase, id)).map(([id]) => id);
}

/** States the tie again with these members. There is no tie to correct until the first costs are shared. */
const correctedTie = (purchase: Purchase, parties: readonly EnterpriseId[]): NewFact[] =>
  purchase.memberCosts.isEmpty() ? [] : [{ fact: 'tie', parties, isCorrection: true, action: actionOf(purchase) }];

/** The first shared costs make the tie. Later ones correct it, since a new hand-out may have changed the buyers. */
export function tieFacts(before: Purchase): NewFact[] {
  const { accepted, memberCosts } = before;
  if (!accepted) return [];
  if (!memberCosts.isEmpty()) return correctedTie(before, listBuyers(before));
  const quantityByBuyer = accepted.filter(({ value }) => value !== '0');
  return [{ fact: 'tie', parties: [...quantityByBuyer.keys()], action: actionOf(before) }];
}

/** A member whose order is corrected to zero leaves the tie. */
export function factsOfLeftTie(before: Purchase, { data }: RecordedBulkPurchaseEvent<'CommitmentCorrected'>) {
  const otherBuyers = listBuyers(before).filter((id) => id !== data.enterpriseId);
  return Number(data.quantity.value) === 0 ? correctedTie(before, otherBuyers) : [];
}

/**
 * Returns the facts of a moved order or demand. The right member joins the tie if goods move to it. If the wrong member
 * has neither an order nor a demand left, it counts as not having answered its invitation. In `before`, earlier events
 * of the same command have already ended or lowered the wrong member's quantity.
 */
export function movedPartFacts(before: Purchase, { data }: RecordedBulkPurchaseEvent<'PurchasePartMoved'>): NewFact[] {
  const { fromEnterpriseId: wrongMember, enterpriseId: rightMember } = data;
  const hasPartLeft = findOrder(before, wrongMember) !== undefined || before.demands.has(wrongMember);
  const noAnswer: NewFact = { fact: 'responded', enterprise: wrongMember, response: 'NONE', action: actionOf(before) };
  const gotGoods = (before.accepted?.get(wrongMember)?.value ?? '0') !== '0';
  const facts: NewFact[] = [];
  if (!hasPartLeft) facts.push(noAnswer);
  if (gotGoods) facts.push(...correctedTie(before, [...listBuyers(before), rightMember]));
  return facts;
}

/** A member that takes leftover goods joins the tie. */
export const leftoverFacts = (before: Purchase, { data }: RecordedBulkPurchaseEvent<'LeftoverGoodsGiven'>): NewFact[] =>
  correctedTie(before, [...listBuyers(before), data.enterpriseId]);
