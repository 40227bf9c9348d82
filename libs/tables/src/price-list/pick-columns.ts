// Picks among columns of a price list that have the same meaning, such as "Code" and "SKU".
import { wordsOf } from '../headings';
import { namesMeasure } from '../units';
import { estimateFigure } from './figures';
import { priceColumnsOf, type Meaning, type PriceListKnown, type PriceTable } from './meanings';
import { parseMeasuredAmount } from './packs';
import { means, pricedPer } from './words';

/** No column with one of these meanings changes what a member pays for a unit. */
const harmless: readonly Meaning[] = [
  'code',
  'number',
  'name',
  'article',
  'section',
  'caseName',
  'step',
  'decimals',
  'priceAlone',
];

/** The same for "7 %" and "7.0", for "6" and "6 pcs", and for "500 g" and "0.5 kg". */
function describeFigures(text: string): string | undefined {
  const amount = parseMeasuredAmount(text, estimateFigure);
  return amount
    ? `${amount.size} ${amount.unit}`
    : text
        .match(/\d[\d.,]*/g)
        ?.map((figure) => estimateFigure(figure))
        .join();
}

function cannotMisread(table: PriceTable, meaning: Meaning, known: PriceListKnown): boolean {
  if (harmless.includes(meaning)) return true;
  if (meaning === 'currency') return table.agreesOn(meaning, (text) => namesMeasure(text, known));
  if (meaning === 'unit') return table.agreesOn(meaning, (text) => describeFigures(text) ?? means(text, 'case'));
  if (meaning === 'unavailable') return table.agreesOn(meaning, (text) => means(text, 'no'));
  if (meaning === 'weight')
    return !table.has('priceUnit') && !priceColumnsOf(table).some((index) => pricedPer.test(table.headingOf(index)));
  const mayAgree = ['tax', 'pack', 'content', 'deposit', 'discount', 'priceUnit'].includes(meaning);
  return mayAgree && table.agreesOn(meaning, (text) => describeFigures(text) ?? wordsOf(text));
}

export function pickColumns(table: PriceTable, meaning: Meaning, known: PriceListKnown) {
  // Beside the unit, "Sold as" only describes the packaging.
  const columns = table.columns[meaning]?.filter((index) => wordsOf(table.headingOf(index)) !== 'sold as') ?? [];
  return columns.length === 1 || (columns.length > 1 && cannotMisread(table, meaning, known)) ? columns : undefined;
}
