// Finds entries that cite the same paper or reference as an earlier entry, since one bill may have been paid twice.
// A paper is an attached photo or PDF. A reference is a text such as the number of an invoice.
// Each entry is turned into several "uses", each with a key. Uses with the same key are then compared by their dates.
// This runs when a review is read, because references are encrypted and the fold can't read them.
import { absoluteAmount } from '@jointly/domain';
import { groupBy, ifSet, orThrow } from '@jointly/kernel';
import { compact, uniqBy } from 'es-toolkit';
import { daysBetween, hoursBetween, inOrder } from '../rules/rule';
import { isOfSupplier, type Entry, type Unseal } from './documents';
import type { Marked, ReviewMark, Routine } from './mark-documents';
import { isFromList, Routines, type Excuse } from './routines';

/**
 * Incoming payments that are at least so many days apart don't repeat each other. A standing order has the same text
 * each month, and a bank statement shows the payments of several months.
 */
const monthlyAfterDays = 25;

/** One way in which an entry cites a paper or a reference. Only uses with the same `key` can repeat each other. */
interface Use {
  readonly mark: ReviewMark;
  readonly key: string;
  /** The hash of the paper, or the normalized reference. */
  readonly cited: string;
  /** Two uses are the same only if their dates are less than so many hours apart. */
  readonly hours: number;
  /** For a voucher's number: the party and the year within which it is unique. */
  readonly series: string | undefined;
  /** If false, a later use can repeat this one, but this one is never a repeat itself. */
  readonly mayRepeat: boolean;
  readonly entry: Entry;
}

interface UseOptions {
  /** What two entries must have in common besides what they cite. */
  readonly scope?: string | number;
  readonly mayRepeat?: boolean;
  readonly days?: number;
}

const neitherLetterNorDigit = /[^\p{L}\p{N}]/gu;
/** Matches a short running number, such as "v17". Such vouchers are numbered anew in each book and year. */
const voucherNumber = /^\D{0,2}0*\d{1,3}$/;
/** Matches a reference that is unlikely to recur by chance, since it has a letter or at least four digits. */
const distinctiveCode = /\D|\d{4}/;

/** "V-17" and "v 17" both become "v17". */
const normalizeReference = (reference: string | null | undefined): string =>
  reference?.normalize('NFKC').toLowerCase().replace(neitherLetterNorDigit, '') ?? '';

/**
 * Lists the ways in which an entry cites its paper and its reference. One paper proves one bill, but can prove many
 * payments. So two payments repeat each other only if their party and their amount are equal too.
 */
function listUses(entry: Entry, unseal: Unseal): Use[] {
  const { comparedAs, partyId, paper, day } = entry;
  const { minor } = orThrow(entry.amount, 'the amount of a compared entry');
  const year = day.slice(0, 4);
  const isBill = comparedAs === 'BILL';
  const isExpenseWithoutSupplier = isBill && !isOfSupplier(entry);
  const isBankListRow = isFromList(entry, unseal);
  const goesOut = isBill || minor > 0;
  const usualDays = goesOut ? Infinity : monthlyAfterDays;

  const fileHash = isBankListRow ? undefined : paper?.sha256;
  const reference = normalizeReference(unseal(entry.reference));
  // A reference is a code if it has a digit besides the year. "Cash" and "Rent 2026" identify no single payment.
  // Neither does the text of a row in a bank's list.
  const hasDigitBesidesYear = /\d/.test(reference.replace(year, ''));
  const isCode = hasDigitBesidesYear && !isBankListRow;
  const isVoucher = isExpenseWithoutSupplier && voucherNumber.test(reference);
  const voucherSeries = isVoucher ? `${partyId} ${year}` : undefined;

  const uses: Use[] = [];
  const addUse = (mark: ReviewMark, cited: string, { scope, mayRepeat = true, days = usualDays }: UseOptions) => {
    const key = scope === undefined ? cited : `${scope},${cited}`;
    const series = mark === 'REFERENCE_REUSED' ? voucherSeries : undefined;
    uses.push({ mark, key, cited, hours: 24 * days, series, mayRepeat, entry });
  };

  // First, bills are compared with bills, and payments with payments.
  const partyAndAmount = `${partyId} ${minor}`;
  if (fileHash) addUse('PAPER_REUSED', fileHash, { scope: isBill ? 'any bill' : partyAndAmount });
  if (reference) {
    // Two suppliers can give the same number to their invoices, so bills have to agree in their amount or party.
    const scopesOfBill = isCode ? [minor, partyId] : [minor];
    const scopes = isBill ? compact(scopesOfBill) : [partyAndAmount];
    const days = isCode ? usualDays : 1;
    for (const scope of scopes) addUse('REFERENCE_REUSED', reference, { scope, days });
  }
  if (!goesOut) return uses;

  // An expense that names no supplier can also repeat any bill, or any payment that went out.
  const withoutScope = { mayRepeat: isExpenseWithoutSupplier };
  if (fileHash) addUse('PAPER_REUSED', fileHash, withoutScope);
  if (isCode && distinctiveCode.test(reference)) addUse('REFERENCE_REUSED', reference, withoutScope);
  return uses;
}

/**
 * Whether an officer's own payment cites a bank slip that was entered more than a day before the payment's date. Such a
 * slip can't show the payment. For other members, it may be the slip of a standing order. For an officer's own payment,
 * the slip is the only check, so this always counts as a repeat.
 */
const isOwnPaymentWithOlderSlip = ({ entry, mark }: Use, earlier: Use): boolean =>
  mark === 'PAPER_REUSED' && entry.routine === 'OWN_PAYMENT' && daysBetween(earlier.entry.at, entry.datedAt) > 1;

function isRepeat(use: Use, earlier: Use): boolean {
  const areOfDifferentSeries = earlier.series && use.series && earlier.series !== use.series;
  // An entry `isOutside` if it is a recorded action that posts nothing. Two of these may share a receipt.
  if (areOfDifferentSeries || (use.entry.isOutside && earlier.entry.isOutside)) return false;
  const hoursApart = Math.abs(hoursBetween(earlier.entry.datedAt, use.entry.datedAt));
  return hoursApart < Math.min(earlier.hours, use.hours) || isOwnPaymentWithOlderSlip(use, earlier);
}

/** An entry that has the paper or the reference of an earlier one. It is routine, or else it gets the mark. */
export type Repeat = Marked & { readonly routine: Routine | undefined };

function toRepeat({ mark, entry }: Use, earlier: Entry, findRoutine: Excuse, unseal: Unseal): Repeat {
  const earlierPurpose = earlier.purpose ?? earlier.reference;
  const subject = unseal(mark === 'PAPER_REUSED' ? earlierPurpose : entry.reference);
  const amount = earlier.billed ?? (earlier.amount && absoluteAmount(earlier.amount));
  const details = {
    earlier: earlier.sequence,
    comparedAt: earlier.datedAt,
    ...ifSet({ amount, subject: subject || undefined }),
  };
  return { sequence: entry.sequence, mark, ...details, routine: findRoutine(entry, earlier) };
}

/**
 * A statement excuses no unusual fee, even if that fee was entered first. The mark names none of the later entries,
 * since they may lie outside an auditor's permit.
 */
function markFirstFee([first]: readonly Use[], routines: Routines): Repeat[] {
  if (!first || !routines.isUnusualFee(first.entry)) return [];
  return [{ sequence: first.entry.sequence, mark: first.mark, routine: undefined }];
}

/** Returns the repeats among the entries. `Routines` decides which of them are harmless, such as the monthly rent. */
export function findRepeats(entries: readonly Entry[], unseal: Unseal): Repeat[] {
  // A paper that a record's correction has replaced still counts as used, so citing it again is a repeat.
  const replaced = entries.flatMap(
    (entry) => entry.replaced?.map((use) => ({ ...entry, ...use, id: `${use.sequence}` })) ?? [],
  );
  // The parts of an invoice for several rounds count as one entry.
  const distinctEntries = uniqBy(inOrder([...entries, ...replaced]), ({ wholeId, id }) => wholeId ?? id);
  const comparedEntries = distinctEntries.filter(({ comparedAs }) => comparedAs);
  const routines = new Routines(comparedEntries, unseal);
  const uses = comparedEntries.flatMap((entry) => listUses(entry, unseal));
  // `billed` is all that a bill asks for.
  const usesByBills = uses.filter(({ entry }) => entry.billed);
  const billsByCitation = groupBy(usesByBills, ({ cited }) => cited);
  const groups = [...groupBy(uses, ({ key }) => key).values()].filter(({ length }) => length > 1);
  return groups.flatMap((usesWithSameKey) => {
    const cited = usesWithSameKey[0]?.cited ?? '';
    const citingEntries = usesWithSameKey.map(({ entry }) => entry);
    const citingBills = (billsByCitation.get(cited) ?? []).map(({ entry }) => entry);
    const findRoutine = routines.among(citingEntries, citingBills);
    const repeats = usesWithSameKey.flatMap((use, index) => {
      if (!use.mayRepeat) return [];
      const earlier = usesWithSameKey.slice(0, index).findLast((candidate) => isRepeat(use, candidate));
      return earlier ? toRepeat(use, earlier.entry, findRoutine, unseal) : [];
    });
    const isStatement = repeats.some(({ routine }) => routine === 'SAME_STATEMENT');
    return isStatement ? [...markFirstFee(usesWithSameKey, routines), ...repeats] : repeats;
  });
}
