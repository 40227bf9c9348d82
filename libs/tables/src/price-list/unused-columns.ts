// Says what a column that is not read could mean for the prices. If "5" beside "kg" were ignored, one kilogram would be
// sold for the price of five. The cells decide what is offered, since no list of headings is ever complete.
// The person is asked to choose among the meanings that `couldMean` returns, and the list is then read again.
// `report.ask` lists a question, and returns its answer if it has one. `mayAsk` is false if a program imports the list
// and has sent no answer.
import { omit, pickBy, uniq } from 'es-toolkit';
import { columnName } from '../choices';
import { wordsOf } from '../headings';
import type { UnusedColumn } from '../list/kind';
import { hashLayout } from '../list/layout';
import { isUnit } from '../units';
import { isBnn } from './bnn';
import { countsRows } from './codes';
import { estimateFigure, isStated } from './figures';
import { isFigure } from './goods';
import { findUnusedColumns, type Meaning, type PriceLine, type PriceTable } from './meanings';
import { measureOf, parseMeasuredAmount, parsePack } from './packs';
import { means, mentions, namesPrice } from './words';

const mostQuestions = 3;

/** Matches a 1, a year and a barcode. 2000 is likelier to count grams. */
const harmlessFigure = /^(?:1|(?!2000)(?:19|20)\d\d|0\d+|\d{6,})$/;

const namesUnit = (text: string) => isUnit(text) || measureOf(text) || means(text, 'piece') || means(text, 'vessel');

/**
 * Returns for each meaning whether the cell could have it. A `priceUnit` is what the price is for, such as "kg" or
 * "100 pcs". A bare figure can be the `content` only if some cell names a measure (`hasMeasures`).
 */
function matchCell(line: PriceLine, index: number, hasMeasures: boolean): Partial<Record<Meaning, unknown>> {
  const text = line.text(index);
  const priceUnit = (namesUnit(text) && text !== line.text('unit')) || /^10*(?: ?\p{L}+)?$/u.test(text);
  if (namesUnit(text)) return { unit: !measureOf(line.text('unit')), priceUnit };
  if (namesPrice(line.table.headingOf(index))) return { priceUnit };
  // A currency's code is no word.
  const hasWords = /\p{L}/u.test(text.replace(/[A-Z]{3}/, ''));
  const figure = !hasWords && estimateFigure(text);
  const isFraction = /[¼½¾]|^\d\/\d$/.test(text);
  const beginsWithDigit = /^\d/.test(text);
  const percent = Number(text.replace(',', '.').replace(/[%-]/g, ''));
  return {
    content: (hasMeasures && (figure || isFraction)) || (beginsWithDigit && parseMeasuredAmount(text, estimateFigure)),
    pack: (beginsWithDigit || mentions(text, 'case')) && parsePack(text),
    priceUnit,
    casePrice: figure && line.text('pack'),
    discount: percent < 100,
    deposit: figure && !text.includes('%'),
    tax: percent < 30,
  };
}

function isHarmless(table: PriceTable, index: number): boolean {
  // "Unit" above 0.75, "Number" and "Per tray" are known headings, but don't say what their figures are.
  const knownColumns = Object.values(omit(table.headed, ['unit', 'priceUnit', 'number', 'name', 'article'])).flat();
  if (isBnn(table) || knownColumns.includes(index) || mentions(table.headingOf(index), 'harmless')) return true;
  const texts = uniq(table.cells(index).map(String)).filter(isStated);
  // Before a unit, or in the middle of a short list, 1, 2 and 3 may be kilograms.
  const hasRowNumbers =
    countsRows(table, index) && ((index === 0 && !table.columns.unit?.includes(1)) || texts.length > 5);
  return hasRowNumbers || texts.every((text) => harmlessFigure.test(text));
}

/** Lists the meanings that at least half of the column's first cells could have, and that no other column has. */
function listMeanings(table: PriceTable, index: number): Meaning[] {
  if (isHarmless(table, index) || table.report.answerTo(toQuantityCode(table, index))) return [];
  const lines = table.lines.filter((line) => isStated(line.text(index))).slice(0, 50);
  const hasMeasures = lines.some(({ cells }) => cells.map(String).some(measureOf));
  const matches = lines.flatMap((line) =>
    Object.keys(pickBy(matchCell(line, index, hasMeasures), Boolean)),
  ) as Meaning[];
  // A column such as "Packaging" may have only words, and so leave room for another.
  const isFree = (meaning: Meaning) =>
    meaning === 'unit' || !table.columns[meaning] || !/\d/.test(table.cells(meaning).join());
  const isFrequent = (meaning: Meaning) => matches.filter((match) => match === meaning).length * 2 >= lines.length;
  return uniq(matches).filter(isFrequent).filter(isFree);
}

/** A wide list first gets one question about all its unclear columns. */
export function couldMean(table: PriceTable, { index }: UnusedColumn): Meaning[] {
  const { report } = table;
  const code = `MANY_COLUMNS:${hashLayout(table)}`;
  const meanings = listMeanings(table, index);
  if (meanings.length === 0 || !report.mayAsk(code)) return meanings;
  const asked = report.questions.find((question) => question.code === code);
  if (asked) return asked.answer === 'ASK' ? meanings : [];
  const unclearColumns = findUnusedColumns(table).filter((column) => listMeanings(table, column).length > 0);
  if (unclearColumns.length <= mostQuestions) return meanings;
  const text = unclearColumns.map((column) => table.headingOf(column) || columnName(column)).join(', ');
  return report.ask(code, ['ASK', 'IGNORE'], { text }) === 'ASK' ? meanings : [];
}

/** Release 0.6 asked this question about a column. Programs may still send its answer. */
const toQuantityCode = (table: PriceTable, index: number) =>
  `QUANTITY_IN:${wordsOf(table.headingOf(index)).slice(0, 40)}`;

/** Applies a program's answers about quantities. Of the two "units" 5 and "kg", it takes the figure as the content. */
export function settleQuantities(table: PriceTable): void {
  for (const index of findUnusedColumns(table)) {
    const code = toQuantityCode(table, index);
    const answer =
      table.report.answerTo(code) && table.isFilled(index) && table.report.ask(code, ['CASE', 'CONTENT', 'IGNORE']);
    if (answer && answer !== 'IGNORE')
      table.columns = { ...table.columns, [answer === 'CASE' ? 'pack' : 'content']: [index] };
  }
  const { unit = [], content } = table.columns;
  const figureColumn = unit.find((index) => table.hasMostly(index, isFigure));
  const hasMeasures = unit.some((index) => table.hasMostly(index, measureOf));
  if (figureColumn !== undefined && hasMeasures && !content) table.assign(figureColumn, 'content');
}
