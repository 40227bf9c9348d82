// What a member paid at the till, its outlay, settles its own share of that record before any other bill.
import type { Action } from '../events';
import { isOnHold } from '../state/disputed-bills';
import { isShareOfOutlay } from '../state/records';
import { originalsForSameThing } from '../state/same-thing';
import type { Draft } from './draft';
import { listPayableDebts } from './members-payments';

/** A corrected outlay can consist of several credits. Their free parts are used first. */
export function settleOwnShare(draft: Draft, action: Action): void {
  const credits = originalsForSameThing(draft.account.items, { action }).filter(({ minor }) => minor < 0);
  for (const share of listPayableDebts(draft).filter((debt) => isShareOfOutlay(debt, { action }))) {
    for (const { itemId } of credits) draft.match(share.itemId, itemId);
    for (const { itemId } of credits) moveSetOffs(draft, itemId, share.itemId);
  }
}

function moveSetOffs(draft: Draft, creditId: string, shareId: string): void {
  for (const match of draft.getMatches(creditId).toReversed()) {
    const bill = draft.item(match.debit);
    const isOtherBill = bill.kind === 'OBLIGATION' && !isShareOfOutlay(bill, draft.item(creditId));
    if (!isOtherBill || isOnHold(draft.account.items, bill)) continue;
    draft.reduce(match, draft.item(shareId).open);
    draft.match(shareId, creditId);
  }
}
