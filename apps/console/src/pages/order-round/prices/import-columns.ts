// Shows the rows of an imported price list as the articles that they become.
import { Decimal } from 'decimal.js';
import { orThrow } from '@jointly/kernel';
import { measureOf, type ListedArticle } from '@jointly/tables';
import type { TableColumns } from '../../../components';
import type { TakenRow } from '../../../parts/lists/load-list';
import { padToCurrencyDigits } from '../../../parts/money/amounts';
import { findOwnCode } from '../../../texts/article-code';
import { joinWithDots } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';
import { describeLimit } from '../words';

type Row = TakenRow<ListedArticle>;

/** Whether an article is sold loose. Its case is then just one step, such as 0.1 kg. */
const isLoose = ({ caseSize, step }: ListedArticle): boolean => caseSize === step && Number(step) < 1;

const listPriceOf = ({ tiers }: ListedArticle): string => orThrow(tiers[0], 'the first tier of an article').price;

/** Returns the article's first alias that has only digits. */
const findArticleNumber = ({ aliases }: ListedArticle) => aliases?.find((alias) => /^\d+$/.test(alias));

/** The columns that show each article as it will be stored. */
export function articleColumns(visit: MemberVisit, currency: string) {
  const { t, format } = visit;
  const money = (amount: string) => format.exact(padToCurrencyDigits({ amount, currency }));
  const multiplyPrice = (amount: string, quantity: string) =>
    money(new Decimal(amount).times(quantity).toDecimalPlaces(4).toFixed());

  const priceNote = ({ tiers, deposit }: ListedArticle) =>
    joinWithDots(
      ...tiers.slice(1).map(({ from, price }) => t('round.tier', { from: format.number(from), price: money(price) })),
      deposit && t('round.import.deposit', { amount: money(deposit) }),
    );
  return {
    name: {
      label: t('round.article'),
      value: ({ value }) => value.name,
      note: ({ value }) =>
        joinWithDots(findArticleNumber(value) ?? findOwnCode(value), value.section, describeLimit(visit, value)),
    },
    unit: {
      label: t('round.import.oneUnit'),
      value: ({ value }) => value.unit,
      note: ({ value: { step, weight, unit } }) =>
        joinWithDots(
          step !== '1' && t('round.import.step', { step: format.number(step) }),
          weight && !measureOf(unit) && t('round.import.weighs', { weight: format.number(weight) }),
        ),
      place: 'brief',
    },
    price: {
      label: t('round.import.unitPrice'),
      value: ({ value }) => money(listPriceOf(value)),
      note: ({ value }) => priceNote(value),
      place: 'key',
    },
    case: {
      label: t('round.case'),
      value: ({ value }) =>
        isLoose(value) ? t('round.import.noCase') : `${format.number(value.caseSize)} × ${value.unit}`,
      place: 'brief',
    },
    casePrice: {
      label: t('round.import.casePrice'),
      value: ({ value }) => (isLoose(value) ? undefined : multiplyPrice(listPriceOf(value), value.caseSize)),
      place: 'brief',
    },
    tax: { label: t('round.sum.tax'), value: ({ value }) => format.percent(value.taxRate), place: 'brief' },
    alone: {
      label: t('round.import.shopPrice'),
      value: ({ value }) => value.priceAlone && money(value.priceAlone),
      place: 'brief',
    },
  } satisfies TableColumns<Row>;
}

/** The same in few words, as in "Jam · 2.00 per jar · Case 6 × jar (12.00) · Tax 7%". */
export function briefArticleColumns(visit: MemberVisit, currency: string): TableColumns<Row> {
  const { name, unit, price, case: pack, casePrice, tax, alone } = articleColumns(visit, currency);
  const hasCase = ({ value }: Row) => value.caseSize !== value.step;
  return {
    name,
    price: {
      ...price,
      value: (row) => visit.t('round.import.pricePer', { price: price.value(row), unit: row.value.unit }),
      note: (row) => joinWithDots(unit.note(row), price.note(row)),
      isSelfExplanatory: true,
    },
    case: { ...pack, value: (row) => (hasCase(row) ? pack.value(row) : undefined), note: casePrice.value },
    tax,
    alone,
  };
}
