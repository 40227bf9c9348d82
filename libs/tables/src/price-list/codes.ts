// Gives each article a code that is its own in this list, and the same as in the supplier's last one.
import { createHash } from 'node:crypto';
import { countBy, groupBy, isEqual, omit, sortBy, uniq } from 'es-toolkit';
import type { TakenLine } from '../list/kind';
import type { Report } from '../list/report';
import { isBlank } from './figures';
import {
  unusedIn,
  type KnownArticle,
  type ListedArticle,
  type Meaning,
  type PriceLine,
  type PriceTable,
} from './meanings';

type Taken = TakenLine<Meaning, ListedArticle>;

export const longestCode = 40;

export const cut = (text: string, length: number): string =>
  text
    .slice(0, length)
    .replace(/[\ud800-\udbff]$/, '')
    .trim();

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 6);

const codeFrom = (text: string): string => (text.length <= longestCode ? text : `${cut(text, 33)} ${hashOf(text)}`);

/** The code of an article that has none. It is the same in next month's list, and differs for each name. */
export const codeFromName = (line: PriceLine, name: string): string =>
  codeFrom(`${name} ${line.text(line.table.columns.unit ? 'unit' : 'content') || line.text('content')}`.trim());

/** Whether a column counts 1, 2, 3. Next month, the same number may be another article. */
export function countsRows({ lines, leftOut }: PriceTable, index: number | undefined): boolean {
  const texts = sortBy([...lines, ...leftOut], ['row']).map((line) => line.text(index));
  const numbers = texts.filter((text) => /^[1-9]\d*\.?$/.test(text)).map(Number);
  const steps = numbers.slice(1).filter((number, at) => number === (numbers[at] ?? 0) + 1 || number === 1);
  return numbers[0] === 1 && numbers.includes(2) && steps.length >= (numbers.length - 1) * 0.75;
}

/** The column of codes, and the one of numbers that count the rows. A person can choose one column for both. */
export function codeColumnsOf(table: PriceTable) {
  const { code, name, article, number } = table.columns;
  const index = (code ?? (name && article) ?? number)?.[0];
  const isCounted = countsRows(table, index);
  return { codeAt: isCounted && !code ? undefined : index, numberAt: index, isCounted };
}

export function settleCodes(lines: readonly Taken[], earlier: readonly KnownArticle[], report: Report): void {
  const columns = new Map(uniq(lines.map(({ table }) => table)).map((table) => [table, codeColumnsOf(table)]));
  const hasCode = (line: Taken) => !isBlank(line.text(columns.get(line.table)?.codeAt));
  nameBySection(lines.filter((line) => !hasCode(line)));
  refuseRepeated(lines, hasCode);
  const numbered = lines.flatMap((line) => {
    const { numberAt, isCounted = false } = columns.get(line.table) ?? {};
    const number = line.text(numberAt);
    const isTaken = line.status === 'TAKEN';
    if (!isTaken || !isNumber(number)) return [];
    return { line, number, isCounted, byName: hasCode(line) ? codeFromName(line, line.value.name) : line.value.code };
  });
  keepIdentities(numbered, earlier, report);
}

/** Without codes, one name in several sections is several articles, such as the rice of each brand. */
function nameBySection(uncoded: readonly Taken[]): void {
  for (const same of Object.values(groupBy(uncoded, ({ value }) => value.code)))
    for (const line of uniq(same.map(({ value }) => value.section)).length > 1 ? same : []) {
      const { code, name, section } = line.value;
      const longer = `${name} (${section})`;
      if (section)
        line.value = { ...line.value, code: codeFrom(`${code} ${section}`), name: longer.length > 120 ? name : longer };
    }
}

/** Without a code, a column that is not used may tell two articles apart. */
const toCompare = ({ value, table, cells }: Taken, isCoded: boolean) => [
  omit(value, ['section']),
  isCoded ? [] : unusedIn(table).map((index) => cells[index]),
];

/** Catalogues list some articles twice, such as under "New". Without codes, one name can come in several cases. */
function refuseRepeated(lines: readonly Taken[], hasCode: (line: Taken) => boolean): void {
  const seen = new Map<string, Taken>();
  for (const line of lines) {
    const { code, caseSize, unit } = line.value;
    const isCoded = hasCode(line);
    const first = seen.get(code)?.value;
    if (first && !isCoded && (first.caseSize !== caseSize || first.unit !== unit))
      line.value = { ...line.value, code: codeFrom(`${code} ${caseSize} x ${unit}`) };
    const same = seen.get(line.value.code);
    if (!same) seen.set(line.value.code, line);
    else if (isEqual(toCompare(same, isCoded), toCompare(line, isCoded)))
      line.skip('SAME_ARTICLE', undefined, { first: same.place });
    else line.refuse('CODE_REPEATED', undefined, { code, first: same.place, subject: isCoded ? 'code' : 'name' });
  }
}

const isNumber = (text: string): boolean => /^\d{1,9}\.?$/.test(text);

interface Numbered {
  readonly line: Taken;
  readonly number: string;
  readonly isCounted: boolean;
  readonly byName: string;
}

/** Each row with the article that it was in the last list, and the other article that had its number. */
function compareWithEarlier(rows: readonly Numbered[], earlier: readonly KnownArticle[]) {
  const bySpelling = new Map([
    ...earlier.flatMap((one) =>
      [`${one.name}\t${one.unit}`, ...(one.aliases ?? [])].map((text) => [text, one] as const),
    ),
    ...earlier.map((one) => [one.code, one] as const),
  ]);
  return rows.flatMap((row) => {
    const { name, unit } = row.line.value;
    const holder = bySpelling.get(row.number);
    const isHolder = holder?.name === name && holder.unit === unit;
    const named = bySpelling.get(row.byName) ?? (isHolder ? holder : bySpelling.get(`${name}\t${unit}`));
    const before = named ?? (holder?.name === name ? holder : undefined);
    return row.isCounted || before?.aliases?.length
      ? { ...row, before, other: holder === before ? undefined : holder }
      : [];
  });
}

/** An article keeps its code, and its other spelling is an alias. A number stays a code only while the supplier uses it. */
function keepIdentities(numbered: readonly Numbered[], earlier: readonly KnownArticle[], report: Report): void {
  const rows = compareWithEarlier(numbered, earlier);
  const areRenamed = askAboutNumbers(rows, report) === 'SAME';
  const stillListed = new Set(rows.map(({ before }) => before));
  const uses = countBy(
    numbered.flatMap(({ number, byName }) => [number, byName]),
    (text) => `_${text}`,
  );
  const codes = new Set(numbered.map(({ line }) => line.value.code));
  for (const { line, number, byName, before, other } of rows) {
    const kept = (before ?? (areRenamed && !stillListed.has(other) ? other : undefined))?.code;
    const isFree = kept && (isNumber(kept) ? kept === number : !codes.has(kept)) && (uses[`_${kept}`] ?? 1) === 1;
    const code = isFree ? kept : other && uses[`_${byName}`] === 1 ? byName : line.value.code;
    const aliases = [number, byName].filter((text) => text !== code && uses[`_${text}`] === 1);
    codes.add(code);
    line.value = { ...line.value, code, ...(aliases.length > 0 && { aliases }) };
  }
}

/** The question names these very changes, so that its answer is not used for another list. */
function askAboutNumbers(rows: ReturnType<typeof compareWithEarlier>, report: Report): string | undefined {
  const changed = rows.flatMap(({ line, number, other }) =>
    other
      ? { line, isCode: other.code === number, values: { text: number, name: line.value.name, before: other.name } }
      : [],
  );
  const [first] = changed;
  if (!first) return undefined;
  for (const { line, values } of changed.slice(0, 20)) line.doubt('NUMBER_CHANGED', undefined, values);
  const code = `NUMBER_CHANGED:${hashOf(JSON.stringify(changed.map(({ values }) => values)))}`;
  const values = { ...first.values, row: first.line.place, count: changed.length };
  return report.ask(code, ['OTHER', 'SAME'], values, changed.some(({ isCode }) => isCode) ? undefined : 'OTHER');
}
