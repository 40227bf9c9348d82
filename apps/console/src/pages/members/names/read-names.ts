// Reads a name from each line, as people type them or paste them from a chat or a document.
import { uniqBy } from 'es-toolkit';
import { headingMatcher, looksLikeTotal, visibleText, wordsOf } from '@jointly/tables';
import { isPlaceholder } from '../import/placeholders';

/** The last two characters are the bullets that Word puts on the clipboard. */
const bullet = /^(?:[-–—•◦▪●○■‣·✓✔\uf0a7\uf0b7]\ufe0f?|[*+>] )\s*/u;
/** "1.", "1)", "(1)" and "1 -", but not the beginning of "7-Eleven" or "3.5 Acres". */
const numbering = /^\(?\p{Nd}{1,3}(?:\.-|[.):]| [-–]|-(?= ))(?!\p{Nd})\s*/u;

/** Removes bullets and numbering. Bare numbers are removed only if they count up, as in "1 Alder" and "2 Birch". */
function withoutMarks(lines: readonly string[]): string[] {
  const countsUp = lines.length > 1 && lines.every((line, index) => line.startsWith(`${index + 1} `));
  if (countsUp) return lines.map((line) => line.replace(/^\d+ (?:[-–] )?/, ''));
  // If no other line has a mark, the number belongs to the name, as in "1. FC Bakery".
  const isList = lines.filter((line) => bullet.test(line) || numbering.test(line)).length > 1;
  const unbulleted = lines.map((line) => line.replace(bullet, ''));
  return isList ? unbulleted.map((line) => line.replace(numbering, '')) : unbulleted;
}

/**
 * Ignores case, accents and punctuation: "Café Sol." becomes "CAFESOL". Other marks stay, since the vowel signs of
 * Devanagari, for example, tell names apart.
 */
export const comparable = (name: string): string =>
  name
    .normalize('NFKD')
    .toUpperCase()
    .replace(/[\u0300-\u036f]|[^\p{L}\p{M}\p{N}]/gu, '');

/** Returns each name once, whatever its case, accents and punctuation. A comma within a line is a part of the name. */
export function readNames(text: string): string[] {
  const lines = text.split(/[\n\r\v\u2028\u2029]/).map((line) => visibleText(line).replace(/\s+/g, ' '));
  const names = withoutMarks(lines.filter(wordsOf)).map((line) => line.replace(/ ?[,;]$/, ''));
  return uniqBy(names.filter(wordsOf), comparable);
}

const lettersOf = (line: string): string => comparable(line).replace(/^\d+/, '');

const doubtfulPatterns = [
  numbering,
  // Another mark of a list or a file, such as "a)" or a quotation mark.
  /^\p{L}\) |^[^\p{L}\p{N}]/u,
  // A label, several cells, an e-mail address, or a damaged letter.
  /[:;|=@\ufffd\p{Cc}]/u,
  // A comma may separate two names, unless only a legal form follows.
  /,(?! ?(?:ltda?|inc|llc|plc|s\.? ?[al])\.?$)/i,
  // A phone number, or no letter at all.
  /(?:\p{Nd}[ ()./-]{0,2}){7}|^\P{L}*$/u,
];

/** Lists the names that may be something else: a heading, several names or cells, or a name with a number or contact. */
export function listDoubtfulNames(text: string): string[] {
  const names = readNames(text);
  const matchHeading = headingMatcher('members');
  // A tab after a letter means that several cells were pasted from a spreadsheet.
  const rowsWithCells = text.split(/[\n\r]/).filter((line) => /\p{L}.*\t/u.test(line.trim().slice(0, 250)));
  const namesWithCells = new Set(rowsWithCells.map(lettersOf));
  const numberedNames = names.filter((name) => /^\p{Nd}+ /u.test(name));
  return names.filter((name) => {
    const heading = matchHeading(name);
    if (heading?.meaning === 'name' || heading?.languages.length) return true;
    if (numberedNames.length > 1 && numberedNames.includes(name)) return true;
    if (namesWithCells.has(lettersOf(name))) return true;
    return looksLikeTotal([name]) || isPlaceholder(name) || doubtfulPatterns.some((pattern) => pattern.test(name));
  });
}
