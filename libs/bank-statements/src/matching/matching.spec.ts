import { makeMemberReference, makePaymentReference } from '@jointly/domain';
import type { BankRow } from '../list';
import type { Known } from './known-data';
import { matchBankRows } from './matching';
import { recurringWords } from './payer';

const row = (text: string, amount: string, over: Partial<BankRow> = {}): BankRow => ({
  day: '2027-01-18',
  amount,
  direction: 'IN',
  text,
  ...over,
});

const known: Known = {
  parties: [
    { id: 'abay', name: 'Abay Edible Oil' },
    { id: 'guna', name: 'Guna Oil Press' },
    { id: 'gera', name: 'Gera Press' },
    { id: 'kolfe', name: 'Kolfe Seed Oil' },
    { id: 'union', name: 'Seed Union' },
    { id: 'erased', name: '' },
  ],
  items: [
    { id: 'bill1', partyId: 'abay', direction: 'IN', open: '90661.23' },
    { id: 'bill2', partyId: 'guna', direction: 'IN', open: '64758.02' },
    { id: 'bill3', partyId: 'kolfe', direction: 'IN', open: '64758.02' },
    { id: 'invoice', partyId: 'union', direction: 'OUT', open: '500.00' },
  ],
  payments: [],
  bills: ['bill1', 'bill2', 'paid'].map((id) => ({
    id,
    partyId: id === 'bill2' ? 'guna' : 'abay',
    paymentReference: makePaymentReference(id),
  })),
};

const matched = (rows: readonly BankRow[], over: Partial<Known> = {}) =>
  matchBankRows(rows, { ...known, ...over }, () => false).map(({ certainty, itemIds, partyId = '-' }) =>
    [certainty, partyId, ...itemIds].join(' '),
  );

describe('A row of a bank statement', () => {
  it('matches the one item whose name and amount fit, and no item is matched twice', () => {
    const paid = row('ABAY EDIBLE OIL PLC', '90661.23');
    expect(matched([paid, paid])).toEqual(['SURE abay bill1', 'UNKNOWN abay']);
  });

  it('is left to a person to match if only its name or only its amount fits an open bill', () => {
    const rows = [row('GUNA OIL PRESS', '40000'), row('ABEBE KEBEDE', '64758.02'), row('CASH DEPOSIT', '5000')];
    expect(matched(rows)).toEqual(['CHOOSE guna bill2', 'CHOOSE - bill2 bill3', 'UNKNOWN -']);
  });

  it('is uncertain if a party with a similar name owes the same amount', () => {
    const parties = [...known.parties, { id: 'mill', name: 'Gera Mill' }];
    const items = [{ id: 'open', partyId: 'mill', direction: 'IN', open: '100' }] as const;
    expect(matched([row('GERA PRESS', '100')], { parties, items })).toEqual(['UNKNOWN gera']);
  });

  it('matches a member by the name of its delegate, since people pay from their own accounts', () => {
    const parties = [...known.parties, { id: 'guna', name: 'Hana Wolde' }, { id: 'abay', name: 'Hana Desta' }];
    expect(matched([row('HANA WOLDE', '64758.02'), row('HANA', '5')], { parties })).toEqual([
      'SURE guna bill2',
      'UNKNOWN -',
    ]);
  });

  it('tells parties apart by a number in their name, but never matches by a number alone', () => {
    const parties = ['Atelier 1', 'Atelier 2'].map((name) => ({ id: name, name }));
    expect(matched([row('ATELIER 2', '5'), row('CHARGE 2', '5')], { parties })).toEqual([
      'UNKNOWN Atelier 2',
      'UNKNOWN -',
    ]);
  });

  it('can be an outgoing payment of a debt', () => {
    expect(matched([row('SEED UNION', '500', { direction: 'OUT' }), row('SEED UNION', '500')])).toEqual([
      'SURE union invoice',
      'UNKNOWN union',
    ]);
  });

  it('is matched to no bill if its payment is already in the books', () => {
    const paid = row('ABAY EDIBLE OIL PLC', '90661.23');
    const matches = matchBankRows([paid, paid], known, (index) => index === 0);
    expect(matches.map(({ certainty }) => certainty)).toEqual(['ENTERED', 'SURE']);
  });

  it('matches the party of the last payment from the same payer', () => {
    const before = { partyId: 'abay', reference: 'CHALA D. 0911' };
    expect(matched([row('CHALA D. 0912', '90661.23')], { payments: [before] })).toEqual(['SURE abay bill1']);
  });

  it('is left to a person if only an earlier text speaks for one of two members who owe its amount', () => {
    const payments = ['Flour', 'Plot 7'].map((reference) => ({ partyId: 'kolfe', reference }));
    expect(matched([row('Flour', '64758.02'), row('Plot 7', '64758.02')], { payments })).toEqual([
      'CHOOSE kolfe bill3 bill2',
      'SURE kolfe bill3',
    ]);
  });

  describe('with a bill’s payment reference', () => {
    const bankText = (id: string): string => `CASH ${makePaymentReference(id).replace(' ', '-')}`;

    it('matches that bill whoever pays and however little, before rows that match only by name', () => {
      const rows = [
        row('ABAY EDIBLE OIL', '90661.23'),
        row(`GUNA ${bankText('bill1')}`, '661.23'),
        row(bankText('bill1'), '90000'),
      ];
      expect(matched(rows)).toEqual(['UNKNOWN abay', 'SURE abay bill1', 'SURE abay bill1']);
    });

    it('is left to a person to match if it pays more than is open, or names two bills', () => {
      expect(
        matched([row(bankText('bill1'), '90661.24'), row(`${bankText('bill1')} ${bankText('bill2')}`, '5')]),
      ).toEqual(['CHOOSE abay bill1', 'CHOOSE - bill1 bill2']);
    });

    it('is left to a person to match if the named bill is no longer open, even if name and amount fit another bill', () => {
      expect(matched([row(`ABAY ${bankText('paid')}`, '90661.23')])).toEqual(['CHOOSE abay bill1']);
    });
  });
});

describe('One transfer for several bills', () => {
  const owing = (...amounts: string[]): Partial<Known> => ({
    items: amounts.map((open, place) => ({ id: `b${place}`, partyId: 'abay', direction: 'IN', open })),
    bills: amounts.map((_, place) => ({
      id: `b${place}`,
      partyId: 'abay',
      paymentReference: makePaymentReference(`b${place}`),
    })),
  });

  it('is a sure match if exactly one combination of the member’s bills has that sum, and uses each bill once', () => {
    const paid = row('ABAY EDIBLE OIL', '0.30');
    expect(matched([paid, paid], owing('0.10', '0.20'))).toEqual(['SURE abay b0 b1', 'UNKNOWN abay']);
    expect(matched([paid], owing('5.00', '0.10', '0.20'))).toEqual(['SURE abay b1 b2']);
  });

  it('is left to a person to match if two combinations of bills have its sum, unless it names its bills', () => {
    const bills = owing('10', '20', '20');
    expect(matched([row('ABAY EDIBLE OIL', '30')], bills)).toEqual(['CHOOSE abay b0 b1 b2']);
    const named = row(`${makePaymentReference('b0')}, ${makePaymentReference('b2')}`, '30');
    expect(matched([named], bills)).toEqual(['SURE abay b0 b2']);
  });
});

it.each([
  ['RENT JANUARY 2027 REF 8812', 'Rent Feb. 27 ref 9001', true],
  ['LOYER JANV 0127', 'LOYER FÉVRIER 0227', true],
  ['MARKET FEE', 'LEDGER FEE', false],
])('recurringWords gives the same words for the bank texts "%s" and "%s": %s', (left, right, isSame) => {
  expect(recurringWords(left) === recurringWords(right)).toBe(isSame);
});

it('The reference of a voided bill matches the bills that replace it, until rows have paid all of them', () => {
  const paymentReference = makePaymentReference('voided');
  const debt: Partial<Known> = {
    bills: [{ id: 'voided', partyId: 'abay', paymentReference, debtBillIds: ['voided', 'again', 'increase'] }],
    items: [
      { id: 'again', partyId: 'abay', direction: 'IN', open: '800.00' },
      { id: 'increase', partyId: 'abay', direction: 'IN', open: '10.00' },
    ],
  };
  const rows = ['900', '300', '510', '1'].map((amount) => row(paymentReference, amount));
  expect(matched(rows, debt)).toEqual([
    'CHOOSE abay again increase',
    'SURE abay again',
    'SURE abay again increase',
    'UNKNOWN abay',
  ]);
});

describe('A row with a member’s reference', () => {
  const reference = makeMemberReference('abay');
  const digits = reference.replace(' ', '');
  const billOf = (id: string, open: string) => ({ id, open, partyId: 'abay', direction: 'IN' as const });
  const members = [{ partyId: 'abay', paymentReference: reference }];
  const items = [
    billOf('bill1', '100.10'),
    billOf('b', '200.20'),
    billOf('c', '10.70'),
    { ...billOf('disputed', '50.00'), isSetAside: true },
    known.items[1]!,
  ];
  const match = (...rows: BankRow[]) => matched(rows, { members, items });

  it.each([
    reference,
    `SVWZ+${digits}EREF+NOTPROVIDED`,
    `/RFB/${reference.replace(' ', '-')}/2027`,
    `REF000000${digits}`,
    `${digits.slice(0, 7)}\n${digits.slice(7)}`,
    `18.01.2027 ${reference} 311,00`,
    `GUNA OIL PRESS ${digits}`,
    `${reference} ${makePaymentReference('bill1')}`,
  ])('pays all undisputed bills: %j', (text) => {
    expect(match(row(text, '311.00'))).toEqual(['SURE abay bill1 b c']);
  });

  it.each([
    ['200.20', 'SURE abay b'],
    ['110.80', 'SURE abay bill1 c'],
    ['50.00', 'SURE abay'],
    ['400.00', 'SURE abay'],
  ])('names only the bills that fit %s', (amount, expected) => {
    expect(match(row(reference, amount))).toEqual([expected]);
  });

  it('leaves a bill to the row with that bill’s reference, and pays no bill twice', () => {
    const rows = [row(reference, '100.10'), row(makePaymentReference('bill1'), '100.10'), row(reference, '110.80')];
    expect(match(...rows)).toEqual(['SURE abay', 'SURE abay bill1', 'SURE abay b c']);
  });

  it('asks if two members share it, or if it names another member’s bill too', () => {
    const sharing = [...members, { partyId: 'guna', paymentReference: reference }];
    expect(matched([row(reference, '311.00')], { items, members: sharing })).toEqual(['CHOOSE - bill1 b bill2']);
    expect(match(row(`${reference} ${makePaymentReference('bill2')}`, '311.00'))).toEqual(['CHOOSE - bill1 b bill2']);
  });

  it('is not sure for money that goes out, in another book, or inside a longer number', () => {
    const texts = [makeMemberReference('abay', 'consortium_1'), `DE893704004400${digits}`];
    const rows = [row(reference, '311.00', { direction: 'OUT' }), ...texts.map((text) => row(text, '311.00'))];
    expect(match(...rows)).toEqual(rows.map(() => 'UNKNOWN -'));
  });

  it('never looks like a date or a bill’s reference', () => {
    for (let index = 0; index < 500; index++) {
      expect(makeMemberReference(`id_${index}`)).toMatch(/^3[2-9]\d\d \d{4}$/);
      expect(makePaymentReference(`id_${index}`)).toMatch(/^[4-9]/);
    }
  });
});
