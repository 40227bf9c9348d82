// A supplier's price list, as a kind of list.
import { join } from 'node:path';
import type { ListKind, TakenLine } from '../list/kind';
import { namesOtherCurrency } from '../units';
import { articleReader } from './article';
import { bnnFilter, isBnn, withBnnHeadings } from './bnn';
import { settleCodes } from './codes';
import { decideChosenPrices, decideColumns } from './columns';
import { asPlainTable } from './layout';
import {
  listPrices,
  meanings,
  priceColumnsOf,
  type ListedArticle,
  type Meaning,
  type PriceLine,
  type PriceListKnown,
  type PriceTable,
} from './meanings';
import { newHeadingAsker } from './new-headings';
import { measureOf, packIn } from './packs';
import { loneTextIn, sectionReader } from './sections';
import { mentions } from './words';

export const prices: ListKind<Meaning, ListedArticle, PriceListKnown> = {
  name: 'prices',
  file: join(__dirname, 'kind.js'),
  meanings,
  several: ['variety', 'from', 'tierPrice'],
  constants: ['unit', 'tax'],
  takesProposed: ['code', 'name', 'article', 'variety', 'section', 'unit', 'content', 'from'],
  needs: [
    ['name', 'article'],
    ['price', 'unitPrice', 'casePrice', 'grossPrice'],
  ],
  readsAllSheets: true,
  reshape: (rows) => asPlainTable(withBnnHeadings(rows)),
  decide: decideColumns,
  rowReader,
  shapeOf,
  check(lines, { earlier = [] }, report) {
    if (new Set(lines.map(({ table }) => table.sheet)).size > 1)
      for (const line of lines) line.value = { section: line.table.sheet.slice(0, 60), ...line.value };
    settleCodes(lines, earlier, report);
  },
};

function rowReader(table: PriceTable, known: PriceListKnown) {
  if (table.chosen.size > 0) table.columns = decideChosenPrices(table);
  const remarks = [...table.title.split(' \n '), ...table.lines.flatMap((line) => loneTextIn(line) ?? [])];
  if (!hasClearPrices(table, known, remarks)) return () => undefined;
  const read = articleReader(table, known, remarks);
  const sectionOf = sectionReader(table, known.isPreview);
  const askAboutHeading = newHeadingAsker(table, known.isPreview);
  const filter = isBnn(table) ? bnnFilter(table) : undefined;
  return (line: PriceLine): ListedArticle | undefined => {
    const section = sectionOf(line);
    if (section === undefined) return undefined;
    filter?.(line);
    askAboutHeading(line);
    return read(line, section);
  };
}

/** Otherwise it reports why no row can be read. */
function hasClearPrices(table: PriceTable, { currency }: PriceListKnown, remarks: readonly string[]): boolean {
  const { columns, report, heading, prefix } = table;
  const headings = priceColumnsOf(table).map((index) => table.headingOf(index));
  const place = prefix + heading.row;
  const isScaled = (text: string) =>
    /\b(?:cents?|centimes|céntimos|pence)\b|\(p\)|[('’] ?(?:in )?1?[.,]?000\b/i.test(text);
  const foreign = headings.find((text) => isScaled(text) || namesOtherCurrency(text, currency));
  const faults = report.faults.length;
  const hasRivals = (columns.price?.length ?? 0) > 1;
  if (hasRivals && (columns.name ?? columns.article ?? []).length > 1 && headings[0] === headings[1])
    report.fail('SIDE_BY_SIDE', { place });
  else if (columns.price && columns.unitPrice) report.fail('SEVERAL_PRICES', { place, text: headings.join(', ') });
  else if (foreign && !hasRivals) report.fail('PRICES_IN_OTHER_CURRENCY', { place, text: foreign, currency });
  const text = remarks.find(
    (remark) =>
      mentions(remark, 'price') &&
      namesOtherCurrency(remark, currency, /\p{Sc}|(?<=\b(?:in|en|em|IN|EN) |\()[A-Z]{3}\b/gu),
  );
  if (text) report.require('CURRENCY', ['OWN'], { text: text.slice(0, 120), currency });
  return report.faults.length === faults;
}

/** "6 x 500 g" and "12x1 kg" are both "9x9m": a figure, a measure, and "a" for other words. "1.250" is "8". */
const patternOf = (text: string): string =>
  text
    .replace(/\p{L}+/gu, (word) => (measureOf(word) ? 'm' : word.toLowerCase() === 'x' ? 'x' : 'a'))
    .replace(/\d+(?:[.,]\d+)*/g, (figure) => (/^[1-9]\d{0,2}[.,]\d{3}$/.test(figure) ? '8' : '9'))
    .replace(/[\s.]/g, '')
    .replace(/a+/g, 'a');

/** Whether it has a pack such as "6 x 1 kg" or "500 g x 20". The price may then be for one of those. */
const namesPack = (name: string): boolean =>
  [...name.matchAll(/\d ?[x×*] ?[\d.,]+ ?(\p{L}+)|\d ?(\p{L}+?) ?[x×*] ?\d/giu)].some(([, behind, before]) =>
    ['kg', 'l'].includes(measureOf(behind ?? before ?? '')?.unit ?? ''),
  );

/** What a case counts, and beside which unit. "100 pcs" is a case beside "piece", but may be the content of a "box". */
function countedIn(line: PriceLine): string {
  const counted = packIn(line.text('pack'))?.counted;
  return counted ? `${counted} ${line.text('unit').replace(/[\d.,]+ ?/g, '')}`.toLowerCase() : '';
}

/** How the pack and the price are written, and what was made of them. */
function shapeOf(line: TakenLine<Meaning, ListedArticle>): string {
  const { name, unit, caseSize, step, taxRate, tiers, deposit, priceAlone } = line.value;
  const written = (['unit', 'content', 'pack', 'priceUnit', ...listPrices] as const).map((one) => line.text(one));
  return [
    ...[...written, unit].map(patternOf),
    countedIn(line),
    caseSize === step && namesPack(name),
    caseSize === step,
    taxRate,
    tiers.length > 1,
    !deposit,
    !priceAlone,
  ].join('|');
}
