// Finds entries whose paper or reference an earlier entry has too. References are sealed, so the fold can't do it.
import { absoluteAmount } from '@jointly/domain';
import { groupBy, ifSet } from '@jointly/kernel';
import { compact, uniqBy } from 'es-toolkit';
import { daysBetween, hoursBetween, inOrder } from '../rules/rule';
import { isOfSupplier, type Entry, type Unseal } from './documents';
import type { Marked, ReviewMark, Routine } from './mark-documents';
import { isFromList, Routines, type Excuse } from './routines';

/** A standing order has the same text each month, and a bank statement shows the payments of several months. */
const monthlyAfterDays = 25;

/** One paper proves one bill, but can prove many payments. These have to agree in their party and amount too. */
function listUses(entry: Entry, unseal: Unseal) {
  const { comparedAs, partyId, amount, paper, reference, datedAt } = entry;
  const isBill = comparedAs === 'BILL';
  const isListed = isFromList(entry, unseal);
  const year = datedAt.slice(0, 4);
  const text =
    unseal(reference)
      ?.normalize('NFKC')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]/gu, '') ?? '';
  // "Cash" and "Rent" with the year name no single payment, and neither does the text of a row in a bank's list.
  const isCode = !isListed && /\d/.test(text.replace(year, ''));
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
    cited: String(key.at(-1)),
    hours: 24 * days,
    series: mark === 'REFERENCE_REUSED' && series,
    mayRepeat,
    entry,
  });
  const file = !isListed && paper?.sha256;
  return compact([
    file && use('PAPER_REUSED', [isBill || owners, file]),
    ...owners.map((owner) => text && use('REFERENCE_REUSED', [owner, text], true, isCode ? dayCount : 1)),
    // An expense names no supplier, so it can repeat any bill, or any payment that went out.
    goesOut && file && use('PAPER_REUSED', [file], isOwnExpense),
    goesOut && isCode && /\D|\d{4}/.test(text) && use('REFERENCE_REUSED', [text], isOwnExpense),
  ]);
}

type Use = ReturnType<typeof listUses>[number];

/**
 * A slip can't show a payment that was made after the slip was entered. For other members that may be a standing order,
 * but for an officer's own payment the slip is all that speaks for it.
 */
const outlivesPaper = ({ entry, mark }: Use, earlier: Use): boolean =>
  mark === 'PAPER_REUSED' && entry.routine === 'OWN_PAYMENT' && daysBetween(earlier.entry.at, entry.datedAt) > 1;

const repeats = (use: Use, earlier: Use): boolean =>
  (!earlier.series || !use.series || earlier.series === use.series) &&
  (Math.abs(hoursBetween(earlier.entry.datedAt, use.entry.datedAt)) < Math.min(earlier.hours, use.hours) ||
    outlivesPaper(use, earlier));

/** An entry that has the paper or the reference of an earlier one. It is routine, or else it gets the mark. */
export type Repeat = Marked & { readonly routine: Routine | undefined };

function toRepeat({ mark, entry }: Use, earlier: Entry, excuse: Excuse, unseal: Unseal): Repeat {
  const subject = unseal(mark === 'PAPER_REUSED' ? (earlier.purpose ?? earlier.reference) : entry.reference);
  const amount = earlier.billed ?? (earlier.amount && absoluteAmount(earlier.amount));
  const saw = {
    earlier: earlier.sequence,
    comparedAt: earlier.datedAt,
    ...ifSet({ amount, subject: subject || undefined }),
  };
  return { sequence: entry.sequence, mark, ...saw, routine: excuse(entry, earlier) };
}

export function findRepeats(entries: readonly Entry[], unseal: Unseal): Repeat[] {
  const compared = uniqBy(inOrder(entries), ({ wholeId, id }) => wholeId ?? id).filter(({ comparedAs }) => comparedAs);
  const routines = new Routines(compared, unseal);
  const uses = compared.flatMap((entry) => listUses(entry, unseal));
  const ofBills = uses.filter(({ entry }) => entry.billed);
  const billsByCitation = groupBy(ofBills, ({ cited }) => cited);
  const groups = [...groupBy(uses, ({ key }) => key).values()].filter(({ length }) => length > 1);
  return groups.flatMap((alike) => {
    const bills = billsByCitation.get(alike[0]?.cited ?? '') ?? [];
    const excuse = routines.among(
      alike.map(({ entry }) => entry),
      bills.map(({ entry }) => entry),
    );
    return alike.flatMap((use, place) => {
      const earlier = use.mayRepeat && alike.slice(0, place).findLast((one) => repeats(use, one));
      return earlier ? toRepeat(use, earlier.entry, excuse, unseal) : [];
    });
  });
}
