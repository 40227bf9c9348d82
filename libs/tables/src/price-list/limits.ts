// Reads how much of an article a supplier has for one round. It stands below "Limit", or below "Available" or "Stock".
import { wordsOf } from '../headings';
import { namesMeasure } from '../units';
import { decimal, estimateFigure, isBlank, type Figures } from './figures';
import { askAgainstHeading } from './guesses';
import type { ListedArticle, PriceLine, PriceTable } from './meanings';
import { measureOf, parseMeasuredAmount } from './packs';
import { describeExample, type Sale } from './sale-cost';
import { means } from './words';

/** Captures the figure and the words of "10", "max. 1 200" and "10 trays". It does not match "10+" or "week 12". */
const quantityPattern = /^(?:m[aá]x\.? ?|only )?(\d(?:[\d.,'’\s]{0,14}\d)?)\s?(\p{L}[\p{L} .]*)?$/iu;

export const isQuantity = (text: string): boolean => quantityPattern.test(text);

/** The figures below "Status" are keys, and no quantities, unless the person says otherwise. */
export function hasStatuses(table: PriceTable, column: number): boolean {
  const { report } = table;
  const heading = table.headingOf(column);
  if (!/status/i.test(heading)) return false;
  return !report.mayAsk('STATUS_KEYS') || report.ask('STATUS_KEYS', ['YES', 'NO'], { heading }, 'YES') === 'YES';
}

/** Whether a column has quantities. If its only figures are 0 and 1, they may mean no and yes. */
const hasStocks = (table: PriceTable, column: number): boolean =>
  !hasStatuses(table, column) &&
  table.cells(column).some((cell) => isQuantity(`${cell}`.trim()) && !/^[01](?:[.,]00?)?$/.test(`${cell}`.trim()));

const withoutBrackets = (heading: string): string => heading.replace(/\(.*/, '');

/** A bare "Max" or "Limit" may also be the most that one member can order. */
const mayBeForEachMember = (heading: string): boolean => means(withoutBrackets(heading), 'maximum');

/** "Limit (cases)" names limits, but "Max. temperature" does not. */
export const namesLimit = (heading: string): boolean =>
  mayBeForEachMember(heading) || means(withoutBrackets(heading), 'stock');

const saysNoLimit = (text: string): boolean =>
  isBlank(text) ||
  text === '∞' ||
  means(text, 'yes') ||
  (means(text, 'no') && text !== '0') ||
  means(text, 'unlimited');

/** A program's import gets limits only if it asks for them. */
export const readsLimits = (table: PriceTable, isPreview = false): boolean =>
  isPreview || Boolean(table.columns.limit ?? table.report.given('LIMIT_FOR'));

/** Returns the function that reads a row's limit, in the article's unit. A cell that is unclear gets a warning. */
export function limitReader(table: PriceTable, figures: Figures, isPreview = false) {
  const [limitColumn] = table.columns.limit ?? [];
  const stockColumn = table.columns.available?.find(
    (column) => readsLimits(table, isPreview) && !hasStatuses(table, column),
  );
  const mayBeFlags = stockColumn !== undefined && !hasStocks(table, stockColumn);

  function isForAllMembers(line: PriceLine): boolean {
    const proposedAnswer = isPreview && mayBeForEachMember(table.headingFor('limit')) ? undefined : 'ALL';
    return line.ask('LIMIT_FOR', ['ALL', 'EACH'], 'limit', proposedAnswer) === 'ALL';
  }

  function listLimitingColumns(line: PriceLine): number[] {
    const hasLimit = limitColumn !== undefined && !saysNoLimit(line.text(limitColumn));
    const columns = hasLimit && isForAllMembers(line) ? [limitColumn] : [];
    if (stockColumn === undefined || !isQuantity(line.text(stockColumn))) return columns;
    const proposedAnswer = isPreview && namesLimit(table.headingOf(stockColumn)) ? undefined : 'YES';
    const isFlag = mayBeFlags && line.ask('ONE_AVAILABLE', ['YES', 'LIMIT'], stockColumn, proposedAnswer) === 'YES';
    return isFlag ? columns : [...columns, stockColumn];
  }

  return (line: PriceLine, article: ListedArticle, sale: Sale): string | undefined => {
    const limits = listLimitingColumns(line).flatMap((column) => {
      const limit = readQuantity({ line, column, article, sale }, figures, isPreview);
      if (limit === undefined) line.doubt('LIMIT_UNCLEAR', column);
      else if (limit < Number(article.caseSize)) line.doubt('LIMIT_BELOW_CASE', column);
      return limit ?? [];
    });
    return limits.length > 0 ? decimal(Math.min(...limits)) : undefined;
  };
}

interface LimitCell {
  readonly line: PriceLine;
  readonly column: number;
  readonly article: ListedArticle;
  readonly sale: Sale;
}

function readQuantity(limitCell: LimitCell, figures: Figures, isPreview: boolean): number | undefined {
  const { line, column, article } = limitCell;
  if (means(line.text(column), 'soldOut')) return 0;
  const [, figure, words] = quantityPattern.exec(line.text(column)) ?? [];
  if (figure === undefined) return undefined;
  const cell = line.cell(column);
  const count = typeof cell === 'number' ? cell : figures.inTextIfClear(figure);
  const size = words ? findSize(words, limitCell) : findSizeOfBareFigure(limitCell, isPreview);
  // A figure such as "12.03" beside counted goods may be a day.
  const isPartOfPiece = size === 1 && article.unitDecimals === 0 && !Number.isInteger(count);
  return size && count * size < 1e12 && !isPartOfPiece ? Number(decimal(count * size)) : undefined;
}

/** Finds how many of the article's units a word such as "trays", "cases" or "kg" stands for. */
function findSize(words: string, { article: { unit, caseSize }, sale }: LimitCell): number | undefined {
  const measure = measureOf(words);
  if (measure) {
    const content = parseMeasuredAmount(unit, estimateFigure);
    return content?.unit === measure.unit ? measure.size / content.size : undefined;
  }
  const forms = [words, words.replace(/[sxn]$/i, ''), words.replace(/es$/i, '')].map(wordsOf).filter(Boolean);
  if (forms.some((form) => namesMeasure(form, { unit }) || wordsOf(unit).split(' ').includes(form))) return 1;
  if (forms.some((form) => means(form, 'piece'))) return measureOf(unit) ? sale.piece?.size : 1;
  const hasCases = !measureOf(unit) || Number(caseSize) > 1;
  return hasCases && forms.some((form) => means(form, 'case')) ? Number(caseSize) : undefined;
}

/** A bare figure counts what its heading names, as in "Stock (cases)". Otherwise the person is asked about cases. */
function findSizeOfBareFigure(limitCell: LimitCell, isPreview: boolean): number | undefined {
  const { line, column, article, sale } = limitCell;
  const headingWords = wordsOf(line.table.headingOf(column)).split(' ');
  const namedSize = headingWords.map((word) => findSize(word, limitCell)).find(Boolean);
  const caseSize = Number(article.caseSize);
  const example = describeExample(line, { ...sale, caseSize });
  if (namedSize) {
    const otherAnswer = askAgainstHeading(line, 'LIMIT_IN', ['UNIT', 'CASE'], column, example);
    if (!otherAnswer) return namedSize;
    return otherAnswer === 'CASE' ? caseSize : 1;
  }
  if (caseSize <= 1 && !sale.piece) return 1;
  const likelyAnswer = sale.isOfCase || sale.piece ? 'CASE' : 'UNIT';
  const answer = line.ask('LIMIT_IN', ['UNIT', 'CASE'], column, isPreview ? undefined : likelyAnswer, example);
  return answer === 'CASE' ? caseSize : 1;
}
