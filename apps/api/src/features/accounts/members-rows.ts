// Works out which bills a member's payment in a bank statement settles, and what else it does to the member's account.
// The statement can be weeks old, so each row is compared with the bills that were open on the row's own day. For
// example, a payment of 3 March with the member's reference is not taken to be meant for a bill of 20 March just
// because their amounts are equal. `chooseBills` has an exception for rows without any reference.
//
// There are two kinds of payment reference. A bill's reference names one bill. A member's reference is the same for
// all payments of that member, and says only who paid.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { difference, sortBy, xor } from 'es-toolkit';
import { findFittingBills, referencesIn, type BankRow, type Known, type Match } from '@jointly/bank-statements';
import { startOfDate, type PaymentEffect, type PaymentTrial } from '@jointly/domain';
import { formatMoney, idsOf, money, parseMoney, type Instant } from '@jointly/kernel';
import { isLaterInstalment } from './later-instalments';

export interface MatchedRow {
  readonly row: BankRow & { readonly reference: string };
  readonly match: Match & { readonly effect?: PaymentEffect };
}

export interface Book {
  /** Null for the association's own book. */
  readonly bookId: string | null;
  readonly currency: string;
  readonly timeZone: string;
  readonly bills: Known['bills'];
  /**
   * A copy of the account of each member who surely paid a row, or may have paid a part of one. Payments are tried on
   * these copies, and nothing is recorded.
   */
  readonly trials: ReadonlyMap<string, PaymentTrial | undefined>;
}

/** Returns the id of the member who paid, if the row is an incoming payment and its match is certain. */
export const findSurePayer = ({ row, match: { certainty, partyId } }: MatchedRow): string | undefined =>
  certainty === 'SURE' && row.direction === 'IN' && partyId?.startsWith('enterprise_') ? partyId : undefined;

/**
 * Returns the match of each row. Where the payer is certainly a member, the match gets the bills of the row's day and
 * the payment's effect. The rows are tried in the order of their days, since each one changes what is open for the
 * next.
 */
export async function matchOnOwnDays(rows: readonly MatchedRow[], book: Book): Promise<MatchedRow['match'][]> {
  const matches = rows.map(({ match }) => match);
  for (const [index, matched] of sortBy([...rows.entries()], [([, { row }]) => row.day])) {
    const trial = book.trials.get(findSurePayer(matched) ?? '');
    // Only a limited number of payments is tried on one account. Further rows keep their match, and get no effect.
    if (!trial || trial.isFull) continue;
    await nextTurn();
    const { day, amount, reference } = matched.row;
    const paidAt = startOfDate(day, book.timeZone);
    const billIds = chooseBills(matched, listAskedFor(trial, paidAt, book), book);
    const effect = trial.add({ minor: parseMoney(amount, book.currency).minor, paidAt, reference, billIds });
    // A payment can be older than the bills that it ends up settling. If these are exactly the bills that fit it today,
    // the match keeps them.
    const paysFittingBills = billIds.length === 0 && xor(effect.itemIds, matched.match.itemIds).length === 0;
    matches[index] = { ...matched.match, itemIds: paysFittingBills ? matched.match.itemIds : billIds, effect };
  }
  return matches;
}

/** Lists the bills that a member was asked to pay on the day of a row. */
export function listBillsOnDay({ day, direction }: BankRow, partyId: string, book: Book) {
  const trial = direction === 'IN' ? book.trials.get(partyId) : undefined;
  return trial ? listAskedFor(trial, startOfDate(day, book.timeZone), book) : [];
}

/** Lists the bills that were open at this time, without instalments that were not due soon. */
const listAskedFor = (trial: PaymentTrial, paidAt: Instant, { bookId, currency }: Book) =>
  trial
    .listOpenOn(paidAt)
    .filter(({ action, dues }) => {
      const bill = { bookId, actionId: action?.id ?? null, dueAt: dues.at(-1)?.dueAt ?? null };
      return !isLaterInstalment(bill, paidAt);
    })
    .map(({ itemId: id, open }) => ({ id, open: formatMoney(money(open, currency)) }));

/**
 * Chooses the bills that a payment is meant for. A bill is chosen if the row has its payment reference. Without such a
 * reference, bills are chosen only if their amounts add up to the row's in a way that leaves no doubt.
 * @param bills the member's bills that were open on the row's day
 */
function chooseBills({ row, match }: MatchedRow, bills: ReturnType<typeof listAskedFor>, book: Book) {
  const references = referencesIn(row);
  const referredIds = idsOf(book.bills.filter(({ paymentReference }) => references.includes(paymentReference)));
  // `isByMemberReference` means that only the member's reference made the match certain. If such a row also names a
  // bill, that bill did not fit today, and is checked again below. Without the flag, the named bill is matched already.
  if (referredIds.length > 0 && !match.isByMemberReference) return match.itemIds;
  const fittingIds = idsOf(findFittingBills(row, bills) ?? []);
  const namedIds = idsOf(bills).filter((id) => referredIds.includes(id));
  if (!namedIds.every((id) => fittingIds.includes(id))) return namedIds;
  if (fittingIds.length > 0) return fittingIds;
  // `match` has the bills that fit the amount today. If the row has only the member's own reference, nothing but the
  // amount speaks for them. They are then chosen only if they were open on the row's day too.
  // A row without any reference was matched by name and amount. It keeps today's bills, even those of a later day.
  const wereOpen = difference(match.itemIds, idsOf(bills)).length === 0;
  return wereOpen || !match.isByMemberReference ? match.itemIds : [];
}
