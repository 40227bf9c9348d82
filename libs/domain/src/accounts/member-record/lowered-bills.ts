// What a correction took off a bill can be billed again. It then matters whether the member had paid it before.
//
// A bill of 100 is lowered to 70, and the 30 are later billed again. If the member had paid 100 in time, the lowering
// freed 30 of its payment, and it gets new time for the new bill. If it had paid nothing, the new bill earns no trust.
//
// A match says for how much a `credit` settles a `debit`, and `by` is the posting that made it. A correction `undoes`
// an item, and its `changed` lists what that did to earlier matches: -30 in the example. `nth` is the order of posting.
import { sumBy } from 'es-toolkit';
import { groupBy, sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOfRecord } from '../chart';
import { findOriginalItemId, type Item, type Items, type Match, type OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { billsOfChain } from '../state/continued-bills';
import { isPrepayment } from '../state/item-ids';
import { itemsOfAction, itemsOfDecisions } from '../state/items';
import type { Counting } from './counting';
import { findOwnDueDate } from './time-to-pay';

/** Lists how the corrections of these items changed matches, each change with the `nth` of its correction. */
const listChangesByCorrections = (items: Items, candidates: readonly Item[], correctedIds: readonly string[]) =>
  candidates
    .filter(({ undoes }) => undoes && correctedIds.includes(findOriginalItemId(items, undoes)))
    .flatMap(({ changed, nth }) => changed.map((match) => ({ ...match, nth })));

/** A bill that was lowered and restored was shown at least three times: as billed, as lowered and as restored. */
const wasNeverLowered = ({ left, minor, shown = [] }: Item): boolean => left === minor && shown.length < 3;

/** What bills lost of a credit because it was lowered, or, from version 7 on, because another bill took it back. */
function listLostMatches(items: Items, bills: readonly Item[], credit: Item, { formulaVersion }: Counting): Match[] {
  const { action, itemId } = credit;
  const changes =
    formulaVersion > 6
      ? bills.flatMap(({ lostMatches = [] }) => lostMatches)
      : listChangesByCorrections(items, action ? itemsOfAction(items, action) : [], [itemId]);
  return changes.filter((match) => match.credit === itemId);
}

/**
 * Lists the credits that had settled these bills, as far as corrections gave them back to the member for good. In the
 * example, that is the payment with 30. If 20 of those have returned to the bills since, it is 10.
 */
export function listFreedCredits(account: OpenAccount, bills: readonly Item[], counting: Counting) {
  const { items } = account;
  const action = bills[0]?.action;
  // This saves a slow search.
  if (!action || bills.every(wasNeverLowered)) return [];
  const billIds = bills.map(({ itemId }) => itemId);
  const isOnBills = ({ debit }: Match) => billIds.includes(debit);
  const obligations = itemsOfAction(items, action).filter(({ kind }) => kind === 'OBLIGATION');
  const changes = listChangesByCorrections(items, obligations, billIds).filter(isOnBills);
  // A record whose day is corrected posts its bill again, without `continues`.
  const repostedBills = bills.slice(1).filter(isOfRecord);
  const wasFreedBefore = ({ by, credit }: Match) =>
    changes.some((change) => change.credit === credit && change.minor < 0 && change.nth <= (items.get(by)?.nth ?? 0));
  // Whether a match returns a credit to the bills, after a correction had freed it.
  const isReturn = (match: Match) => repostedBills.some(({ itemId }) => itemId === match.by) || wasFreedBefore(match);
  const freeings = changes.filter((match) => !isReturn(match));
  const returns = billIds.flatMap((id) => getMatches(account, id)).filter(isReturn);
  return [...groupBy([...freeings, ...returns], ({ credit }) => credit)].flatMap(([id, moves]) => {
    const credit = getOrThrow(items, id);
    // What returned to the bills is not free, even if they lost it again. Freeings and lost returns are below zero.
    const lostReturns = listLostMatches(items, bills, credit, counting).filter(isOnBills).filter(isReturn);
    const minor = Math.min(credit.left, sumMinor(lostReturns) - sumMinor(moves));
    return minor > 0 && credit.kind !== 'WRITE_OFF' ? { credit, minor } : [];
  });
}

/** Whether officers lowered a bill that was not paid in time, and did not bill that again with the same due date. */
export function wasLoweredUnpaid(account: OpenAccount, bill: Item, counting: Counting): boolean {
  const dueAt = findOwnDueDate(bill);
  if (!dueAt || bill.continues || bill.left === bill.minor || isPrepayment(bill.itemId)) return false;
  const bills = billsOfChain(account.items, bill);
  const decisions = itemsOfDecisions(account.items).filter(({ undoes }) =>
    bills.some(({ itemId }) => itemId === undoes),
  );
  const paidInTime = listFreedCredits(account, bills, counting).filter(
    ({ credit }) => counting.dateSettlement(credit, bill) <= counting.lateAfter(dueAt),
  );
  const billedOrDecided = sumBy([...bills, ...decisions], ({ left }) => left);
  return billedOrDecided + sumMinor(paidInTime) < bill.minor;
}

/**
 * Completes `shown`, the history of the open amount, for a bill that `continues` a lowered one. In the example, the
 * member saw the 30 from the first bill until the lowering. If that first bill is not among `bills`, because a reversal
 * gave it another due date, the new bill gets this period added.
 */
export function withTimeBeforeLowering({ items }: OpenAccount, bills: readonly Item[]): Item[] {
  return bills.map((bill) => {
    const { action, continues, shown = [] } = bill;
    if (!action || !continues || bills.some(({ itemId }) => itemId === continues.billId)) return bill;
    const history = items.get(continues.billId)?.shown?.filter(({ at }) => at <= (shown[0]?.at ?? at)) ?? [];
    const lowering = itemsOfAction(items, action).findLast(
      ({ undoes, nth }) => undoes === continues.billId && nth < bill.nth,
    );
    // A lowering has no time of its own, so it is found by its amount.
    const lowered =
      history.find(({ open }, index) => open - (history[index - 1]?.open ?? 0) === lowering?.minor) ?? history.at(-1);
    if (!history[0] || !lowered) return bill;
    return { ...bill, shown: [{ at: history[0].at, open: bill.minor }, { at: lowered.at, open: 0 }, ...shown] };
  });
}
