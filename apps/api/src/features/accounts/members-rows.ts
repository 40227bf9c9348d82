// Finds what the rows of a bank statement will do on members' accounts. The statement can be weeks old, so each row is
// compared with the bills that were open on its own day.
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
  /** A trial of the account of each member who surely paid a row, or may have paid a part of one. */
  readonly trials: ReadonlyMap<string, PaymentTrial | undefined>;
}

/** The member whose payment a row surely is. */
export const findSurePayer = ({ row, match: { certainty, partyId } }: MatchedRow): string | undefined =>
  certainty === 'SURE' && row.direction === 'IN' && partyId?.startsWith('enterprise_') ? partyId : undefined;

/** Gives each sure payment of a member the bills of its day, and its effect. Earlier days come first. */
export async function matchOnOwnDays(rows: readonly MatchedRow[], book: Book): Promise<MatchedRow['match'][]> {
  const matches = rows.map(({ match }) => match);
  for (const [index, matched] of sortBy([...rows.entries()], [([, { row }]) => row.day])) {
    const trial = book.trials.get(findSurePayer(matched) ?? '');
    if (!trial || trial.isFull) continue;
    await nextTurn();
    const { day, amount, reference } = matched.row;
    const paidAt = startOfDate(day, book.timeZone);
    const billIds = chooseBills(matched, listAskedFor(trial, paidAt, book), book);
    const effect = trial.add({ minor: parseMoney(amount, book.currency).minor, paidAt, reference, billIds });
    // A payment that came before its bills still names them, if it settles just the bills that fit it today.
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

const listAskedFor = (trial: PaymentTrial, paidAt: Instant, { bookId, currency }: Book) =>
  trial
    .listOpenOn(paidAt)
    .filter(({ action, dues }) => {
      const bill = { bookId, actionId: action?.id ?? null, dueAt: dues.at(-1)?.dueAt ?? null };
      return !isLaterInstalment(bill, paidAt);
    })
    .map(({ itemId: id, open }) => ({ id, open: formatMoney(money(open, currency)) }));

/** A bill whose reference the row has comes first. Otherwise the row names bills only if its amount leaves no doubt. */
function chooseBills({ row, match }: MatchedRow, bills: ReturnType<typeof listAskedFor>, book: Book) {
  const references = referencesIn(row);
  const referredIds = idsOf(book.bills.filter(({ paymentReference }) => references.includes(paymentReference)));
  if (referredIds.length > 0 && !match.isByMemberReference) return match.itemIds;
  const fittingIds = idsOf(findFittingBills(row, bills) ?? []);
  const namedIds = idsOf(bills).filter((id) => referredIds.includes(id));
  if (!namedIds.every((id) => fittingIds.includes(id))) return namedIds;
  if (fittingIds.length > 0) return fittingIds;
  // `match` has the bills that the amount fits today. With the member's reference, they must have been open on its day.
  const wereOpen = difference(match.itemIds, idsOf(bills)).length === 0;
  return wereOpen || !match.isByMemberReference ? match.itemIds : [];
}
