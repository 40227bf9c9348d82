// Splits a saving by the evidence that its trades took place. Payments with a receipt or a bank statement are the best,
// then a member's confirmation, and then the officers' word. Each amount counts once, under its best evidence.
// If a member saved 100 and has paid 60 % of its bill, 60 are in the books. The other 40 are confirmed if it has
// confirmed its part and is no officer's firm. Otherwise they rest on the officers' word.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { clamp, pick, sumBy } from 'es-toolkit';
import { bookOf } from '@jointly/domain';
import { addUpResults, kindOfAction, locateBill, StandingFacts, type ResultLine } from '@jointly/indicators';
import { groupBy, indexBy, money, type Currency, type Instant } from '@jointly/kernel';
import type { MandateDocument } from '../../parties/documents';
import type { KnownRows } from '../comparisons/known-rows';
import { subjects, type Noted, type Offices } from '../comparisons/notes/note';
import { createOfficerTest, type OfficerTest } from '../comparisons/officer-prices';
import { toBackingSubject, toBillKey, toReportKey, type BackingNote } from './notes';

export interface BackingRequest {
  readonly lines: readonly ResultLine[];
  readonly currency: Currency;
  readonly mandates: readonly MandateDocument[];
  /** The version of the results, if it is an earlier one. */
  readonly version?: number | undefined;
}

/** Two shares of a saving, each from 0 to 1. The rest has only the officers' word. */
type Shares = Record<'paid' | 'confirmed', number>;
/** In minor units. What is `backed` is paid or confirmed. */
type Sums = Record<'paid' | 'backed', number>;
type FindShares = (line: ResultLine) => Shares;

/** What the member would have paid or earned alone. Undefined for a line that compares nothing. */
const findWorth = ({ amounts }: ResultLine) => amounts.costAlone ?? amounts.incomeAlone;

const toShare = (part: number, whole: number): number => (whole > 0 ? clamp(part / whole, 0, 1) : 0);

/**
 * Lists the account's items for one use of a machine: those of its bill, and of later invoices that correct it.
 * @param firstInvoices the invoices that have uses of their own, and count with those
 */
function listItemsOfUse(facts: StandingFacts, use: Parameters<typeof locateBill>[1], firstInvoices: Set<string>) {
  const corrections = facts.about(use, 'invoicedAgain').filter(({ id }) => !firstInvoices.has(id));
  const places = corrections.map(({ enterprise, id }) => ({ enterprise, action: { part: id } }));
  return [locateBill(facts, use), ...places].flatMap((place) => facts.about(place, 'item'));
}

const sumProven = (notes: readonly BackingNote[]): number =>
  sumBy(notes, ({ paid = 0, unproven = 0 }) => paid - unproven);

/**
 * Calculates the share of a joint action's turnover that did not leave the books without evidence. If members pay 600
 * by bank, and the supplier gets 150 of its 600 in cash without a receipt, it is 0.75.
 */
function calculateTraceableShare(notes: readonly BackingNote[]): number {
  const sum = (field: 'paid' | 'cost' | 'unprovenCost') => sumBy(notes, (note) => note[field] ?? 0);
  return 1 - toShare(sum('unprovenCost'), Math.max(sum('cost'), sum('paid')));
}

/** Lists the payments of a bill that the member reported itself. None counts for more than the member said. */
function listReported({ id: billKey, payments = [] }: BackingNote, notesById: ReadonlyMap<string, BackingNote>) {
  return payments.flatMap(({ id, minor, isProven }) => {
    const report = notesById.get(toReportKey(billKey, id))?.report;
    return report ? { ...report, minor: Math.min(minor, report.minor), isProven } : [];
  });
}

/** Returns a function that says which shares of a line's saving are paid and confirmed, in one joint action. */
function createShareFinder(facts: StandingFacts, notes: Noted<BackingNote>[], isOfOfficer: OfficerTest): FindShares {
  // A note under a bill's key says what was `paid` in money. One under a member's id says when the member confirmed.
  const notesById = indexBy(notes, 'id');
  const itemsByMember = groupBy(facts.named('item'), ({ enterprise }) => enterprise);
  const firstInvoices = new Set(facts.named('invoiced').map(({ invoice }) => invoice));
  // A sale's gain leaves out what the buyer still owes. So its paid share is the money among all that is settled.
  const buyersBills = notes.filter(({ settled }) => settled !== undefined);
  const paidByBuyer = toShare(
    sumProven(buyersBills),
    sumBy(buyersBills, ({ settled = 0 }) => settled),
  );
  const traceable = calculateTraceableShare(notes);
  return ({ action, enterprise, at }) => {
    if (!enterprise) return { paid: 0, confirmed: 0 };
    const items = action.part
      ? listItemsOfUse(facts, { action, enterprise }, firstInvoices)
      : itemsByMember.get(enterprise);
    const bills = items?.filter(({ heading }) => heading === 'billed') ?? [];
    const billNotes = bills.flatMap(({ id }) => notesById.get(toBillKey(enterprise, id)) ?? []);
    const billed = sumBy(bills, ({ minor, lost }) => minor - lost);
    const isSale = kindOfAction(action) === 'JOINT_SALE';
    const paid = traceable * (isSale ? paidByBuyer : toShare(sumProven(billNotes), billed));
    const { confirmedAt, enteredAt = at } = notesById.get(enterprise) ?? {};
    const dealing = { enterprise, book: bookOf(action.id), actionId: action.id, at, enteredAt };
    const isMembersWord = (saidAt?: Instant | null) =>
      saidAt && !isOfOfficer(dealing) && !isOfOfficer({ ...dealing, at: saidAt });
    if (isMembersWord(confirmedAt)) return { paid, confirmed: 1 - paid };
    const reports = billNotes
      .flatMap((note) => listReported(note, notesById))
      .filter(({ reportedAt }) => isMembersWord(reportedAt));
    // The traceable share of a proven payment is in `paid` already.
    const reported = sumBy(reports, ({ minor, isProven }) => (isProven ? minor * (1 - traceable) : minor));
    return { paid, confirmed: Math.min(1 - paid, toShare(reported, billed)) };
  };
}

/**
 * Returns how much of a joint action's saving is `paid`, and how much is `backed`, which means paid or confirmed. Fees,
 * wear and other amounts without a comparison are spread over the compared lines by their worth. If two lines of equal
 * worth save 100 each, fees are 20, and one line is paid, `paid` is 90.
 * If nothing was compared, a loss counts against the money in the books, and a gain has no backing.
 */
function splitAction(lines: readonly ResultLine[], findShares: FindShares, currency: Currency) {
  const compared = lines.flatMap((line) => {
    const worth = findWorth(line);
    return worth ? { ...findShares(line), worth, saved: addUpResults([line], currency).saved.minor } : [];
  });
  const uncompared = addUpResults(lines, currency).saved.minor - sumBy(compared, ({ saved }) => saved);
  if (compared.length === 0) return { paid: Math.min(uncompared, 0), backed: Math.min(uncompared, 0) };
  const totalWorth = sumBy(compared, ({ worth }) => worth);
  const addUp = (shareOf: (shares: Shares) => number) =>
    Math.round(sumBy(compared, (part) => shareOf(part) * (part.saved + (uncompared * part.worth) / totalWorth)));
  return { paid: addUp(({ paid }) => paid), backed: addUp(({ paid, confirmed }) => paid + confirmed) };
}

async function readEvidence(rows: KnownRows, actionId: string) {
  const notes = await rows.notes<BackingNote>(toBackingSubject(actionId));
  const facts = notes.some(({ paid }) => paid) ? (await rows.facts(actionId)).all : [];
  return {
    notes,
    facts: new StandingFacts(facts.filter(({ fact }) => ['item', 'invoiced', 'invoicedAgain'].includes(fact))),
  };
}

/** Up to version 6 of the results, every payment counted, with or without evidence. */
const selectNotesOfVersion = (notes: Noted<BackingNote>[], version = Infinity): Noted<BackingNote>[] =>
  version > 6 ? notes : notes.map((note) => pick(note, ['id', 'enteredAt', 'paid', 'settled', 'confirmedAt']));

/**
 * Keeps each part between zero and the whole. If 150 are saved on the officers' word and 100 are lost in the books, the
 * saving of 50 rests on the officers' word. Up to version 6 of the results, the parts were 150 and -100.
 */
function limitToSaving({ paid, backed }: Sums, saved: number, version = Infinity): Sums {
  if (version <= 6) return { paid, backed };
  const limit = (minor: number, from: number) => clamp(minor, Math.min(from, saved), Math.max(from, saved));
  return { paid: limit(paid, 0), backed: limit(backed, limit(paid, 0)) };
}

/** Returns three amounts that add up to the saving of the lines. Null if too many rows would have to be read. */
export async function splitByBacking({ lines, currency, mandates, version }: BackingRequest, rows: KnownRows) {
  const isOfOfficer = createOfficerTest(await rows.notes<Offices>(subjects.offices), mandates);
  const sums = { paid: 0, backed: 0 };
  for (const [id, ownLines] of groupBy(lines, ({ action }) => action.id)) {
    const { facts, notes } = ownLines.some(findWorth)
      ? await rows.ofAction(id, '', (ownRows) => readEvidence(ownRows, id), toBackingSubject(id))
      : { facts: new StandingFacts([]), notes: [] };
    if (rows.isExhausted) return null;
    await nextTurn();
    const findShares = createShareFinder(facts, selectNotesOfVersion(notes, version), isOfOfficer);
    const { paid, backed } = splitAction(ownLines, findShares, currency);
    sums.paid += paid;
    sums.backed += backed;
  }
  const saved = addUpResults(lines, currency).saved.minor;
  const { paid, backed } = limitToSaving(sums, saved, version);
  return {
    inBooks: money(paid, currency),
    confirmedByMembers: money(backed - paid, currency),
    officersWord: money(saved - backed, currency),
  };
}
