import { remarks, taken } from './reading.fixture';

type Fields = Record<number, string>;

const juice: Fields = { 0: '70', 1: 'A', 6: 'Saft', 22: '6', 23: '1 FL', 24: '1', 33: '2', 37: '2,00' };

const bnn = (...articles: Fields[]) => [
  'BNN;3;0;Ost;T;Angebot;EUR;20261103',
  ...articles.map((fields) => Array.from({ length: 70 }, (_, at) => ({ ...juice, ...fields })[at] ?? '').join(';')),
  ';;99',
];

describe('A price list in the wholesalers’ BNN format', () => {
  it('gives an article the deposits that separate rows of the file define, and skips those rows', async () => {
    const deposits = [
      { 0: '901', 6: 'Flasche', 37: '0,15' },
      { 0: '902', 6: 'Kiste', 37: '1,50' },
    ];
    const list = bnn({ 26: '901', 27: '902' }, { 0: '71', 26: '999' }, ...deposits);
    expect(await remarks(list)).toEqual(['3 TAKEN DEPOSIT_UNKNOWN', '4 SKIPPED IS_DEPOSIT', '5 SKIPPED IS_DEPOSIT']);
    expect((await taken(list))[0]).toMatchObject({ unit: '1 Flasche', deposit: '0.4' });
    expect((await taken(list, { answers: { CASE_DEPOSIT: 'IGNORE' } }))[0]).toMatchObject({ deposit: '0.15' });
  });

  it.each([
    ['REGULAR', '2'],
    ['PROMOTION', '1.7'],
  ])(
    'that lists an article at a regular and a promotional price gives the price chosen by the answer %s',
    async (answer, price) => {
      const list = bnn({}, { 37: '1,70', 61: 'A', 62: '20261103', 63: '20261116' });
      expect((await remarks(list))[0]).toBe('PROMOTION');
      expect(await taken(list, { answers: { PROMOTION: answer } })).toMatchObject([{ code: '70', tiers: [{ price }] }]);
    },
  );

  it.each([34, 35, 36])(
    'takes the shop price in field %i, less tax, as the price that a member would pay alone',
    async (field) => {
      expect(await taken(bnn({ 34: '0,00', [field]: '3,57' }))).toMatchObject([{ priceAlone: '3' }]);
    },
  );
});
