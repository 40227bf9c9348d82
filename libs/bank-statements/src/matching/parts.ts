// Finds the rows of a bank statement that the association's book records as several entries, such as a transfer of 240
// that paid 120 for each of two members. These "parts" may have been split from the row on an earlier import, or typed
// by hand. Finding them keeps the row from being entered twice.
//
// Rows and entries are both a `Movement`. `Described` adds the words and numbers of its text, and a `Fit` tests a row
// against an entry. An entry is "standing" unless officers have taken it back by reversing or rejecting it.
import { maxBy, memoize, orderBy, sortBy, uniq } from 'es-toolkit';
import { groupBy, sumMinor } from '@jointly/kernel';
import {
  describe,
  isOtherPayment,
  isSameParty,
  namesSameParty,
  sharesNumber,
  type Described,
  type Fit,
  type Movement,
} from './fits';
import { listCombinations } from './open-items';
import { daysApart } from './pairs';

/** The most entries whose combinations are tried. */
const mostCombined = 8;

const hasWordsOfRow: Fit = (row, entry) =>
  row.day === entry.day && (row.text === entry.text || sharesNumber(row, entry));

const isOfPartyOf: Fit = (row, entry) => isSameParty(row, entry) || namesSameParty(row, entry);

/**
 * Rates how likely an entry is to belong to a row. The result is 2 if it has the row's day and words, and up to 1 if it
 * is of the row's party and of a nearby day. With 0 or less, it does not belong to the row.
 */
function measureCloseness(row: Described, entry: Described): number {
  if (hasWordsOfRow(row, entry)) return 2;
  const distance = Math.abs(row.dayNumber - entry.dayNumber);
  // The entry lacks the row's day or words. That rules out an `isExact` entry, which needs both because it is booked in
  // another money account, such as cash. An entry that was imported from a statement (`isFromList`) has the bank's own
  // day, so it can't belong to a row of another day.
  if (entry.isExact || (entry.isFromList && distance > 0)) return 0;
  // The row that returns a split transfer names only its payer, or nobody.
  if (!isOfPartyOf(row, entry)) return entry.isReturn && distance === 0 ? 1 / daysApart : 0;
  // An entry from a whole week before may be a part of the last weekly payment.
  return 1 - distance / daysApart;
}

/** A row and an entry can be close only if they share one of these keys. */
const toKeys = ({ day, text, transactionNumbers, partyIds, namedIds = [] }: Described, mayBeReturn = true) => [
  ...(mayBeReturn ? [day] : []),
  ...[text, ...transactionNumbers].map((words) => `${day} ${words}`),
  ...partyIds,
  ...namedIds,
];

/** Whether the entry has the row's direction, and a smaller amount. */
const isSmaller = (entry: Movement, row: Movement): boolean =>
  entry.minor / row.minor > 0 && entry.minor / row.minor < 1;
const isStanding = ({ isTakenBack }: Movement): boolean => !isTakenBack;

/**
 * Whether an entry is a part of the row even if no other entries make up the row's amount. Having the same party is not
 * enough, because that party may simply have paid twice. One of these must hold:
 * - The row names several parties, and the entry is of one of them, or has the row's day and words.
 * - The row and the entry have the same transaction number.
 * - The entry has the row's day and words, and was imported from a row that this statement must contain too. Then
 *   `mayBeUnlisted` is false. It is true if this statement may lack that row, and undefined for a typed entry.
 */
const isPartByItself: Fit = (row, entry) =>
  (row.partyIds.length > 1 && (hasWordsOfRow(row, entry) || isOfPartyOf(row, entry))) ||
  sharesNumber(row, entry) ||
  (hasWordsOfRow(row, entry) && entry.mayBeUnlisted === false);

/**
 * Chooses the entries that add up to the row, with as little as possible taken back. If none do, it chooses those that
 * are parts by themselves.
 * @param hasOwnRow whether an entry is paired with another row of its party. It is then chosen only to complete this
 * row.
 */
function chooseParts<Entry extends Described>(
  row: Described,
  candidates: readonly Entry[],
  hasOwnRow: (entry: Entry) => boolean,
): Entry[] {
  const combinations = [candidates.filter(isStanding), ...listCombinations(candidates.slice(0, mostCombined))];
  const wholes = combinations.filter((entries) => sumMinor(entries) === row.minor);
  const whole = maxBy(wholes, (entries) => Math.abs(sumMinor(entries.filter(isStanding))));
  if (whole) return whole;
  const parts: Entry[] = [];
  for (const entry of candidates.filter((candidate) => isStanding(candidate) && isPartByItself(row, candidate)))
    if (!hasOwnRow(entry) && Math.abs(sumMinor([...parts, entry])) <= Math.abs(row.minor)) parts.push(entry);
  return parts;
}

/**
 * Returns a function that lists the entries that may be parts of a row, the closest first. An entry that is paired with
 * another row is among them only if it is closer to this one.
 */
function candidateFinder<Entry extends Movement>(entries: readonly Entry[], entryByRow: ReadonlyMap<Movement, Entry>) {
  const keyedEntries = entries
    .map(describe)
    .flatMap((entry) => toKeys(entry, entry.isReturn === true).map((key) => ({ key, entry })));
  const byKey = groupBy(keyedEntries, ({ key }) => key);
  const rowByEntry = new Map([...entryByRow].map(([row, entry]) => [entry, row]));
  const measurePair = memoize((entry: Described<Entry>) => {
    const pairedRow = rowByEntry.get(entry.original);
    return pairedRow ? Math.max(0, measureCloseness(describe(pairedRow), entry)) : 0;
  });
  return (row: Described): Described<Entry>[] => {
    const sharingKey = toKeys(row).flatMap((key) => byKey.get(key) ?? []);
    const smaller = uniq(sharingKey.map(({ entry }) => entry).filter((entry) => isSmaller(entry, row)));
    const close = smaller.filter(
      (entry) => measureCloseness(row, entry) > measurePair(entry) && !isOtherPayment(row, entry),
    );
    return sortBy(close, [(entry) => -measureCloseness(row, entry)]);
  };
}

/**
 * Finds the parts of each row that has no entry of its whole amount. They may add up to less than the row.
 * @param entryByRow the rows that are paired with an entry of their whole amount already
 */
export function findParts<Entry extends Movement>(
  rows: readonly Movement[],
  entries: readonly Entry[],
  entryByRow: ReadonlyMap<Movement, Entry>,
): Map<Movement, Entry[]> {
  const partsByRow = new Map<Movement, Entry[]>();
  const freeRows = rows.filter((row) => !entryByRow.has(row));
  if (freeRows.length === 0 || entries.length === 0) return partsByRow;
  const findCandidates = candidateFinder(entries, entryByRow);
  const searches = freeRows.map(describe).flatMap((row) => {
    const candidates = findCandidates(row);
    return candidates[0] ? { row, candidates, closeness: measureCloseness(row, candidates[0]) } : [];
  });
  const ownPairs = [...entryByRow].filter(([row, { partyIds }]) => partyIds.some((id) => row.partyIds.includes(id)));
  const entriesWithOwnRow = new Set(ownPairs.map(([, entry]) => entry));
  const used = new Set<Described>();
  for (const { row, candidates } of orderBy(searches, ['closeness'], ['desc'])) {
    const parts = chooseParts(
      row,
      candidates.filter((entry) => !used.has(entry)),
      ({ original }) => entriesWithOwnRow.has(original),
    );
    for (const part of parts) used.add(part);
    const counting = withoutTakenBack(parts.map(({ original }) => original));
    if (counting.length > 0) partsByRow.set(row.original, counting);
  }
  return partsByRow;
}

/**
 * Leaves out the parts that were taken back, so that they can be entered again. If all were taken back, the row still
 * counts as recorded, as it would with a single entry. Only mistakes, which never counted, are then left out.
 */
function withoutTakenBack<Entry extends Movement>(parts: readonly Entry[]): Entry[] {
  return parts.some(isStanding) ? parts.filter(isStanding) : parts.filter(({ isMistake }) => !isMistake);
}
