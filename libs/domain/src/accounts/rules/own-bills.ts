// A member's credit usually settles its oldest debts. Three kinds of credit settle their own bill first, because the
// member expects to pay only the rest of that bill:
// - What an owner earns by using its own machine settles the charge for that use.
// - A refund for empties settles the bill of its round.
// - An outlay, which a member paid to a supplier for the group, settles the member's own share of that purchase.
// The first two choose their bills once, when they are posted. An outlay chooses again whenever it is corrected.
import { sortBy, sumBy } from 'es-toolkit';
import { isOutlay } from '../chart';
import type { Action, NewItem } from '../events';
import { isOfAction, type OpenAccount } from '../state/account';
import { openItems } from '../state/balances';
import { ownCharges } from '../state/continued-bills';
import { isOnHold } from '../state/disputed-bills';
import { isRefundOfRound } from '../state/items';
import { isShareOfOutlay } from '../state/records';
import { billsForSameThing, originalsForSameThing } from '../state/same-thing';
import type { Draft } from './draft';
import { listPayableDebts } from './members-payments';
import { falseFirst } from './sort-keys';
import { spareAmount } from './spare-credit';
import { replaceWriteOffs } from './write-offs';

/**
 * Lists the ids of the bills that an owner's earnings or a refund settle first. Other items have none.
 * @param obligationId the id of the whole obligation, of which the item may be a part
 */
export const listOwnBills = (account: OpenAccount, item: NewItem, obligationId: string): string[] => [
  ...ownCharges(account.items, obligationId),
  ...listBillsToRefund(account, item),
];

/**
 * A refund of 6 settles its own round's bill if at most 6 of that are open. Otherwise the bills of earlier rounds come
 * first, since the empties may be from those. Other debts, such as dues, always come after.
 */
function listBillsToRefund(account: OpenAccount, { kind, action, amount: { minor } }: NewItem): string[] {
  if (!action || account.whose.party.kind !== 'MEMBER' || !isRefundOfRound({ kind, action, minor })) return [];
  const bills = listPayableDebts({ account }).filter((bill) => bill.action?.kind === action.kind);
  const ownBills = bills.filter((bill) => isOfAction(bill, action));
  const coversRest = sumBy(ownBills, ({ open }) => open) <= -minor;
  return (coversRest ? ownBills : bills).map(({ itemId }) => itemId);
}

/**
 * Matches an outlay with its payer's share. If the member paid 90 and its share is 30, only 60 are left for other
 * bills. A corrected outlay can consist of several credits. Their unused parts go first.
 */
export function settleOwnShare(draft: Draft, action: Action): void {
  const credits = originalsForSameThing(draft.account.items, { action }).filter(({ minor }) => minor < 0);
  const bills = listPayableDebts(draft).filter((debt) => isShareOfOutlay(debt, { action }));
  // A bill that took a part of the outlay back comes after the share itself.
  for (const share of sortBy(bills, [falseFirst(isOutlay)])) {
    for (const { itemId } of credits) draft.match(share.itemId, itemId);
    for (const { itemId } of credits) moveSetOffs(draft, itemId, share.itemId);
  }
}

/**
 * A bill can take back an outlay that had settled a part of the share. If that outlay becomes free, as when the record
 * is withdrawn, the two cancel each other, even if the bill is disputed or written off. The member never had that money,
 * so it pays nothing else.
 */
export function cancelWrongOutlays(draft: Draft): void {
  for (const { itemId: creditId, kind, minor, action } of openItems(draft.account).filter(isOutlay)) {
    if (kind !== 'OBLIGATION' || minor > 0 || !action) continue;
    const reserved = draft.item(creditId).open - spareAmount(draft.account, creditId);
    for (const { itemId } of billsForSameThing(draft.account.items, { action })) {
      draft.match(itemId, creditId, draft.item(creditId).open - reserved);
      replaceWriteOffs(draft, itemId, creditId, reserved);
    }
  }
}

/** Takes a credit back from other bills, the latest first, until the share is settled. A disputed bill keeps it. */
function moveSetOffs(draft: Draft, creditId: string, shareId: string): void {
  for (const match of draft.getMatches(creditId).toReversed()) {
    const bill = draft.item(match.debit);
    const isOtherBill = bill.kind === 'OBLIGATION' && !isShareOfOutlay(bill, draft.item(creditId));
    if (!isOtherBill || isOnHold(draft.account.items, bill)) continue;
    draft.reduce(match, draft.item(shareId).open);
    draft.match(shareId, creditId);
  }
}
