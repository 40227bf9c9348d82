// Turns what the reader of a price list found into the API's refusals. The reader reports faults of the whole list,
// questions that a person has to answer, and remarks on single rows. A row's `place` is its number in the file, and
// its `value` is the article that was read from it. `field` is the input field that a refusal points to.
import { uniqBy } from 'es-toolkit';
import { articleLimits, articleRefusal, roundRefusal as refusal, type Article } from '@jointly/domain';
import { orThrow, type Refusal } from '@jointly/kernel';
import type { ListedArticle, Reading, Remark } from '@jointly/tables';

export type PriceReading = Reading<ListedArticle>;

/** The row that a refusal names if its problem has no row of its own. */
const firstRow = '1';

export const tooLong = (field: string): Refusal =>
  refusal('PRICE_LIST_TOO_LONG', { most: articleLimits.inList, field });

/** Turns an article as it was read into an article of the domain, by adding the currency to each price. */
export const toArticle = ({ tiers, priceAlone, deposit, ...article }: ListedArticle, currency: string): Article => ({
  ...article,
  tiers: tiers.map(({ from, price: amount }) => ({ from, unitPrice: { amount, currency } })),
  ...(priceAlone && { priceAlone: { amount: priceAlone, currency } }),
  ...(deposit && { deposit: { amount: deposit, currency } }),
});

type Row = PriceReading['rows'][number];

/** The number of the first row that a question is about. */
function findRowOfQuestion({ code, values }: Remark, rows: readonly Row[]): string {
  const namedRow = `${values['row'] ?? ''}`;
  if (namedRow) return namedRow;
  return rows.find(({ remarks }) => remarks[0]?.code === code)?.place ?? firstRow;
}

/**
 * Lists all refusals of a list: its faults, then its unanswered questions, and then its wrong rows. A row is not named
 * if an unanswered question already covers its problem.
 */
export function listImportRefusals(
  { faults, questions, rows }: PriceReading,
  currency: string,
  field: string,
): Refusal[] {
  const articleCount = rows.filter(({ value }) => value).length;
  if (articleCount > articleLimits.inList) return [tooLong(field)];

  const openQuestions = questions.filter(({ answer }) => answer === undefined);
  const findRowRefusal = ({ place, status, value, remarks }: Row): Refusal | undefined => {
    const refusalOfArticle = value && articleRefusal(toArticle(value, currency), currency, place, field);
    if (refusalOfArticle) return { ...refusalOfArticle, field };
    if (status !== 'WRONG') return undefined;
    const remark = orThrow(remarks[0], 'the remark on a wrong row');
    const isAskedAlready = openQuestions.some(({ code }) => code === remark.code);
    return isAskedAlready ? undefined : toRefusal(remark, place, field);
  };
  const refusals = [
    ...uniqBy(faults, ({ code }) => code).map((fault) => toRefusal(fault, firstRow, field)),
    ...openQuestions.map((question) => toRefusal(question, findRowOfQuestion(question, rows), field, question.options)),
    ...rows.flatMap((row) => findRowRefusal(row) ?? []),
  ];
  if (refusals.length > 0) return refusals;

  // A row can still be waiting for an answer although no question is open. It is refused, so that it is not dropped in
  // silence.
  const waitingRow = rows.find(({ status }) => status === 'WAITING');
  if (waitingRow?.remarks[0]) return [toRefusal(waitingRow.remarks[0], waitingRow.place, field)];
  return articleCount > 0 ? [] : [refusal('NO_PRICE_TABLE', { field })];
}

/**
 * Turns one of the reader's faults, questions or remarks into a refusal.
 * @param place the row to name, unless the remark names a row itself
 * @param options the possible answers, if the remark is a question. The list is empty if it asks for a figure.
 */
function toRefusal(
  { code: reason, values }: Remark,
  place: string,
  field: string,
  options?: readonly string[],
): Refusal {
  const { heading: column = '', text = '', code = '' } = values as Readonly<Record<string, string>>;
  const row = values['place'] ?? place;
  const refusals: Readonly<Record<string, () => Refusal>> = {
    NO_COLUMN: () => refusal('NO_PRICE_TABLE', { field }),
    SIDE_BY_SIDE: () => refusal('TABLES_SIDE_BY_SIDE', { row, field }),
    SEVERAL_PRICES: () => refusal('SEVERAL_PRICE_COLUMNS', { row, field }),
    'COLUMN:price': () => refusal('SEVERAL_PRICE_COLUMNS', { row, field }),
    PRICES_IN_OTHER_CURRENCY: () => refusal('PRICE_HEADING_UNFIT', { row, text, field }),
    WITH_TAX: () => refusal('PRICES_WITH_TAX', { text, field }),
    DECIMAL_MARK: () => refusal('DECIMAL_MARK_UNCLEAR', { row, text }),
    PRICE_PER: () => refusal('PRICE_PER_UNCLEAR', { row, text: `${values['count']} x ${values['unit']}` }),
    TAX_RATE: () => refusal('TAX_RATE_MISSING', { row }),
    NOT_FILLED: () => refusal('CELL_EMPTY', { row, column, field }),
    CODE_TOO_LONG: () => refusal('CELL_TOO_LONG', { row, column, field }),
    CODE_REPEATED: () => refusal('ARTICLE_REPEATED', { code, row, field }),
    CASE_NOT_WHOLE_STEPS: () => refusal('ARTICLE_SIZES_WRONG', { code, row, field }),
    TIERS_DO_NOT_FALL: () => refusal('ARTICLE_TIERS_WRONG', { code, row, field }),
  };
  if (refusals[reason]) return refusals[reason]();
  if (!options) return refusal('CELL_UNREADABLE', { row, column, text, field });
  const allowedFigures = reason.startsWith('CASE_SIZE') ? '1, 2, 3 …' : '0 … 49';
  const possibleAnswers = options.join(', ') || allowedFigures;
  return refusal('LIST_QUESTION_OPEN', { row, text, question: reason, options: possibleAnswers });
}
