// Notes which payments of a joint action rest only on the officers' entries. A payment is "proven" if it has evidence,
// such as a receipt or a bank statement. Without that, two officers could make up a trade together with all its
// payments. If a bill of 100 was paid with 60 by bank statement and 40 without a receipt, its note has 40 as
// `unproven`. These notes later show how much of a saving is backed by evidence.
//
// An item's `minor` is above zero if the party owes it, and `left` is the part that was not reversed. An account's
// `notices` are the member's own reports that it has paid a bill.
import { isEqual, pick, sumBy, uniq } from 'es-toolkit';
import { differenceId, getMatches, isJointAction, isOutlay, paymentOfDifference } from '@jointly/domain';
import type { AccountEvent, AccountItem, AccountState, OpenAccount } from '@jointly/domain';
import { orThrow } from '@jointly/kernel';
import { toBillKey, toReportKey, type BackingNote } from './notes';

/** Lists the items that are matched with this one, each with the matched amount. */
const listMatched = (account: OpenAccount, itemId: string) =>
  getMatches(account, itemId).map(({ debit, credit, minor }) => ({
    item: orThrow(account.items.get(debit === itemId ? credit : debit), 'a matched item'),
    minor,
  }));

/** A small rest that was let go, or a difference of exchange rates, has the evidence of its payment. */
const isProven = ({ items }: OpenAccount, { itemId }: AccountItem): boolean =>
  items.get(paymentOfDifference(itemId) ?? itemId)?.hasEvidence === true;

const listPayments = (account: OpenAccount, billId: string) =>
  listMatched(account, billId)
    .filter(({ item }) => item.kind === 'PAYMENT')
    .map(({ item, minor }) => ({ id: item.itemId, minor, isProven: isProven(account, item) }));

/**
 * For a bill that the party owes, says how much was paid without evidence. For what the book owes, such as a supplier's
 * invoice, it states the cost, and how much of that was settled without evidence.
 */
function describeProof(state: AccountState, itemId: string): Omit<BackingNote, 'id'> {
  const bill = state.status === 'OPEN' && state.items.get(itemId);
  if (!bill) return { unproven: 0 };
  const unproven = listMatched(state, itemId).filter(({ item }) => !isProven(state, item));
  const sumUnproven = (isCounted: (item: AccountItem) => boolean) =>
    sumBy(unproven, ({ item, minor }) => (isCounted(item) ? minor : 0));
  const unprovenPayments = sumUnproven(({ kind }) => kind === 'PAYMENT');
  if (bill.minor > 0)
    return { unproven: unprovenPayments, ...(state.notices?.has(itemId) && { payments: listPayments(state, itemId) }) };
  // Of what a member is owed, only its outlay is a cost: what it paid to a supplier for the group. Setting that off
  // against its bills needs no evidence, since the member sees it on its account. A supplier does not see its account.
  if (state.whose.party.kind === 'MEMBER')
    return isOutlay(bill) ? { cost: bill.left, unprovenCost: unprovenPayments } : { unproven: 0 };
  const isOwnCredit = ({ kind, action }: AccountItem) => kind === 'OBLIGATION' && action?.id === bill.action?.id;
  return { cost: bill.left, unprovenCost: sumUnproven((item) => !isOwnCredit(item)) };
}

/** An event's `standing` lists the items that it changed. Added evidence changes all that its payment settles. */
function listChangedIds({ type, data }: AccountEvent, account: OpenAccount): string[] {
  if ('standing' in data) return data.standing.map(({ itemId }) => itemId);
  if (type !== 'PaymentEvidenceConfirmed') return [];
  const paymentIds = [data.itemId, differenceId(data.itemId)].filter((id) => account.items.has(id));
  return uniq(paymentIds.flatMap((id) => listMatched(account, id).map(({ item }) => item.itemId)));
}

/** Notes the member's reports that a new entry answers. They count only while that entry settles their bills. */
function noteReports(paymentId: string, billIds: readonly string[], account: OpenAccount) {
  return billIds.flatMap((billId) => {
    const action = account.items.get(billId)?.action;
    const notice = account.notices?.get(billId);
    if (!notice || !action || !isJointAction(action)) return [];
    const id = toReportKey(toBillKey(account.whose.party.id, billId), paymentId);
    return { actionId: action.id, note: { id, report: pick(notice, ['minor', 'reportedAt']) } };
  });
}

/** Returns the notes that follow from an account's event, each with the id of its joint action. */
export function noteUnproven(
  event: AccountEvent,
  before: AccountState,
  after: OpenAccount,
): { readonly actionId: string; readonly note: BackingNote }[] {
  if (event.type === 'ItemEntered') return noteReports(event.data.itemId, event.data.takesUp ?? [], after);
  return listChangedIds(event, after).flatMap((itemId) => {
    const { kind, undoes, action } = orThrow(after.items.get(itemId), 'a changed item');
    if (kind !== 'OBLIGATION' || undoes || !action || !isJointAction(action)) return [];
    const proof = describeProof(after, itemId);
    if (isEqual(proof, describeProof(before, itemId))) return [];
    return { actionId: action.id, note: { id: toBillKey(after.whose.party.id, itemId), ...proof } };
  });
}
