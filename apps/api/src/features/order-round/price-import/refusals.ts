// Says in the API's refusals why a price list can't be imported.
import { uniqBy } from 'es-toolkit';
import { articleLimits, articleRefusal, roundRefusal as refusal, type Article } from '@jointly/domain';
import type { Refusal } from '@jointly/kernel';
import type { ListedArticle, Reading, Remark } from '@jointly/tables';

export type PriceReading = Reading<ListedArticle>;

export const tooLong = (field: string): Refusal =>
  refusal('PRICE_LIST_TOO_LONG', { most: articleLimits.inList, field });

export const toArticle = ({ tiers, priceAlone, deposit, ...article }: ListedArticle, currency: string): Article => ({
  ...article,
  tiers: tiers.map(({ from, price: amount }) => ({ from, unitPrice: { amount, currency } })),
  ...(priceAlone && { priceAlone: { amount: priceAlone, currency } }),
  ...(deposit && { deposit: { amount: deposit, currency } }),
});

/** All that is wrong, in the order of the list. A question about the whole list is asked once. */
export function refusalsOf({ faults, questions, rows }: PriceReading, currency: string, field: string): Refusal[] {
  if (rows.filter(({ value }) => value).length > articleLimits.inList) return [tooLong(field)];
  const open = questions.filter(({ answer }) => answer === undefined);
  const isOpen = ({ code }: Remark) => open.some((question) => question.code === code);
  const rowOf = ({ code, values }: Remark) =>
    `${values['row'] ?? ''}` || (rows.find(({ remarks }) => remarks[0]?.code === code)?.place ?? '1');
  const all = [
    ...uniqBy(faults, ({ code }) => code).map((fault) => refusalFor(fault, '1', field)),
    ...open.map((question) => refusalFor(question, rowOf(question), field, question.options)),
    ...rows.flatMap(({ place, status, value, remarks: [remark] }) => {
      const refused = value && articleRefusal(toArticle(value, currency), currency, place, field);
      if (refused) return { ...refused, field };
      return status === 'WRONG' && !isOpen(remark!) ? refusalFor(remark!, place, field) : [];
    }),
  ];
  // No row is dropped in silence, even if its question got its answer from another row.
  const waiting = all.length === 0 ? rows.find(({ status }) => status === 'WAITING') : undefined;
  if (waiting?.remarks[0]) return [refusalFor(waiting.remarks[0], waiting.place, field)];
  return all.length > 0 || rows.some(({ value }) => value) ? all : [refusal('NO_PRICE_TABLE', { field })];
}

/** @param options for a question */
function refusalFor(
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
  return refusal('LIST_QUESTION_OPEN', { row, text, question: reason, options: options.join(', ') || '0 … 49' });
}
