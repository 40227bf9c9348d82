// Goods whose quantities have decimals are weighed. Members order them in steps, such as cheeses of 1 kg. Nobody can
// deliver an exact weight, so a step may be a little lighter or heavier.
import { Decimal } from '@jointly/kernel';
import type { Article } from '../price-list/article';

type Weighable = Pick<Article, 'unitDecimals'>;

export const isWeighed = ({ unitDecimals }: Weighable): boolean => unitDecimals > 0;

/** The most that still counts as this quantity: 10 % more of weighed goods. */
export const heaviestFor = (article: Weighable, quantity: Decimal | string): Decimal =>
  new Decimal(quantity).times(isWeighed(article) ? '1.1' : 1);

/** The least that still counts as this quantity: 10 % less of weighed goods. */
export const lightestFor = (article: Weighable, quantity: Decimal | string): Decimal =>
  new Decimal(quantity).times(isWeighed(article) ? '0.9' : 1);

/** The most that members can take of what arrived: 5 % more of weighed goods, since scales differ. */
export const mostToTake = (article: Weighable, received: string): Decimal =>
  new Decimal(received).times(isWeighed(article) ? '1.05' : 1);

/** The number of steps that a delivery is divided into. It is never more than were ordered. */
export function countDeliveredSteps(article: Article, ordered: string, received: string): Decimal {
  const { step } = article;
  const isComplete = lightestFor(article, ordered).lte(received);
  if (isComplete) return new Decimal(ordered).divToInt(step);
  if (!isWeighed(article) || received === '0') return new Decimal(received).divToInt(step);
  // Weighed goods came short. One more step is counted if each would otherwise be more than 10 % too heavy.
  const nearestCount = Decimal.max(1, new Decimal(received).div(step).round());
  const areStepsTooHeavy = heaviestFor(article, step).times(nearestCount).lt(received);
  return areStepsTooHeavy ? nearestCount.plus(1) : nearestCount;
}

/** The weight of one unit in kilograms, if it is known. */
export const weightOf = ({ weight, unit }: Article): string | undefined => weight ?? (unit === 'kg' ? '1' : undefined);
