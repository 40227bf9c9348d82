// A member's payment can be approved weeks after it was made. Meanwhile its bill may have been settled by a "later
// credit": a set-off with money that the book owed the member, a later payment, or a write-off. This file says what a
// debt would have open without these, and lets them make room.
//
// Example: a bill of 100 is paid on 3 March, and a refund of 30 is set off against it on 10 March. When the payment is
// approved on 20 March, it settles all 100, and the refund is free again.
//
// A match says how much of a debt (`debit`) a `credit` has settled, and `by` names the posting that made it.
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

/** Lists the matches by which later credits settle a debt, the last one first. Each has the time of its credit. */
function listLaterMatches(account: OpenAccount, debtId: string, at: Instant) {
  const holdEndsAt = findHold(account.items, getOrThrow(account.items, debtId), at)?.until ?? at;
  return getMatches(account, debtId)
    .toReversed()
    .flatMap((match): (Match & { readonly at: Instant })[] => {
      const credit = getOrThrow(account.items, match.credit);
      if (match.debit !== debtId || match.minor === 0 || staysOnBill(account, credit)) return [];
      // During a dispute, only a payment that named the bill could settle it.
      if (match.by === match.credit && (credit.paidAt ?? holdEndsAt) < holdEndsAt) return [];
      // The match is also later if a later credit caused it, as when a returned prepayment frees an old payment.
      const cause = account.items.get(match.by);
      const sources = cause?.kind === 'OBLIGATION' && credit.kind !== 'WRITE_OFF' ? [cause, credit] : [credit];
      const laterCredit = sources.find((item) => isCreditAfter(item, at));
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

/** What a debt would have open without later credits. What a later payment took over from a write-off was not open. */
export function sumOpenAt(account: OpenAccount, { itemId, open }: Item, at: Instant): number {
  const credits = uniq(getMatches(account, itemId).map(({ credit }) => getOrThrow(account.items, credit)));
  const earlierWriteOffs = credits.filter((credit) => credit.kind === 'WRITE_OFF' && !isCreditAfter(credit, at));
  const unpaid = open + sumMinor(listLaterMatches(account, itemId, at));
  return Math.max(0, unpaid - sumBy(earlierWriteOffs, (writeOff) => writeOff.open));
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
