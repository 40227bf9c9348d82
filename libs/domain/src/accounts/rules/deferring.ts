// Gives a member time to pay an amount that mediators restore to a late debt.
//
// Example: mediators lowered a bill from 100 to 70, and the 70 are overdue. A second decision restores the 30. They are
// taken off the bill again, and posted as a new part of it with a new due date. The 70 stay overdue.
import { sortBy } from 'es-toolkit';
import { ifSet, negateMoney, type Instant } from '@jointly/kernel';
import { partsOfBill } from '../state/continued-bills';
import { findDebtId } from '../state/debts';
import { billsOfDispute } from '../state/disputed-bills';
import { billPartId, deferralId, wholeBillId } from '../state/item-ids';
import { itemsOfDecisions, type Item } from '../state/items';
import { buildReversal, type Postings } from './postings';

/** Takes `minor` units from the disputed bills that a decision had lowered, beginning with the largest open amount. */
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
  // `isFollowed` keeps free credit from settling other bills before the new part is posted.
  postings.post(lowering, [], { isFollowed: true });
  postings.post({
    itemId,
    kind,
    amount: negateMoney(lowering.amount),
    dueAt,
    debtId: findDebtId(account.items, bill),
    ...ifSet({ action, against, guaranteed, document, formerDocuments }),
    // With `observed`, the new part counts for the member's reliability, as its bill does.
    ...(observed && { observed: { graceDays: observed.graceDays, reference: observed.reference } }),
  });
}
