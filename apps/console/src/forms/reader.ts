import type { FieldReader } from '@jointly/console-contract';
import type { Formatter, Money } from '../texts/formatter';

interface Row {
  readonly amount?: Partial<Money>;
  readonly lines?: readonly unknown[];
}

/** People write zero for what costs nothing. */
const isFree = ({ amount }: Row): boolean => Number(amount?.amount) === 0;

/** For some GraphQL input types, a test that says whether a row is left out although something was filled in. */
const blankTestsByType: Readonly<Record<string, (row: Row) => boolean>> = {
  OfferChargeInput: isFree,
  // A line's rate of tax is filled in before its amount.
  InvoiceLineInput: (row) => row.amount?.amount === undefined || isFree(row),
  // A member's row without any quantity is skipped. If it were sent without lines, it would empty the member's basket.
  ListedBasketInput: ({ lines }) => lines?.length === 0,
  HandOutInput: ({ lines }) => lines?.length === 0,
};

/** Turns what people typed into values for the API, or says why it is unclear. */
export const readerFor = (format: Formatter): FieldReader => ({
  decimal: (text, expected, inputType) => format.read(text, { ...expected, isPrice: inputType === 'UnitPriceInput' }),
  moment: (day, edge) => format.moment(day, edge),
  isBlank: (row, type) => blankTestsByType[type]?.(row as Row) ?? false,
});
