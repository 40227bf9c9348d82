// Gives a member time for an amount that mediators restore to a late debt. The amount moves to a new part of its bill,
// so that the rest of the bill keeps its due date.
import { sortBy } from 'es-toolkit';
import { ifSet, negateMoney, type Instant } from '@jointly/kernel';
import { partsOfBill } from '../state/continued-bills';
import { findDebtId } from '../state/debts';
import { billsOfDispute } from '../state/disputed-bills';
import { billPartId, deferralId, wholeBillId } from '../state/item-ids';
import { itemsOfDecisions, type Item } from '../state/items';
import { buildReversal, type Postings } from './postings';

export function deferRestoredAmount(postings: Postings, disputedBill: Item, minor: number, dueAt: Instant): void {
  const { items } = postings.account;
  const wasLowered = ({ itemId }: Item) => itemsOfDecisions(items).some(({ undoes }) => undoes === itemId);
  let remainingAmount = minor;
  for (const bill of sortBy(billsOfDispute(items, disputedBill).filter(wasLowered), [({ open }) => -open])) {
    const movedAmount = Math.min(remainingAmount, bill.left);
    if (movedAmount > 0) moveToNewPart(postings, bill, movedAmount, dueAt);
    remainingAmount -= movedAmount;
  }
}

function moveToNewPart(postings: Postings, bill: Item, minor: number, dueAt: Instant): void {
  const { account } = postings;
  const { kind, action, against, observed, guaranteed, document, formerDocuments } = bill;
  const billId = wholeBillId(bill.itemId);
  const itemId = billPartId(billId, partsOfBill(account.items, billId).length + 1);
  const lowering = buildReversal(account, deferralId(itemId), bill.itemId, minor);
  postings.post(lowering, [], { isFollowed: true });
  postings.post({
    itemId,
    kind,
    amount: negateMoney(lowering.amount),
    dueAt,
    debtId: findDebtId(account.items, bill),
    ...ifSet({ action, against, guaranteed, document, formerDocuments }),
    ...(observed && { observed: { graceDays: observed.graceDays, reference: observed.reference } }),
  });
}
