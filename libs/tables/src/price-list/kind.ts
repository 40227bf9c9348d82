// A supplier's price list, as a kind of list.
import { join } from 'node:path';
import { groupBy, isEqual, omit } from 'es-toolkit';
import type { ListKind, TakenLine } from '../list/kind';
import { namesOtherCurrency } from '../units';
import { ArticleReader, codeFrom, loneTextIn } from './article';
import { withBnnHeadings } from './bnn';
import { decideColumns, listPrices, decideChosenPrices, unusedColumns } from './columns';
import { withOneHeadingRow } from './heading-rows';
import {
  meanings,
  type ListedArticle,
  type Meaning,
  type PriceLine,
  type PriceListKnown,
  type PriceTable,
} from './meanings';
import { mentions } from './words';

export const prices: ListKind<Meaning, ListedArticle, PriceListKnown> = {
  name: 'prices',
  file: join(__dirname, 'kind.js'),
  meanings,
  several: ['variety', 'from', 'tierPrice'],
  takesProposed: ['code', 'name', 'article', 'variety', 'section', 'unit', 'content', 'pack', 'tax', 'from'],
  needs: [
    ['name', 'article'],
    ['price', 'unitPrice', 'casePrice', 'grossPrice'],
  ],
  readsAllSheets: true,
  reshape: (rows) => withOneHeadingRow(withBnnHeadings(rows)),
  decide: decideColumns,
  rowReader,
  check(lines) {
    if (new Set(lines.map(({ table }) => table.sheet)).size > 1)
      for (const line of lines) line.value = { section: line.table.sheet.slice(0, 60), ...line.value };
    nameBySection(lines);
    refuseRepeated(lines);
  },
};

function rowReader(table: PriceTable, known: PriceListKnown) {
  if (table.chosen.size > 0) table.columns = decideChosenPrices(table);
  const loneTexts = new Map(table.lines.map((line) => [line.row, loneTextIn(line)]));
  const remarks = [...table.title.split(' \n '), ...loneTexts.values()].filter((text) => text !== undefined);
  if (!hasClearPrices(table, known, remarks)) return () => undefined;
  const reader = new ArticleReader(table, known, remarks);
  const filled = table.lines.filter(({ row }) => loneTexts.get(row) !== '');
  const aboveArticles = new Set(filled.filter((_, at) => filled[at + 1] && !loneTexts.get(filled[at + 1]!.row)));
  let section = '';
  return (line: PriceLine): ListedArticle | undefined => {
    const text = loneTexts.get(line.row);
    if (text === undefined) return reader.read(line, section);
    if (text && !(aboveArticles.has(line) && standsAlone(line, text))) throw line.skip('NO_PRICE');
    if (text) section = text;
    return undefined;
  };
}

/** A name with a row's number or a category beside it is an article. A text with an amount in it may be several cells. */
function standsAlone(line: PriceLine, text: string): boolean {
  const { name, article, section } = line.table.columns;
  const saysMore = (index: number) =>
    line.text(index) !== text && (section?.includes(index) ? /\p{L}/u : /[\p{L}1-9]/u).test(line.text(index));
  return (
    !/\d[.,]\d\d\b/.test(text) && !(line.text((name ?? article)?.[0]) === text && [...line.cells.keys()].some(saysMore))
  );
}

/** Otherwise it reports why no row can be read. */
function hasClearPrices(table: PriceTable, { currency }: PriceListKnown, remarks: readonly string[]): boolean {
  const { columns, report, heading, prefix } = table;
  const all = listPrices.flatMap((meaning) => columns[meaning] ?? []);
  const [headings, place] = [all.map((index) => table.headingOf(index)), prefix + heading.row];
  const isScaled = (text: string) =>
    /\b(?:cents?|centimes|céntimos|pence)\b|\(p\)|[('’] ?(?:in )?1?[.,]?000\b/i.test(text);
  const foreign = headings.find((text) => isScaled(text) || namesOtherCurrency(text, currency));
  const faults = report.faults.length;
  if (headings.some((text, at) => text && headings.indexOf(text) < at)) report.fail('SIDE_BY_SIDE', { place });
  else if (all.length > (columns.casePrice?.length === 1 ? 2 : 1))
    report.fail('SEVERAL_PRICES', { place, text: headings.join(', ') });
  else if (foreign) report.fail('PRICES_IN_OTHER_CURRENCY', { place, text: foreign, currency });
  const text = remarks.find(
    (one) =>
      mentions(one, 'price') && namesOtherCurrency(one, currency, /\p{Sc}|(?<=\b(?:in|en|em|IN|EN) |\()[A-Z]{3}\b/gu),
  );
  if (text) report.require('CURRENCY', ['OWN'], { text: text.slice(0, 120), currency });
  return report.faults.length === faults;
}

type Taken = TakenLine<Meaning, ListedArticle>;

const hasCode = ({ cells, value }: Taken): boolean =>
  cells.some((cell) => `${cell}` === value.code && cell !== value.name);

/** Without codes, one name in several sections is several articles, such as the rice of each brand. */
function nameBySection(lines: readonly Taken[]): void {
  const uncoded = lines.filter((line) => !hasCode(line));
  for (const same of Object.values(groupBy(uncoded, ({ value }) => value.code))) {
    if (same.every(({ value }) => value.section === same[0]!.value.section)) continue;
    for (const line of same) {
      const { code, name, section } = line.value;
      const longer = `${name} (${section})`;
      if (section)
        line.value = { ...line.value, code: codeFrom(`${code} ${section}`), name: longer.length > 120 ? name : longer };
    }
  }
}

/** Without a code, a column that is not used may tell two articles apart. */
const toCompare = ({ value, table, cells }: Taken, isCoded: boolean) => [
  omit(value, ['section']),
  isCoded ? [] : unusedColumns(table).map((index) => cells[index]),
];

/** Catalogues list some articles twice, such as under "New". Without codes, one name can come in several cases. */
function refuseRepeated(lines: readonly Taken[]): void {
  const seen = new Map<string, Taken>();
  for (const line of lines) {
    const { code, caseSize, unit } = line.value;
    const first = seen.get(code);
    const isCoded = hasCode(line);
    const isOtherPack = first && !isCoded && (first.value.caseSize !== caseSize || first.value.unit !== unit);
    if (isOtherPack) line.value = { ...line.value, code: codeFrom(`${code} ${caseSize} x ${unit}`) };
    const same = seen.get(line.value.code);
    if (!same) seen.set(line.value.code, line);
    else if (isEqual(toCompare(same, isCoded), toCompare(line, isCoded)))
      line.skip('SAME_ARTICLE', undefined, { first: same.place });
    else line.refuse('CODE_REPEATED', undefined, { code, first: same.place });
  }
}
