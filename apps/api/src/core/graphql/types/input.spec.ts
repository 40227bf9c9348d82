import 'reflect-metadata';
import { Type } from '@sinclair/typebox';
import * as fc from 'fast-check';
import { OpenBulkPurchase, RecordInvoice, RecordOffer, RegisterDemand, SetBasket } from '@jointly/domain';
import { moneySchema, inputRefusals, type AnyCommandDefinition } from '@jointly/kernel';
import { domainData, inputType } from './input';

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const evidence = { uri: 'file:offer.pdf', sha256: 'a'.repeat(64) };
const invoice = (...amounts: object[]) => ({
  idempotencyKey: 'k',
  purchaseId: 'purchase_1',
  supplierId: 'supplier_1',
  number: '007',
  lines: amounts.map((amount) => ({ kind: 'GOODS', description: null, amount })),
  dueAt: null,
  evidence,
});

/** What the command says of an input: field by field, the words for people. */
const wrongIn = ({ input }: Pick<AnyCommandDefinition, 'input'>, written: object) =>
  Object.fromEntries(inputRefusals(input, domainData(input, written)).map(({ field, message }) => [field, message]));

describe('domainData, which converts a mutation’s input,', () => {
  it('normalises decimals, such as "007" to "7" and "1.50" to "1.5"', () => {
    const written = ['007', '1.50', '2.0', '00.5', '0.0', '0', '100', '0.05', '1.0000000'];
    const lines = written.map((quantity) => ({ quantity }));
    const read = ['7', '1.5', '2', '0.5', '0', '0', '100', '0.05', '1.0000000'];
    expect(domainData(SetBasket.input, { lines })).toEqual({ lines: read.map((quantity) => ({ quantity })) });
  });

  it('drops the idempotency key and null fields, and converts amounts and quantities, also in lists', () => {
    expect(domainData(RecordInvoice.input, invoice(birr('1250.50'), birr('3')))).toEqual({
      purchaseId: 'purchase_1',
      supplierId: 'supplier_1',
      number: '007',
      lines: [
        { kind: 'GOODS', amount: { minor: 125_050, currency: 'ETB' } },
        { kind: 'GOODS', amount: { minor: 300, currency: 'ETB' } },
      ],
      evidence,
    });
    const tiers = [{ from: '0100.50', unitPrice: birr('84.50') }];
    expect(domainData(RecordOffer.input, { tiers })).toEqual({ tiers: [{ from: '100.5', unitPrice: birr('84.5') }] });
  });

  it('ignores leading and trailing zeros in a quantity', async () => {
    const decimal = fc.tuple(fc.integer({ min: 0, max: 999_999 }), fc.integer({ min: 0, max: 999 }));
    await fc.assert(
      fc.property(decimal, fc.nat(3), fc.nat(3), ([whole, fraction], zerosBefore, zerosAfter) => {
        const plain = `${whole}.${String(fraction).padStart(3, '0')}`;
        const written = `${'0'.repeat(zerosBefore)}${plain}${'0'.repeat(zerosAfter)}`;
        const dataOf = (value: string) => domainData(RegisterDemand.input, { quantity: { value, unit: 'kg' } });
        expect(dataOf(written)).toEqual(dataOf(plain));
      }),
    );
  });
});

describe('the validation of a command', () => {
  it('accepts valid input', () => {
    expect(wrongIn(RecordInvoice, invoice(birr('1250.50')))).toEqual({});
  });

  it('names every invalid value, also in lists', () => {
    const amounts = [birr('1'), birr('1.234'), birr('-5'), birr('a lot'), { amount: '5', currency: 'XQZ' }];
    const why = expect.stringMatching(/^lines\.\d\.amount must be an amount .*\.$/);
    expect(wrongIn(RecordInvoice, invoice(...amounts))).toEqual({
      'lines.1.amount': why,
      'lines.2.amount': why,
      'lines.3.amount': why,
      'lines.4.amount': why,
    });
  });

  it('names every field that is wrong, by its path', () => {
    const wrong = wrongIn(OpenBulkPurchase, {
      clusterId: 'c/1',
      title: ' ',
      item: { name: 'x'.repeat(201), unit: 'kg', unitDecimals: 7 },
      terms: {
        minimumQuantity: { value: '-1', unit: 'kg' },
        minimumMembers: 0,
        demandClosesAt: '2026-01-01T00:00:00.000Z',
        commitmentsCloseAt: '2026-02-01T00:00:00.000Z',
        confirmationDays: null,
        deliveryTolerance: '0.050',
        shortageRule: 'PRO_RATA',
        surplusRule: 'TO_ASSOCIATION',
        allocation: {
          GOODS: 'EQUAL',
          FREIGHT: 'EQUAL',
          DUTY: 'EQUAL',
          INSURANCE: 'EQUAL',
          FEE: 'EQUAL',
          OTHER: 'EQUAL',
        },
        buyerOfRecord: 'ASSOCIATION_AS_AGENT',
      },
    });
    expect(wrong).toEqual({
      clusterId: 'clusterId must be an id as this API gave it.',
      title: 'title must have 1 to 200 characters and not begin with a space.',
      'item.name': 'item.name must have 1 to 200 characters and not begin with a space.',
      'item.unitDecimals': 'item.unitDecimals must be a whole number from 0 to 6.',
      'terms.minimumQuantity.value': expect.stringMatching(/ must be a decimal that is not negative, /),
      'terms.minimumMembers': 'terms.minimumMembers must be a whole number from 1 to 10000.',
      'terms.confirmationDays': 'terms.confirmationDays must be given.',
    });
  });
});

it('inputType throws if a nested schema has no title, and names the field', () => {
  const { title: _, ...nameless } = moneySchema;
  const input = Type.Object({ prices: Type.Array(nameless) });
  expect(() => inputType('PayInput', input)).toThrow('PayInput.prices has no name');
});
