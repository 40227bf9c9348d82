// Statements for `bankRows`.
import type { TextSample } from './sample';

const received = ['2025-11-14;Alder Bakery;45.00', '2025-11-17;Birch Dairy;20.50'];

export const bankStatements: readonly TextSample[] = [
  {
    name: 'copied rows without headings',
    lines: ['2025-11-14\tAlder Bakery\t45.00', '2025-11-17\tBirch Dairy\t20.50'],
  },
  {
    name: 'decimal commas',
    lines: ['Date;Text;Amount', '14.11.2025;Alder Bakery;1.045,00', '17.11.2025;Birch Dairy;20,50'],
  },
  {
    name: 'money in and out, with a running balance',
    lines: [
      'Date;Text;Credit;Debit;Balance',
      '2025-11-14;Alder Bakery;45.00;;145.00',
      '2025-11-17;Hill Farm;;20.00;125.00',
    ],
    // It took the money paid out for money received.
    misreadBy: ['0.1.0'],
  },
  { name: 'a row of totals that covers more than the rows', lines: ['Date;Text;Amount', ...received, 'Total;;165.50'] },
  { name: 'a percent sign in the heading of the amount', lines: ['Date;Text;Amount (VAT % included)', ...received] },
  {
    name: 'MT940 with a closing balance that does not follow',
    lines: [
      ':20:NOV',
      ':25:1111',
      ':60F:C251101EUR100,00',
      ':61:251114C45,00NTRFNONREF',
      ':86:Alder Bakery',
      ':62F:C251130EUR150,00',
      '-',
    ],
    // It found no rows.
    misreadBy: ['0.1.0'],
  },
];
