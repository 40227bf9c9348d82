// Finds entries whose paper or reference an earlier entry has too. References are sealed, so the fold can't do it.
import { groupBy } from '@jointly/kernel';
import { compact, uniqBy } from 'es-toolkit';
import { hoursBetween, inOrder } from '../rules/rule';
import { isOfSupplier, type Entry, type Unseal } from './documents';
import type { Marked, ReviewMark } from './mark-documents';

/** A standing order has the same text each month, and a bank statement shows the payments of several months. */
const monthlyAfterDays = 25;

/** One paper proves one bill, but can prove many payments. These have to agree in their party and amount too. */
function listUses(entry: Entry, unseal: Unseal) {
  const { comparedAs, partyId, amount, paper, reference, datedAt, sequence } = entry;
  const isBill = comparedAs === 'BILL';
  const isFromList = unseal(paper?.uri)?.startsWith('evidence-list:');
  const year = datedAt.slice(0, 4);
  const text =
    unseal(reference)
      ?.normalize('NFKC')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '') ?? '';
  // "Cash" and "Rent" with the year name no single payment, and neither does the text of a row in a bank's list.
  const isCode = !isFromList && /\d/.test(text.replace(year, ''));
  const goesOut = isBill || amount!.minor > 0;
  const dayCount = goesOut ? Infinity : monthlyAfterDays;
  const isOwnExpense = isBill && !isOfSupplier(entry);
  // Vouchers such as "V-17" are numbered anew in each book and year.
  const series = isOwnExpense && /^\D{0,2}0*\d{1,3}$/.test(text) && `${partyId} ${year}`;
  // Two suppliers can give the same number to their invoices.
  const owners = isBill ? compact([amount!.minor, isCode && partyId]) : [`${partyId} ${amount!.minor}`];
  /** Two uses with one key are the same if their dates are less than `hours` apart. */
  const use = (mark: ReviewMark, key: unknown[], mayRepeat = true, days = dayCount) => ({
    mark,
    key: key.join(),
    hours: 24 * days,
    series: mark === 'REFERENCE_REUSED' && series,
    mayRepeat,
    datedAt,
    sequence,
  });
  const file = !isFromList && paper?.sha256;
  return compact([
    file && use('PAPER_REUSED', [isBill || owners, file]),
    ...owners.map((owner) => text && use('REFERENCE_REUSED', [owner, text], true, isCode ? dayCount : 1)),
    // An expense names no supplier, so it can repeat any bill, or any payment that went out.
    goesOut && file && use('PAPER_REUSED', [file], isOwnExpense),
    goesOut && isCode && /\D|\d{4}/.test(text) && use('REFERENCE_REUSED', [text], isOwnExpense),
  ]);
}

export function markRepeats(entries: readonly Entry[], unseal: Unseal): Marked[] {
  const compared = uniqBy(inOrder(entries), ({ wholeId, id }) => wholeId ?? id);
  const uses = compared.flatMap((entry) => (entry.comparedAs ? listUses(entry, unseal) : []));
  return [...groupBy(uses, ({ key }) => key).values()].flatMap((alike) =>
    alike.flatMap((use, place) => {
      const earlier =
        use.mayRepeat &&
        alike
          .slice(0, place)
          .findLast(
            ({ series, datedAt, hours }) =>
              (!series || !use.series || series === use.series) &&
              Math.abs(hoursBetween(datedAt, use.datedAt)) < Math.min(hours, use.hours),
          );
      return earlier ? { ...use, repeats: earlier.sequence } : [];
    }),
  );
}
