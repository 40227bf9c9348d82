// Searches names as people type them.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { orThrow } from '@jointly/kernel';
import { firstPage } from '@jointly/read-models';
import type { Connection } from '../graphql/types/connection';
import type { PageArgs } from '../fields/general.args';
import { pageToConnection } from './paging';

/** Letters whose accents can't be removed, and what people type instead. */
const plainLetters: Readonly<Record<string, string>> = {
  ł: 'l',
  ø: 'o',
  æ: 'ae',
  œ: 'oe',
  ß: 'ss',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ı: 'i',
};

/**
 * Ethiopic has several rows of letters for the same sound, and people write a name with any of them. This maps each row
 * to the one that is used for comparison.
 */
const ethiopicRows = new Map([
  [0x1210, 0x1200],
  [0x1280, 0x1200],
  [0x12b8, 0x1200],
  [0x1220, 0x1230],
  [0x12d0, 0x12a0],
  [0x1340, 0x1338],
]);
/** In these rows, the fourth letter sounds like the first. */
const rowsWithSameFourthLetter = new Set([0x1200, 0x12a0]);

/**
 * Replaces an Ethiopic letter with the one that is used for comparison. In Unicode, a row has eight code points: one
 * consonant with each of its vowels.
 */
function normalizeEthiopic(letter: string): string {
  const code = letter.charCodeAt(0);
  const vowel = code % 8;
  const writtenRow = code - vowel;
  const row = ethiopicRows.get(writtenRow) ?? writtenRow;
  const soundsLikeFirst = vowel === 3 && rowsWithSameFourthLetter.has(row);
  return String.fromCodePoint(soundsLikeFirst ? row : row + vowel);
}

/** A name without what people leave out when they search: case, accents, apostrophes, hyphens and blanks. */
export function plain(text: string): string {
  // Most references and numbers have no letter that needs to be replaced.
  const isAscii = /^[ -~]*$/.test(text);
  if (isAscii) return text.toLowerCase().replace(/[^a-z0-9]/g, '');
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[łøæœßđðþı]/g, (letter) => orThrow(plainLetters[letter], 'the replacement of a letter'))
    .replace(/[\u1200-\u1357]/g, normalizeEthiopic)
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/** Whether the name contains the searched text. */
export const matchesSearch = (search: string | null | undefined, name: string | null): boolean =>
  !search || (name !== null && plain(name).includes(plain(search)));

/** Whether two names are the same apart from case, accents, punctuation and blanks. */
export const sameName = (a: string, b: string): boolean => plain(a) === plain(b);

/** Whether two names differ only by a typo, as Yusuf and Yussuf do. Names with different digits are never alike. */
export function isAlike(firstName: string, secondName: string): boolean {
  const a = plain(firstName);
  const b = plain(secondName);
  if (a.replace(/\D/g, '') !== b.replace(/\D/g, '')) return false;
  // The letters between the common prefix and the common suffix count as different.
  let prefixLength = 0;
  let suffixLength = 0;
  const shorterLength = Math.min(a.length, b.length);
  while (prefixLength < shorterLength && a[prefixLength] === b[prefixLength]) prefixLength++;
  while (prefixLength + suffixLength < shorterLength && a.at(-1 - suffixLength) === b.at(-1 - suffixLength))
    suffixLength++;
  const differingLetters = Math.max(a.length, b.length) - prefixLength - suffixLength;
  return differingLetters <= maxDifferingLetters(shorterLength);
}

/** The longer a name is, the more of its letters may differ. */
function maxDifferingLetters(length: number): number {
  if (length > 7) return 2;
  return length > 3 ? 1 : 0;
}

/** The number of entries that are read at once. */
const entriesAtOnce = 100;

/**
 * A page of the entries that match. Names are sealed and have no index, so the list is read until the page is full or
 * the list has ended. Clients would take a short page for the end. Other requests are answered meanwhile.
 */
export async function matchingPage<Node extends { readonly since: number }>(
  list: (page: PageArgs) => Promise<Connection<Node>>,
  { first, after = null, backward = false }: PageArgs,
  fits: (node: Node) => boolean | Promise<boolean>,
): Promise<Connection<Node>> {
  const matches: Node[] = [];
  for (;;) {
    const { nodes, pageInfo } = await list({ first: entriesAtOnce, after, backward });
    for (const node of nodes) {
      // One match more than the page holds shows that there is a next page.
      if (matches.length <= first && (await fits(node))) matches.push(node);
    }
    if (matches.length > first || !pageInfo.hasNextPage) return pageToConnection(firstPage(matches, first));
    after = pageInfo.endCursor;
    await nextTurn();
  }
}
