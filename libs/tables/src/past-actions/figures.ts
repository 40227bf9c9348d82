// Recognises and compares the figures in a list of past actions.
import { Decimal } from 'decimal.js';
import { compact } from 'es-toolkit';
import { writtenFigure } from '../figure';
import { isUnit, namesMeasure, namesOtherCurrency } from '../units';
import type { FigureMeaning, Figures } from './meanings';

/** Larger figures can't be calculated exactly in minor units. */
export const largestFigure = 1e12;

/** Whether a cell is empty or has only dashes. The accounting format adds a currency's sign, as in "€ -". */
export const isBlank = (text: string): boolean => /^(?:\p{Sc}? ?[-–—−]+ ?\p{Sc}?|n\/a)?$/iu.test(text);

/** Whether a cell is empty, or says "as above". */
export const isDitto = (text: string): boolean => /^(?:["“”„〃]|''|[ií]dem|ditto)?$/i.test(text);

export const isOwnCurrency = (words: string, currency: string): boolean =>
  words !== '' && namesMeasure(words, { currency });

export const isMeasure = (words: string, currency: string): boolean =>
  isUnit(words) || isOwnCurrency(words, currency) || namesOtherCurrency(words, currency);

export const isZero = (text: string): boolean => isBlank(text) || writtenFigure(text)?.values[0].value === '0';

export const hasMinus = (text: string): boolean =>
  /[-‐-―−(]/.test(text) && !isZero(text) && Boolean(writtenFigure(text)?.isNegative);

export const addUp = (figures: readonly (string | undefined)[]): Decimal => Decimal.sum(0, ...compact(figures));

export const sumOf = (parts: readonly Figures[], meaning: FigureMeaning) => addUp(parts.map((part) => part[meaning]));

export const multiply = (price: string | undefined, quantity: Decimal.Value | undefined) =>
  price && quantity ? new Decimal(price).times(quantity).toFixed() : undefined;

/**
 * Returns the function that takes the part of an amount for the next size. It rounds the running sum, so that the parts
 * add up: three equal parts of 10.00 are 3.33, 3.34 and 3.33.
 */
export function runningSplitter(amount: string | undefined, allSizes: Decimal, decimals: number) {
  const perUnit = addUp([amount]).div(allSizes);
  const shareOf = (units: Decimal) => perUnit.times(units).toDecimalPlaces(decimals);
  let unitsSoFar = new Decimal(0);
  return (size: string | undefined): string => {
    const sharedBefore = shareOf(unitsSoFar);
    unitsSoFar = unitsSoFar.plus(size ?? 0);
    return shareOf(unitsSoFar).minus(sharedBefore).toFixed();
  };
}

/** Whether two figures are equal, apart from the rounding of so many cells. */
export const isAbout = (left: Decimal.Value, right: Decimal.Value, decimals: number, cellCount = 1): boolean =>
  new Decimal(left)
    .minus(right)
    .abs()
    .lte((cellCount / 2) * 10 ** -decimals);

/** Shares may be cut off instead of rounded, so three times 66.66 fit 200.00. */
export const isSumOfShares = (sum: Decimal.Value, cost: Decimal.Value, decimals: number, count: number): boolean =>
  isAbout(sum, cost, decimals, 2 * count - 1);
