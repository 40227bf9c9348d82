// An asset loses value in a straight line over its life. For example, an asset with a price of 1,000, a salvage value of
// 270 and a life of 2 years loses 1 a day.
import { clamp } from 'es-toolkit';
import { addMoney, days, Decimal, money, type Instant, type Money } from '@jointly/kernel';
import type { Acquisition } from '../state/asset';

/** The total that the seller gets, including grants. */
export const sumPriceAndGrants = ({ price, granted }: { readonly price: Money; readonly granted?: Money }): Money =>
  granted ? addMoney(price, granted) : price;

/** What the acquisition makes the book owe. That is nothing for an asset that was already owned. */
export const sumOwed = (bill: Pick<Acquisition, 'price' | 'granted' | 'isAlreadyOwned'>): Money =>
  bill.isAlreadyOwned ? money(0, bill.price.currency) : sumPriceAndGrants(bill);

/** The part of the asset's value that others gave, as grants or in kind, in minor units. */
export const sumSubsidy = ({ granted, donated }: Pick<Acquisition, 'granted' | 'donated'>): number =>
  (granted?.minor ?? 0) + (donated?.minor ?? 0);

/** The value with which the asset enters the books, in minor units. */
export const sumFullValue = (acquisition: Pick<Acquisition, 'price' | 'granted' | 'donated'>): number =>
  acquisition.price.minor + sumSubsidy(acquisition);

const yearLength = days(365);
const untilLeapDay = days(31 + 28);

/** Counts milliseconds in a calendar without 29 February, so that every year has the same depreciation. */
function countWithoutLeapDays(at: Instant): number {
  const date = new Date(at);
  const year = date.getUTCFullYear();
  const sinceNewYear = date.getTime() - Date.UTC(year, 0);
  const leapDayLength = Date.UTC(year + 1, 0) - Date.UTC(year, 0) - yearLength;
  return year * yearLength + sinceNewYear - clamp(sinceNewYear - untilLeapDay, 0, leapDayLength);
}

/** Calculates how much of an amount is used up at this point of the asset's life, in minor units. */
export function calculateWornPart(minor: number, { acquiredAt, lifeYears }: Acquisition, at: Instant): number {
  const life = lifeYears * yearLength;
  const age = clamp(countWithoutLeapDays(at) - countWithoutLeapDays(acquiredAt), 0, life);
  return new Decimal(minor).times(age).div(life).toDecimalPlaces(0).toNumber();
}

/** The loss in value between two times, without grants and gifts. The amounts of consecutive periods add up exactly. */
export function depreciation(acquisition: Acquisition, from: Instant, until: Instant): Money {
  const { price, salvage } = acquisition;
  const lossUntil = (at: Instant) => calculateWornPart(price.minor - salvage.minor, acquisition, at);
  return money(lossUntil(until) - lossUntil(from), price.currency);
}
