// Finds the members and suppliers ("parties") that the text of a payment names, so that their bills can be suggested.
import { uniq } from 'es-toolkit';
import { getOrAdd, groupBy, idsOf, orThrow } from '@jointly/kernel';
import { isMonthName, wordsOf } from '@jointly/tables';
import type { Known, KnownParty, Payment } from './known-data';

/** A party with the words of its name. */
interface PartyWords {
  readonly id: string;
  readonly words: readonly string[];
}

/**
 * Returns a function that finds the ids of the parties that a text names. One word is enough if no other party has it
 * in its name. Otherwise all words of the name are needed, since twenty names may contain "Press". A number alone names
 * nobody.
 */
function partyFinder(parties: readonly KnownParty[]): (text: string) => string[] {
  const partiesWithWords = parties.map(({ id, name }) => ({
    id,
    words: uniq(significantWords(name)).filter((word) => word.length > 2 || /\d/.test(word)),
  }));
  const partiesByWord = new Map<string, Set<string>>();
  for (const { id, words } of partiesWithWords)
    for (const word of words) getOrAdd(partiesByWord, word, () => new Set()).add(id);
  const countParties = (word: string): number => orThrow(partiesByWord.get(word), 'the parties with a word').size;
  const isUnique = (word: string): boolean => countParties(word) === 1 && /\p{L}/u.test(word);
  // Each party is looked up by its rarest words only, since "press" would find hundreds.
  const keyWords = partiesWithWords.flatMap((party) => {
    const uniqueWords = party.words.filter(isUnique);
    const rarest = party.words.toSorted((left, right) => countParties(left) - countParties(right)).slice(0, 1);
    return (uniqueWords.length > 0 ? uniqueWords : rarest).map((word) => ({ word, party }));
  });
  const byWord = groupBy(keyWords, ({ word }) => word);
  return (text) => {
    const textWords = new Set(significantWords(text));
    const keyWordsInText = [...textWords].flatMap((word) => byWord.get(word) ?? []);
    const candidates = new Set(keyWordsInText.map(({ party }) => party));
    const isFullyNamed = ({ words }: PartyWords): boolean => words.every((word) => textWords.has(word));
    const isNamedByUniqueWord = ({ words }: PartyWords): boolean =>
      words.some((word) => isUnique(word) && textWords.has(word));
    const namedParties = [...candidates].filter((party) => isFullyNamed(party) || isNamedByUniqueWord(party));
    // A party that is named in full takes precedence over others that share a word with it.
    const fullyNamedParties = namedParties.filter(isFullyNamed);
    return uniq(idsOf(fullyNamedParties.length > 0 ? fullyNamedParties : namedParties));
  };
}

/** Words that banks write beside any payer. */
const bankWords = new Set(
  'cash deposit transfer mobile payment bank trf from to by for the of credit inv invoice ref virement versement depot especes de du la paiement facture transferencia recibida pago deposito efectivo factura pay bill acc cheque'.split(
    ' ',
  ),
);

/** The payer as the bank writes it, without numbers, which differ from payment to payment. */
const extractPayer = (text: string): string =>
  significantWords(text)
    .filter((word) => !/\d/.test(word) && !bankWords.has(word))
    .join(' ');

/**
 * Returns a function that finds the one party for which earlier payments by the same payer were entered. So a person
 * has to choose the party of a payer only once.
 */
function partyFinderByPayer(payments: readonly Payment[]): (text: string) => string | undefined {
  const paymentsByPayer = groupBy(payments, ({ reference }) => extractPayer(reference));
  return (text) => {
    const payer = extractPayer(text);
    if (payer === '') return undefined;
    const earlierPayments = paymentsByPayer.get(payer) ?? [];
    const partyIds = uniq(earlierPayments.map(({ partyId }) => partyId));
    return partyIds.length === 1 ? partyIds[0] : undefined;
  };
}

/**
 * Returns a function that finds the ids of the parties for a payment's text. If earlier payments of this payer were
 * entered for one party, it finds that party. Otherwise it finds the parties whose names are in the text.
 */
export function partyFinderAmong({ parties, payments }: Known): (text: string) => string[] {
  const findPartiesByName = partyFinder(parties);
  const findPartyByPayer = partyFinderByPayer(payments);
  return (text) => {
    const partyId = findPartyByPayer(text);
    return partyId ? [partyId] : findPartiesByName(text);
  };
}

/** What the bank writes again from month to month: its text without numbers and without the names of months. */
export const recurringWords = (text: string): string =>
  extractPayer(text)
    .split(' ')
    .filter((word) => !isMonthName(word))
    .join(' ');

/** The words of a text, in lower case and without accents. Single letters are left out. */
export const significantWords = (text: string): string[] =>
  wordsOf(text)
    .split(' ')
    .filter((word) => word.length > 1 || /\d/.test(word));
