// Decides whether an entry of the book can be the record of a row of a bank's list with the same amount.
import { difference, intersection, uniq } from 'es-toolkit';
import { wordsOf } from '@jointly/tables';
import { findNumberOfPayer, wordsOfPayer } from './payer';

/** A row of the list, or an entry of the book. */
export interface Movement {
  /** Such as "2027-01-18". */
  readonly day: string;
  /** In minor units, below zero if money went out. */
  readonly minor: number;
  readonly reference: string;
  /** The parties that a row names, or the party of an entry. The book's own entries have none. */
  readonly partyIds: readonly string[];
  /** The parties that an entry's reference names. One member may have paid for another. */
  readonly namedIds?: readonly string[];
  /** Set for an entry that may be paired only with a row that has the entry's day and the entry's words. */
  readonly isExact?: boolean;
  /** Whether an entry was made from a list, so that it has the bank's own day and words. */
  readonly isFromList?: boolean;
  /** Set for such an entry if this list may lack its row. The party and the amount are then not enough. */
  readonly mayBeUnlisted?: boolean;
  /** Set for such an entry if this list may give its row another day, such as the value date. */
  readonly mayHaveOtherDay?: boolean;
  /** Set for an entry that officers reversed or rejected, unless the bank returned its money. */
  readonly isTakenBack?: boolean;
  /** Set for such an entry if it never counted: it was rejected, or reversed with its own date. */
  readonly isMistake?: boolean;
  /** Set for the reversal of a payment that the bank returned. */
  readonly isReturn?: boolean;
}

/** An entry keeps this many characters of a row's text. */
export const longestReference = 200;

/** Finds the words of at least eight characters with both letters and digits. */
export const findCodes = (reference: string): string[] =>
  (reference.toUpperCase().match(/[\p{L}\p{N}]+(?:\.[\p{L}\p{N}]+)*/gu) ?? []).filter(
    (word) => word.length >= 8 && /\d/.test(word) && /\p{L}/u.test(word),
  );

/** Matches codes that many payments share: a word with a number, such as DUES2026 or INV202601, and an IBAN. */
const commonCode = /^(\p{L}{4,}\.?\d{1,6}|\d{1,6}\p{L}{4,}|\p{L}+20\d\d\w{0,3}|[A-Z]{2}\d\d[A-Z]{0,4}\d{14,})$/u;

/** Gives a movement's reference and day a form that is quick to compare. */
export function describe<Original extends Movement>(original: Original) {
  const { reference, day } = original;
  const words = wordsOf(reference).split(' ').filter(Boolean);
  return {
    ...original,
    original,
    words: uniq(words),
    // Some formats break their lines in the middle of a word.
    text: words.join(' ').replace(/(?<!\d) | (?!\d)/g, ''),
    // Two messages without a name may differ only in their time, or in the end of a masked telephone number.
    template: reference.replace(/\d\d?[:h]\d\d(:\d\d)?( ?[AP]M)?|\*\d+/g, (mark) => mark.replace(/\w/g, '')),
    payerWords: wordsOfPayer(reference),
    payerNumber: findNumberOfPayer(reference),
    // A mobile money service writes the same transaction number in its message and in its monthly list.
    transactionNumbers: findCodes(reference).filter((code) => !commonCode.test(code)),
    // Years and short figures don't identify a payment.
    numbers: words.filter((word) => /\d/.test(word) && !/^(20\d\d|\d{1,3})$/.test(word)),
    dayNumber: Date.parse(day) / 86_400_000,
  };
}

export type Described<Original extends Movement = Movement> = ReturnType<typeof describe<Original>>;
export type Fit = (row: Described, entry: Described) => boolean;

const hasAll = (words: readonly string[], wanted: readonly string[]) => wanted.every((word) => words.includes(word));
const hasParty = ({ partyIds }: Described): boolean => Boolean(partyIds[0]);
export const isSameParty: Fit = (row, entry) => row.partyIds.some((id) => entry.partyIds.includes(id));
const isNoOtherParty: Fit = (row, entry) => !hasParty(row) || !hasParty(entry) || isSameParty(row, entry);
export const namesSameParty: Fit = (row, { namedIds = [] }) => row.partyIds.some((id) => namedIds.includes(id));
const hasWordsOfEntry: Fit = (row, { words }) => words.length > 0 && hasAll(row.words, words);
export const sharesNumber: Fit = (row, entry) =>
  row.transactionNumbers.some((own) => entry.transactionNumbers.includes(own));

/** Whether each side has a number that the other lacks. They must be equally long, as each format has its own. */
function differInNumber(left: readonly string[], right: readonly string[]): boolean {
  const lengths = difference(left, right).map(({ length }) => length);
  return difference(right, left).some(({ length }) => lengths.includes(length));
}

/** Whether the numbers in the two texts show that they are about different payments. */
export const isOtherPayment: Fit = (row, entry) => {
  if (differInNumber(row.transactionNumbers, entry.transactionNumbers)) return true;
  if (!entry.mayBeUnlisted || sharesNumber(row, entry)) return false;
  const isOtherPayer = Boolean(row.payerNumber && entry.payerNumber) && row.payerNumber !== entry.payerNumber;
  const isOtherMessage = row.template === entry.template && row.text !== entry.text;
  return isOtherPayer || isOtherMessage || differInNumber(row.numbers, entry.numbers);
};

/** A text that was cut off may have lost the payer's name. */
const hasSameText: Fit = (row, entry) =>
  row.text === entry.text && (row.reference.length < longestReference || isNoOtherParty(row, entry));

const hasSameNumber: Fit = (row, entry) =>
  sharesNumber(row, entry) && (isNoOtherParty(row, entry) || namesSameParty(row, entry));

/** Whether all wanted words are there. Either side may have shortened a word, as in "J Smiths" for "Jo Smithson". */
const hasAllBeginnings = (words: readonly string[], wanted: readonly string[]) =>
  difference(wanted, words).every((part) =>
    difference(words, wanted).some((word) => word.startsWith(part) || part.startsWith(word)),
  );

const hasSimilarPayer: Fit = (row, entry) =>
  isNoOtherParty(row, entry) &&
  (hasAllBeginnings(row.payerWords, entry.payerWords) || hasAllBeginnings(entry.payerWords, row.payerWords));

/** Another format of the statement has more or fewer words about the same payer. */
const hasSamePayer: Fit = (row, entry) =>
  (isNoOtherParty(row, entry) || namesSameParty(row, entry)) &&
  (hasAll(row.payerWords, entry.payerWords) || hasAll(entry.payerWords, row.payerWords));

const isImported = ({ isFromList = false, isExact }: Described): boolean => isFromList && !isExact;
const isLoose = ({ isExact, mayBeUnlisted }: Described): boolean => !isExact && !mayBeUnlisted;

/** The reasons to pair a row with an entry of its own day, the strongest first. */
export const fitsOfSameDay: readonly Fit[] = [
  hasSameText,
  hasSameNumber,
  (row, entry) => isImported(entry) && hasSamePayer(row, entry),
  (row, entry) => isImported(entry) && (isSameParty(row, entry) || !(hasParty(row) || hasParty(entry))),
  (row, entry) => !isLoose(entry) && isNoOtherParty(row, entry) && hasWordsOfEntry(row, entry),
  // Somebody typed only the transaction number of a payment that one member made for another.
  (row, entry) => !entry.isFromList && !entry.namedIds?.length && sharesNumber(row, entry),
];

/** An imported payment of a party is not taken for that of an unknown payer on another day. */
const mayLackParty: Fit = (row, entry) =>
  isLoose(entry) && (!entry.isFromList || !hasParty(entry) || row.day === entry.day);

/** The weaker reasons, which also count on nearby days. Many members pay the same dues, so the party comes first. */
export const fitsOfNearbyDays: readonly Fit[] = [
  (row, entry) => isLoose(entry) && isSameParty(row, entry) && hasWordsOfEntry(row, entry),
  (row, entry) => isLoose(entry) && isSameParty(row, entry),
  (row, entry) => isLoose(entry) && isNoOtherParty(row, entry) && hasWordsOfEntry(row, entry),
  (row, entry) => mayLackParty(row, entry) && !hasParty(row),
  (row, entry) => mayLackParty(row, entry) && isNoOtherParty(row, entry),
  (row, entry) => Boolean(entry.mayHaveOtherDay) && (isSameParty(row, entry) || hasSimilarPayer(row, entry)),
];

/** Ranks the rows that fit an entry: by the words that they share with it, and then by the party. */
export const measureLikeness = (row: Described, entry: Described): number =>
  2 * intersection(row.words, entry.words).length + Number(isSameParty(row, entry));
