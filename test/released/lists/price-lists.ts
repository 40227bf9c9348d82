// Price lists for `importPriceListFile`. The program also sends a tax rate of 0 for rows that have none.
import type { TextSample } from './sample';

const takeOff = { DISCOUNT: 'TAKE_OFF' };

const readAmountsAsRates = ['0.3.0', '0.4.0', '0.5.0', '0.6.0'] as const;

export const priceLists: readonly TextSample[] = [
  {
    name: 'codes, cases and a lower price from 12',
    lines: [
      'Code;Name;Unit;Case size;Price;VAT;Price from 12',
      'R1;Rye;kg;6;1.80;7 %;1.60',
      'T1;Twine;piece;4;3.20;19 %;',
    ],
  },
  { name: 'a size in a name without a unit', lines: ['Name;Price;VAT', 'Rye;2.00;7', 'Vinegar (2 l);3.00;7'] },
  {
    name: 'an unused column of yes and no',
    lines: ['Name;Price;VAT;Local', 'Rye;2;7;no', 'Figs;3;7;no', 'Jam;4;7;yes'],
  },
  { name: 'decimal commas and French headings', lines: ['Code;Désignation;Unité;Prix HT;TVA', 'M1;Miel;kg;12,40;5,5'] },
  {
    name: 'a percent sign in the heading of the price',
    lines: ['Name,Unit,Price (VAT % included),VAT', 'Rye,kg,4.28,7', 'Twine,piece,5.95,19'],
    // It left the tax in the prices.
    misreadBy: ['0.3.0'],
  },
  {
    name: 'a percent sign in the heading of the only price',
    lines: ['Name;Unit;Price (€, % off applied);VAT', 'Rye;kg;1.75;7', 'Twine;piece;3.10;19'],
  },
  {
    name: 'a percent sign in the heading of the shop price',
    lines: ['Name;Unit;Price;VAT;Shop price (VAT % included)', 'Rye;kg;2.00;7;3.21', 'Twine;piece;3.00;19;4.76'],
    // The first left the tax in the shop prices, and the second lost them.
    misreadBy: ['0.3.0', '0.7.0'],
  },
  { name: 'rates below "VAT (€)"', lines: ['Name,Unit,Price,VAT (€)', 'Rye,kg,1.80,7', 'Twine,piece,3.20,19'] },
  {
    name: 'rates below "Montant TVA", beside a high price',
    lines: ['Name;Unit;Price;Montant TVA', 'Rye;kg;1.80;5.5', 'Twine;piece;3.20;20', 'Scale;piece;100.00;20'],
  },
  {
    name: 'amounts below "VAT (€)"',
    lines: ['Name;Unit;Price;VAT (€)', 'Rye;kg;2.00;0.14', 'Salt;kg;1.00;0.07'],
    misreadBy: readAmountsAsRates,
  },
  {
    name: 'whole amounts below "VAT (€)"',
    lines: ['Name;Unit;Price;VAT (€)', 'Scale;piece;50.00;10', 'Sieve;piece;20.00;4'],
    misreadBy: readAmountsAsRates,
  },
  {
    name: 'percentages below "Discount value"',
    lines: ['Name,Unit,Price,VAT,Discount value', 'Rye,kg,1.80,7,5', 'Scale,piece,40.00,19,10'],
    answers: takeOff,
  },
  {
    name: 'percentages below "Discount (€)"',
    lines: ['Name;Unit;Price;VAT;Discount (€)', 'Rye;kg;1.80;7;5', 'Twine;piece;3.20;19;10'],
    answers: takeOff,
  },
  {
    name: 'percentages below "Deposit %"',
    lines: ['Name;Unit;Price;Deposit %', 'Cider;piece;4.00;30'],
    // They read a deposit of 30.00.
    misreadBy: ['0.4.0', '0.5.0', '0.6.0'],
  },
  {
    name: 'a price with tax that does not fit its row',
    lines: ['Name;Unit;Price;Price incl. VAT', 'Rye;kg;2.00;2.00', 'Salt;kg;1.00;9.00'],
  },
];
