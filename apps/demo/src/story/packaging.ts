// The packaging that the oil pressers order from a price list. Prices are in birr.
import { orThrow } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';

export const packagingSupplier = 'Akaki Packaging';

export const packagingList = `Code;Name;Unit;Step;Price;VAT;Shop price
Containers;;;;;;
J3;Jerrycans, 3 litres, 100 pieces;pack;1;3900;0%;4550
J5;Jerrycans, 5 litres, 100 pieces;pack;1;5600;0%;6500
B1;Bottles, 1 litre, 200 pieces;pack;1;2750;0%;3300
Closing and labelling;;;;;;
C1;Caps with seal, 1000 pieces;box;1;1450;0%;1700
L1;Labels, 1000 pieces;roll;1;980;0%;1250
Pressing;;;;;;
F1;Filter cloth;kg;0.5;3200;0%;3650`;

const articles = ['J3', 'J5', 'B1', 'C1', 'L1', 'F1'];

export const packagingTerms = { freight: '2400.00', minimumOrder: '50000.00', ceiling: '3500000.00' };

/** The day on which each round opens, and how many members order in it. The last one is billed, but not paid yet. */
export const packagingRounds = [
  { opensOn: '2025-07-01', orders: 9 },
  { opensOn: '2025-08-01', orders: 11 },
  { opensOn: '2025-10-01', orders: 12 },
  { opensOn: '2025-11-03', orders: 14 },
  { opensOn: '2025-12-01', orders: 13 },
  { opensOn: '2026-02-02', orders: 16 },
  { opensOn: '2026-03-02', orders: 18 },
  { opensOn: '2026-04-01', orders: 19 },
];

export interface Line {
  readonly article: string;
  readonly quantity: string;
}

/**
 * Builds a member's basket with three articles. A larger press orders more: at 1,800 kg the quantities are 2, 2 and 1.
 * @param season the kilograms that the member presses in a season
 * @param turn any number; it selects the first article, so that baskets differ
 */
export const buildPackagingBasket = (season: number, turn: number): Line[] =>
  [0, 1, 3].map((offset) => ({
    article: orThrow(articles[(turn + offset) % articles.length], 'an article'),
    quantity: `${Math.ceil(season / (900 + 300 * offset))}`,
  }));

/** Returns the delivered quantity of filter cloth, which is 2 % less than all members ordered. */
export function weighFilterCloth(ordered: readonly Line[]): Line {
  const kg = sumBy(ordered, ({ article, quantity }) => (article === 'F1' ? Number(quantity) : 0));
  return { article: 'F1', quantity: (kg * 0.98).toFixed(2) };
}
