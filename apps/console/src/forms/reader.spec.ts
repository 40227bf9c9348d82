import { formatterFor } from '../texts/formatter.fixture';
import { readerFor } from './reader';

const reader = readerFor(formatterFor('en', 'UTC', '2026-03-01T08:00:00Z'));

it('A price may have more decimals than its currency, and an amount may not', () => {
  expect(reader.decimal('57.8858', { currency: 'ETB' }, 'UnitPriceInput')).toBe('57.8858');
  expect(reader.decimal('57.8858', { currency: 'ETB' }, 'MoneyInput')).toMatchObject({ code: 'FIGURE_TOO_FINE' });
});

it.each([
  ['OfferChargeInput', { amount: { amount: '0' } }, true],
  ['InvoiceLineInput', { amount: { amount: '0.00' } }, true],
  ['InvoiceLineInput', { amount: { amount: '5' } }, false],
  ['PaymentInput', { amount: { amount: '0' } }, false],
  ['ListedBasketInput', { lines: [] }, true],
  ['ListedBasketInput', { lines: [{}] }, false],
])('A form row of the type %s with the values %j counts as blank: %s', (type, row, isBlank) => {
  expect(reader.isBlank(row, type)).toBe(isBlank);
});
