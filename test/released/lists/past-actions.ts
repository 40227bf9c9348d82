// Lists for `importPastActions`. Each has titles of its own, so that none repeats an action of another list.
import type { TextSample } from './sample';

const purchase = (title: string, cells: string) => `2025-11-14;Purchase;${title};${cells}`;

export const pastActionLists: readonly TextSample[] = [
  {
    name: 'a column for each member',
    lines: ['Date;Kind;Title;Amount;Freight;Alder Bakery;Birch Dairy', purchase('Flour', '400.00;30.00;300 kg;200 kg')],
  },
  {
    name: 'an amount that is less than price times quantity',
    lines: ['Date;Kind;Title;Member;Quantity;Price;Amount', purchase('Yeast', 'Alder Bakery;3;10.00;28.00')],
  },
  {
    name: 'a total that is more than price times quantity',
    lines: ['Date;Kind;Title;Member;Quantity;Price;Total', purchase('Malt', 'Alder Bakery;3;10.00;33.00')],
  },
  {
    name: 'an amount for all members that is not price times quantity',
    lines: ['Date;Kind;Title;Price;Amount;Alder Bakery;Birch Dairy', purchase('Honey', '10.00;48.00;3 kg;2 kg')],
  },
  {
    name: 'an amount that is not price times quantity, with tax',
    lines: ['Date;Kind;Title;Member;Quantity;Price;Amount;VAT %', purchase('Jars', 'Birch Dairy;3;10.00;27.00;19')],
    answers: { TAX_IN_AMOUNTS: 'NO' },
  },
  {
    name: 'a running total beside the amounts',
    lines: [
      'Date;Kind;Title;Member;Amount;Total',
      purchase('Salt', 'Alder Bakery;31.00;31.00'),
      purchase('Salt', 'Birch Dairy;21.00;52.00'),
    ],
  },
  {
    name: 'a row of totals that is out of date',
    lines: [
      'Date;Kind;Title;Member;Amount',
      purchase('Sugar', 'Alder Bakery;34.00'),
      purchase('Sugar', 'Birch Dairy;22.00'),
      'Total;;;;34.00',
    ],
  },
  {
    name: 'a logbook whose meter differs from the hours',
    lines: ['Date;Kind;Title;Member;Hours;Price;Start;End', '2025-11-14;Machine;Mill;Alder Bakery;3;12.00;100;104'],
    answers: { 'UNUSED_FIGURES:G': 'IGNORE', 'UNUSED_FIGURES:H': 'IGNORE' },
  },
  {
    name: 'a row for all that was paid by transfer',
    lines: ['Date;Kind;Title;Category;Amount;Paid by;For whom', purchase('Van', 'Transfer;90.00;Birch Dairy;All')],
    answers: { EVERYONE: 'MEMBERS' },
  },
  {
    name: 'half a percent of tax',
    lines: ['Date;Kind;Title;Member;Amount;VAT %', purchase('Paper', 'Birch Dairy;200.00;0.5 %')],
    answers: { TAX_IN_AMOUNTS: 'NO' },
    // It read 50 %.
    misreadBy: ['0.6.0'],
  },
];
