// Tells a percentage from a fraction, for rates of tax and for discounts. "6 %", "6" and 0.06 mean the same, since a
// workbook stores 6 % as 0.06.
import { textIn } from '../cell';
import type { ListLine, ListTable } from './table';

/** Nobody writes a smaller percentage without its sign, so 0.07 beside 19 is still 7 %. */
const smallestBarePercentage = 0.25;

const bareWholePercentage = /^[-−–]?[1-9]\d?(?:[.,]\d+)?$/;

/** Matches figures as rates are written, such as 7, 5.5 and 20.00. An amount usually has other cents, as 1.68 has. */
export const looksLikePercentage = (text: string): boolean =>
  /^(?:0|[1-9]\d?)(?:[.,]0+)?$|^[1-9]\d?[.,](?:\d|50)$/.test(text);

const answersByTable = new WeakMap<object, Record<string, boolean>>();

/** Whether a column has percentages without their sign. Each column is read only once. */
function hasBarePercentages<Meaning extends string>(table: ListTable<Meaning>, meaning: Meaning): boolean {
  const answers = answersByTable.get(table) ?? {};
  answersByTable.set(table, answers);
  return (answers[meaning] ??= table.cells(meaning).some((cell) => bareWholePercentage.test(textIn(cell))));
}

/**
 * Whether a cell's figure has to be divided by 100. A bare 0.5 beside 2 and 1.5 may mean half a percent or half of the
 * price, so its row is refused.
 */
export function isPercentage<Meaning extends string>(line: ListLine<Meaning>, meaning: Meaning, figure: number) {
  if (figure >= 1 || line.text(meaning).includes('%')) return true;
  if (figure >= smallestBarePercentage && hasBarePercentages(line.table, meaning))
    throw line.refuse('UNCLEAR_PERCENTAGE', meaning);
  return false;
}
