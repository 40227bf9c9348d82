import { readOpenRows, type Known } from './opening-rows';

const parties = [
  { kind: 'MEMBER', id: 'almaz', name: 'Almaz Oil', memberNumber: 'M-1' },
  { kind: 'MEMBER', id: 'hawi', name: 'Hawi Café' },
  { kind: 'MEMBER', id: 'twin1', name: 'Abebe', memberNumber: 'M-7' },
  { kind: 'MEMBER', id: 'twin2', name: 'Abebe', memberNumber: 'M-8' },
  { kind: 'SUPPLIER', id: 'total', name: 'Total Energy' },
] as const;

function read(list: string, more: Partial<Known> = {}) {
  const cells = list.split('\n').map((line) => line.split(';'));
  const { rows, wrong } = readOpenRows(cells, { parties, currency: 'ETB', language: 'en', ...more });
  const items = rows.map(({ party, kind, amount, due, document }) =>
    [party.id, kind, amount, due, document].filter(Boolean).join(' '),
  );
  return [...items, ...wrong.map(({ cell, why }) => `${cell} ${why}`)];
}

describe('An imported list of opening debts', () => {
  it('reads a member’s amount as receivable and a supplier’s as payable, and a minus as the opposite', () => {
    expect(
      read(
        'Debtors 2025\nName;Amount;Due date;Invoice\nalmaz  oil;1,250.50;31/12/2025;A-1\nHAWI CAFE;-20;;\nTotal Energy;900;;\nTotal;2130.50;;',
      ),
    ).toEqual(['almaz RECEIVABLE 1250.50 2025-12-31 A-1', 'hawi PAYABLE 20.00', 'total PAYABLE 900.00']);
  });

  it.each([
    [
      'a balance beside the amount billed',
      'Name;Amount;Paid;Balance\nAlmaz Oil;500;100;400',
      'almaz RECEIVABLE 400.00',
    ],
    ['the amount billed and the amount paid', 'Name;Amount;Paid\nTotal Energy;500;100', 'total PAYABLE 400.00'],
    ['debit and credit', 'Nom;Débit;Crédit\nTotal Energy;400,00;', 'total RECEIVABLE 400.00'],
    [
      'a balance without a sign beside a credit',
      'Name;Debit;Credit;Balance\nTotal Energy;;400;400',
      'total PAYABLE 400.00',
    ],
    ['a refusal where an amount contradicts the debit', 'Name;Amount;Debit\nAlmaz Oil;500;400', 'B2 TWO_AMOUNTS'],
    ['CR after an amount', 'Name;Balance\nAlmaz Oil;400.00 CR', 'almaz PAYABLE 400.00'],
    [
      'the invoice’s date beside its number',
      'Member no;Member;Invoice date;Invoice;Amount\n7;Almaz Oil;2025-01-31;A-1;400',
      'almaz RECEIVABLE 400.00 A-1',
    ],
  ])('is read with %s', (_what, list, item) => {
    expect(read(list)).toEqual([item]);
  });

  it('reports each unusable cell, and skips only rows with a zero amount or a dash for a name', () => {
    const rows = [
      'Nobody;5;',
      'Abebe;5;',
      'M-8;5;',
      'Almaz Oil;USD 5;',
      'Almaz Oil;many;',
      'Almaz Oil;5;soon',
      '-;5;',
      'Gone;0;',
      ';5;',
    ];
    expect(read(['Name;Amount;Due', ...rows].join('\n'))).toEqual([
      'twin2 RECEIVABLE 5.00',
      ...['A2 UNKNOWN_NAME', 'A3 SAME_NAME', 'B5 NO_AMOUNT', 'B6 NO_AMOUNT', 'C7 NO_DAY', 'A10 UNKNOWN_NAME'],
    ]);
  });

  it('names the rows whose amount is empty', () => {
    const cells = [
      ['Name', 'Amount'],
      ['Almaz Oil', ''],
      ['Hawi Café', 0],
    ];
    expect(readOpenRows(cells, { parties, currency: 'ETB', language: 'en' }).withoutAmount).toEqual([2]);
  });

  it('asks if a date can be read in two ways, and follows the answer', () => {
    const list = 'Name;Amount;Due\nAlmaz Oil;5;02/03/2025';
    expect([read(list), read(list, { dayOrder: 'MONTH_FIRST' })]).toEqual([
      ['C2 DAY_ORDER'],
      ['almaz RECEIVABLE 5.00 2025-02-03'],
    ]);
  });
});
