// A member's payment can be approved weeks after it was made. Meanwhile its bill may have been settled by a "later
// credit": a set-off with money that the book owed the member, a later payment, or a write-off. This file says what a
// debt would have open without these, and lets them make room.
//
// Example: a bill of 100 is paid on 3 March, and a refund of 30 is set off against it on 10 March. When the payment is
// approved on 20 March, it settles all 100, and the refund is free again.
//
// A match says how much of a debt (`debit`) a `credit` has settled, and `by` names the posting that made it. An
// item's `minor` is below zero for a credit, and its `open` is the part that is not matched.
import { sumBy, uniq } from 'es-toolkit';
import { sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { Item, Match, OpenAccount } from '../state/account';
import { getMatches } from '../state/balances';
import { ownCharges } from '../state/continued-bills';
import { findHold } from '../state/disputed-bills';
import { differenceId, paymentOfDifference } from '../state/item-ids';
import { creditsOfYears, findKnownDate } from '../state/items';
import type { Draft } from './draft';

/** A payment or another credit, and the time from which it could settle debts. */
export interface DatedCredit {
  readonly creditId: string;
  readonly at: Instant;
}

/** A payment without evidence may count only from `countsFrom`. A write-off took effect when it was posted. */
export function findTimeOfCredit(credit: Item): Instant | undefined {
  if (credit.kind === 'PAYMENT') return credit.countsFrom ?? credit.paidAt;
  return credit.kind === 'WRITE_OFF' ? credit.postedAt : findKnownDate(credit);
}

const isCreditAfter = (item: Item, at: Instant): boolean => item.minor < 0 && (findTimeOfCredit(item) ?? at) > at;

/**
 * Some credits stay on their bill: a guarantor's money, an advance payment, a payment with the small difference that
 * was let go for it, and what an owner earns by the very use that the bill is for.
 */
function staysOnBill({ items }: OpenAccount, { itemId, kind, guaranteed, bound, payer }: Item): boolean {
  if (guaranteed || paymentOfDifference(itemId)) return true;
  if (kind === 'PAYMENT') return Boolean(bound ?? payer) || items.has(differenceId(itemId));
  return ownCharges(items, itemId).length > 0;
}

/**
 * Whether the credit is a payment that was made before a dispute ended, and that named the disputed bill. The match
 * shows the naming: only a named bill is settled during a dispute, and then `by` the payment's own posting. Credit that
 * had to wait is matched by the dispute's end. If a bill is disputed until day 20, a payment that names it on day 10
 * keeps its place, while rent of day 15 makes room.
 */
const namedBillInDispute = (match: Match, { itemId, paidAt }: Item, holdEndsAt: Instant): boolean =>
  match.by === itemId && paidAt !== undefined && paidAt < holdEndsAt;

/**
 * Lists the items whose times can make a match a later one: its credit, and an obligation whose posting made it.
 * Example: 100 are prepaid on 1 March, and the prepayment is cancelled on 10 March. That obligation frees the old
 * payment, which settles another bill. This match counts from 10 March, so it makes room for a payment of 3 March.
 *
 * A payment that makes a match only puts other credits in the order of their own times. A write-off counts from its
 * own posting, even if a correction matches it anew.
 */
function listSources({ items }: OpenAccount, match: Match, credit: Item): Item[] {
  const cause = items.get(match.by);
  return cause?.kind === 'OBLIGATION' && credit.kind !== 'WRITE_OFF' ? [cause, credit] : [credit];
}

/** Lists the matches by which later credits settle a debt, the last one first. Each has the time of its credit. */
function listLaterMatches(account: OpenAccount, debtId: string, at: Instant) {
  const holdEndsAt = findHold(account.items, getOrThrow(account.items, debtId), at)?.until ?? at;
  return getMatches(account, debtId)
    .toReversed()
    .flatMap((match): (Match & { readonly at: Instant })[] => {
      const credit = getOrThrow(account.items, match.credit);
      const settlesDebt = match.debit === debtId && match.minor !== 0;
      if (!settlesDebt || staysOnBill(account, credit) || namedBillInDispute(match, credit, holdEndsAt)) return [];
      const laterCredit = listSources(account, match, credit).find((item) => isCreditAfter(item, at));
      const matchedAt = laterCredit && findTimeOfCredit(laterCredit);
      return matchedAt ? [{ ...match, at: matchedAt }] : [];
    });
}

/** Lists the ids of the debts that credits may have settled between two times. */
export function listDebtsSettledSince(account: OpenAccount, at: Instant, now: Instant): string[] {
  const laterCredits = creditsOfYears(account.items, at, now).filter((item) => isCreditAfter(item, at));
  const creditIds = laterCredits.flatMap(({ itemId, changed }) => [itemId, ...changed.map(({ credit }) => credit)]);
  return uniq(creditIds.flatMap((id) => getMatches(account, id)).map(({ debit }) => debit));
}

/**
 * What a debt would have open without later credits. What was written off by then was not open, even if a later payment
 * has taken the write-off's place. Example: 800 are written off, and a later payment recovers 30. Without that payment
 * 30 are unpaid, but the write-off has these 30 unused (its `open`), so the result is 0. All of the unused part is
 * taken off, even if the write-off covers several bills.
 */
export function sumOpenAt(account: OpenAccount, { itemId, open }: Item, at: Instant): number {
  const credits = uniq(getMatches(account, itemId).map(({ credit }) => getOrThrow(account.items, credit)));
  const earlierWriteOffs = credits.filter((credit) => credit.kind === 'WRITE_OFF' && !isCreditAfter(credit, at));
  const unpaid = open + sumMinor(listLaterMatches(account, itemId, at));
  const unusedWriteOffs = sumBy(earlierWriteOffs, (writeOff) => writeOff.open);
  return Math.max(0, unpaid - unusedWriteOffs);
}

/** After so many changes, no more matches are undone. The limit leaves room in the event to make them again. */
const mostChanges = 200;

/**
 * Undoes matches with later credits until this amount of the debt is open.
 * @returns the credits that are now free for other debts
 */
export function makeRoom(draft: Draft, debtId: string, minor: number, at: Instant): DatedCredit[] {
  const freedCredits: DatedCredit[] = [];
  for (const { at: matchedAt, ...match } of listLaterMatches(draft.account, debtId, at)) {
    const missingRoom = minor - draft.item(debtId).open;
    if (missingRoom <= 0 || draft.changes.length >= mostChanges) break;
    draft.reduce(match, missingRoom);
    // Money that is reserved for a joint action (`bound`), or that another `payer` gave, goes to no other debt.
    const { kind, bound, payer } = draft.item(match.credit);
    if (kind !== 'WRITE_OFF' && !bound && !payer) freedCredits.push({ creditId: match.credit, at: matchedAt });
  }
  return freedCredits;
}
