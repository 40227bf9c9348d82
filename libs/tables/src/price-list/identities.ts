// Keeps the codes of articles stable in a price list that numbers its rows 1, 2, 3. If the supplier adds an article,
// number 2 may be "Beans" this month and have been "Oats" in the last. So an article is recognised by its name and
// unit. A "spelling" is any text by which an article can be found: its code, an alias, or its name with its unit.
import { countBy } from 'es-toolkit';
import type { TakenLine } from '../list/kind';
import type { Report } from '../list/report';
import { shortHash } from './short-hash';
import type { KnownArticle, ListedArticle, Meaning, PriceListKnown } from './meanings';

/** Matches "12" and "12.". */
export const isNumber = (text: string): boolean => /^\d{1,9}\.?$/.test(text);

export interface NumberedRow {
  readonly line: TakenLine<Meaning, ListedArticle>;
  readonly number: string;
  /** Whether the numbers of its table only count the rows. */
  readonly isCounted: boolean;
  /** The code that follows from its name, such as "Oats 500 g". */
  readonly nameCode: string;
}

interface ComparedRow extends NumberedRow {
  /** The same article in the last list. */
  readonly predecessor: KnownArticle | undefined;
  /** Another article, which had this number in the last list. */
  readonly displaced: KnownArticle | undefined;
}

/** Indexes articles by name and unit, by alias and by code. If two have the same spelling, a code wins. */
function indexBySpelling(articles: readonly KnownArticle[]): Map<string, KnownArticle> {
  const bySpelling = new Map<string, KnownArticle>();
  for (const article of articles) {
    bySpelling.set(`${article.name}\t${article.unit}`, article);
    for (const alias of article.aliases ?? []) bySpelling.set(alias, article);
  }
  for (const article of articles) bySpelling.set(article.code, article);
  return bySpelling;
}

/**
 * Finds the row's article in the last list. It tries in this order: the code made from the name; the number with the
 * same name and unit; the name and unit; the number with the same name.
 */
function findPredecessor(row: NumberedRow, bySpelling: ReadonlyMap<string, KnownArticle>): KnownArticle | undefined {
  const { name, unit } = row.line.value;
  const byNameCode = bySpelling.get(row.nameCode);
  if (byNameCode) return byNameCode;
  const byNumber = bySpelling.get(row.number);
  const byNumberAndName = byNumber?.name === name ? byNumber : undefined;
  if (byNumberAndName?.unit === unit) return byNumberAndName;
  return bySpelling.get(`${name}\t${unit}`) ?? byNumberAndName;
}

/**
 * Compares each row with the last list. It leaves out the rows whose number is a real code, which is so if the numbers
 * do not just count the rows and the article had no alias in the last list.
 */
function compareWithEarlier(rows: readonly NumberedRow[], earlierArticles: readonly KnownArticle[]): ComparedRow[] {
  const bySpelling = indexBySpelling(earlierArticles);
  const compared = rows.map((row) => {
    const predecessor = findPredecessor(row, bySpelling);
    const numberHolder = bySpelling.get(row.number);
    return { ...row, predecessor, displaced: numberHolder === predecessor ? undefined : numberHolder };
  });
  return compared.filter(({ isCounted, predecessor }) => isCounted || predecessor?.aliases?.length);
}

/** Gives each article the code that it had in the last list. Its number and its name code become aliases. */
export function keepIdentities(
  numberedRows: readonly NumberedRow[],
  { earlier: earlierArticles = [], isPreview = false }: PriceListKnown,
  report: Report,
): void {
  const rows = compareWithEarlier(numberedRows, earlierArticles);
  const stillListed = new Set(rows.map(({ predecessor }) => predecessor));
  const mayBeRenamed = rows.some(
    ({ predecessor, displaced }) => !predecessor && displaced && !stillListed.has(displaced),
  );
  const areRenamed = askAboutNumbers(rows, report, { isOpen: isPreview && mayBeRenamed }) === 'SAME';
  const spellings = numberedRows.flatMap(({ number, nameCode }) => [number, nameCode]);
  // The underscore keeps a name such as "constructor" apart from the properties of objects.
  const countBySpelling = countBy(spellings, (spelling) => `_${spelling}`);
  const isRepeated = (spelling: string) => (countBySpelling[`_${spelling}`] ?? 0) > 1;
  const takenCodes = new Set(numberedRows.map(({ line }) => line.value.code));

  function chooseCode({ line, number, nameCode, predecessor, displaced }: ComparedRow): string {
    // If the person says that articles were renamed, the row continues the article that had its number, unless that
    // article is still in the list.
    const renamedArticle = areRenamed && !stillListed.has(displaced) ? displaced : undefined;
    const earlierCode = (predecessor ?? renamedArticle)?.code;
    if (earlierCode && !isRepeated(earlierCode)) {
      // A number stays a code only while the supplier uses it for this article.
      const isFree = isNumber(earlierCode) ? earlierCode === number : !takenCodes.has(earlierCode);
      if (isFree) return earlierCode;
    }
    // A number that belonged to another article is avoided as a code, if the code made from the name is unique.
    return displaced && !isRepeated(nameCode) ? nameCode : line.value.code;
  }

  for (const row of rows) {
    const code = chooseCode(row);
    const aliases = [row.number, row.nameCode].filter((spelling) => spelling !== code && !isRepeated(spelling));
    takenCodes.add(code);
    row.line.value = { ...row.line.value, code, ...(aliases.length > 0 && { aliases }) };
  }
}

const mostRowsDoubted = 20;

/** Asks whether numbers with new names are other articles, or the same ones renamed. */
function askAboutNumbers(
  rows: readonly ComparedRow[],
  report: Report,
  { isOpen }: { isOpen: boolean },
): string | undefined {
  const changes = rows.flatMap(({ line, number, displaced }) => {
    if (!displaced) return [];
    // `displaced` is the other article that had this number in the last list.
    const values = { text: number, name: line.value.name, before: displaced.name };
    return { line, wasCode: displaced.code === number, values };
  });
  const [example] = changes;
  if (!example) return undefined;
  const wholeRow = undefined;
  for (const { line, values } of changes.slice(0, mostRowsDoubted)) line.doubt('NUMBER_CHANGED', wholeRow, values);
  // The question names these very changes, so that its answer is not used for another list.
  const changesAsText = JSON.stringify(changes.map(({ values }) => values));
  const code = `NUMBER_CHANGED:${shortHash(changesAsText)}`;
  const values = { ...example.values, row: example.line.place, count: changes.length };
  const proposedAnswer = isOpen || changes.some(({ wasCode }) => wasCode) ? undefined : 'OTHER';
  return report.ask(code, ['OTHER', 'SAME'], values, proposedAnswer);
}
