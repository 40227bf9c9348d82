// Finds the members and suppliers ("parties") that the text of a payment names, so that their bills can be suggested.
import { isSubset, memoize, uniq } from 'es-toolkit';
import { getOrAdd, groupBy, idsOf, orThrow } from '@jointly/kernel';
import { memberNumberFinder, wordsOf } from '@jointly/tables';
import type { Known, KnownParty } from './known-data';
import {
  extractPayer,
  findNumberOfPayer,
  listNumbers,
  listStatedNumbers,
  significantWords,
  wordsOfPayer,
} from './payer';

/** A party with the words of its name. */
interface PartyWords {
  readonly id: string;
  readonly words: readonly string[];
  /** The whole name, with its short words and a blank at each end. */
  readonly phrase: string;
}

/** "Atelier no. 2" becomes " atelier 2 ". */
const toPhrase = (text: string): string => ` ${wordsOf(text)} `.replace(/ n[or]?(?= \d)/g, '');

/** Whether each number of a name stands beside a word of that name. "Atelier 2, part 1" does not name "Atelier 1". */
function hasNumbersInPlace({ phrase }: PartyWords, textPhrase: string): boolean {
  const words = phrase.trim().split(' ');
  const isBesideWord = (number: string) =>
    words.some((word, index) =>
      textPhrase.includes(index < words.indexOf(number) ? ` ${word} ${number} ` : ` ${number} ${word} `),
    );
  return words.filter((word) => /^\d+$/.test(word)).every(isBesideWord);
}

/** Drops the parties whose words only belong to another name in the text: "Farm B" does not name "Farm A". */
function withoutNamesakes(parties: readonly PartyWords[], textPhrase: string): PartyWords[] {
  const spelledOut = parties.filter(({ phrase }) => textPhrase.includes(phrase));
  return parties.filter(
    (party) => spelledOut.includes(party) || !spelledOut.some(({ words }) => isSubset(words, party.words)),
  );
}

/**
 * Returns a function that finds the ids of the parties that a text names. One word is enough if no other party has it
 * in its name. Otherwise all words of the name are needed, since twenty names may contain "Press". A number alone names
 * nobody.
 */
function partyFinder(parties: readonly KnownParty[]): (text: string) => string[] {
  const partiesWithWords = parties.map(({ id, name }) => ({
    id,
    phrase: toPhrase(name),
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
    const textPhrase = toPhrase(text);
    const keyWordsInText = [...textWords].flatMap((word) => byWord.get(word) ?? []);
    const candidates = new Set(keyWordsInText.map(({ party }) => party));
    const isFullyNamed = (party: PartyWords): boolean =>
      party.words.every((word) => textWords.has(word)) && hasNumbersInPlace(party, textPhrase);
    const isNamedByUniqueWord = ({ words }: PartyWords): boolean =>
      words.some((word) => isUnique(word) && textWords.has(word));
    const namedParties = [...candidates].filter((party) => isFullyNamed(party) || isNamedByUniqueWord(party));
    // A party that is named in full takes precedence over others that share a word with it.
    const fullyNamedParties = withoutNamesakes(namedParties.filter(isFullyNamed), textPhrase);
    return uniq(idsOf(fullyNamedParties.length > 0 ? fullyNamedParties : namedParties));
  };
}

/**
 * Returns a function that finds the ids of the parties for a payment's text. If earlier payments of this payer were
 * entered for one party, it finds that party, so a person has to choose only once. Otherwise it finds the parties whose
 * names are in the text, or else their member numbers.
 * `ownNames` are the parts of the text that name the holder of the statement's account.
 */
export function partyFinderAmong({ parties, payments }: Known) {
  const findByName = memoize(partyFinder(parties));
  const findByNumber = memberNumberFinder(parties);
  const paymentsByPayer = groupBy(payments, ({ reference }) => toPayerKey(reference));
  const sortedPayments = new Map<string, ReadonlyMap<string, Known['payments']>>();
  const memberNumbers = new Set(parties.flatMap(({ memberNumber }) => listNumbers(memberNumber ?? '')));
  const findMemberNumbers = memoize((text: string) => listNumbers(text).filter((number) => memberNumbers.has(number)));
  return (text: string, ownNames: readonly string[] = []): string[] => {
    const withoutOwnNames = (whole: string) => ownNames.reduce((rest, name) => rest.replace(name, ''), whole);
    const payersText = withoutOwnNames(text);
    const namedIds = findByName(payersText);
    const statedIds = namedIds.length > 0 ? namedIds : uniq(idsOf(listStatedNumbers(payersText).flatMap(findByNumber)));
    // Any member may write "Dues January".
    const namesPayer = wordsOfPayer(payersText).some(({ length }) => length > 1) || findNumberOfPayer(payersText);
    if (!namesPayer) return statedIds;
    // Thousands of earlier payments can have the same words, so they are sorted only once.
    const payerKey = toPayerKey(text);
    const byNames = getOrAdd(sortedPayments, [payerKey, ...ownNames].join('\n'), () =>
      groupBy(paymentsByPayer.get(payerKey) ?? [], ({ reference }) => findByName(withoutOwnNames(reference)).join()),
    );
    const numbers = findMemberNumbers(text);
    const partyIds = new Set<string>();
    for (const { partyId, reference } of byNames.get(namedIds.join()) ?? []) {
      if (numbers.every((number) => findMemberNumbers(reference).includes(number))) partyIds.add(partyId);
      if (partyIds.size > 1) return statedIds;
    }
    return partyIds.size === 1 ? [...partyIds] : statedIds;
  };
}

/** Two texts with the same key have the same words, initials and number of the payer. */
function toPayerKey(text: string): string {
  const initials = text.toLowerCase().match(/(?<!\S)\p{L}(?=\.?(\s|$))/gu) ?? [];
  return [extractPayer(text), ...initials, findNumberOfPayer(text)].join(' ');
}
