// Calculates prices by a tariff, and compares tariffs.
import {
  days,
  Decimal,
  millisecondsBetween,
  money,
  moneyToDecimal,
  quantityFromDecimal,
  roundMoney,
  type Instant,
  type Money,
  type Quantity,
} from '@jointly/kernel';
import { calculateHireBill, type HireTerms } from '../../../billing/hire';
import { priceTimes, type UnitPrice } from '../../../framework/price';
import { isUpcoming } from '../state/bookings';
import { piecesOf } from '../state/pieces';
import type { Demand, Pieces, TariffTerms } from '../events/schemas';
import type { Asset, Booking, Tariff } from '../state/asset';
import { feesByCause, tariffAt } from '../state/tariffs';

/** The price of a use by a tariff. */
export interface Priced {
  readonly rate: UnitPrice;
  readonly quantity: Quantity;
  /** Without tax. Rounded once, and at least the minimum charge for each piece. */
  readonly amount: Money;
  readonly minimumApplied: boolean;
}

/**
 * Whether any price or fee of the tariff is higher than in the former one. A tariff with another unit counts as dearer,
 * since the two can't be compared.
 */
export function isDearer(tariff: Omit<TariffTerms, 'startsAt'>, formerTariff: TariffTerms): boolean {
  if (tariff.basis !== formerTariff.basis) return true;
  const hasHigherPrice =
    new Decimal(tariff.member.amount).gt(formerTariff.member.amount) ||
    new Decimal(tariff.nonMember.amount).gt(formerTariff.nonMember.amount);
  const hasHigherMinimum = (tariff.minimumCharge?.minor ?? 0) > (formerTariff.minimumCharge?.minor ?? 0);
  const fees = feesByCause(tariff);
  const formerFees = feesByCause(formerTariff);
  const hasHigherFee = fees.NO_SHOW > formerFees.NO_SHOW || fees.LATE_RELEASE > formerFees.LATE_RELEASE;
  const hasHigherTax = Number(tariff.taxRate ?? 0) > Number(formerTariff.taxRate ?? 0);
  return hasHigherPrice || hasHigherMinimum || hasHigherFee || hasHigherTax;
}

const millisecondsPerHour = 3_600_000;

/**
 * How long in advance a higher tariff must be set, in milliseconds. Bookings can be released free of charge until their
 * cut-off, and enterprises need one day to do so. A booking under earlier rules can have an earlier cut-off.
 */
export function tariffNoticePeriod({ rules, bookings }: Asset): number {
  let longestCutOff = rules.cutOffHours * millisecondsPerHour;
  for (const booking of bookings.values()) {
    if (isUpcoming(booking))
      longestCutOff = Math.max(longestCutOff, millisecondsBetween(booking.cutOffAt, booking.start));
  }
  return longestCutOff + days(1);
}

/** `quantity` is that of all pieces together. */
export function priceQuantity(tariff: Tariff, member: boolean, quantity: Quantity, use: Pieces = {}): Priced {
  const rate = member ? tariff.member : tariff.nonMember;
  const unroundedAmount = priceTimes(rate, new Decimal(quantity.value));
  const minimum = money((tariff.minimumCharge?.minor ?? 0) * piecesOf(use), rate.currency);
  const minimumApplied = tariff.minimumCharge !== undefined && unroundedAmount.lt(moneyToDecimal(minimum));
  const amount = minimumApplied ? minimum : roundMoney(unroundedAmount, rate.currency);
  return { rate, quantity, amount, minimumApplied };
}

type Priceable = Pick<Asset, 'tariffs' | 'meterUnit' | 'currency' | 'owner' | 'rules'>;

export const getHireTerms = ({ owner, rules }: Priceable, tariff: Tariff | undefined): HireTerms => ({
  taxRate: tariff?.taxRate,
  fee: owner.enterpriseId === undefined ? undefined : (rules.associationFee ?? '0'),
});

/** What this quantity would be billed, with tax. */
export const quoteQuantity = (asset: Priceable, ...use: Parameters<typeof priceQuantity>): Money =>
  calculateHireBill(priceQuantity(...use).amount, getHireTerms(asset, use[0])).amount;

/**
 * Returns the expected bill of a booking, which is zero without a tariff. A price by the hour or by the booking is
 * known in advance. A price by the meter is not, so the result is then the minimum charge, or null if there is none.
 */
export function expectedCharge(asset: Priceable, wanted: Demand, member: boolean): Money | null {
  const tariff = tariffAt(asset, wanted.start);
  if (!tariff) return money(0, asset.currency);
  const { basis, minimumCharge } = tariff;
  // A meter that counts hours is expected to count the booked hours.
  if (basis === 'METER' && asset.meterUnit !== hourUnit)
    return minimumCharge?.minor ? quoteQuantity(asset, tariff, member, hours(0)) : null;
  const minutes = minutesBetween(wanted.start, wanted.end) * piecesOf(wanted);
  return quoteQuantity(asset, tariff, member, basis === 'BOOKING' ? countBookings(wanted) : hours(minutes), wanted);
}

/** Returns the charge that was expected for a booking, or would have been if its tariff had been typed correctly. */
export function valueBooking(asset: Priceable, booking: Booking): Money | null {
  const tariffs = asset.tariffs.filter(({ tariffId, corrects }) => tariffId === booking.pricedBy && corrects);
  return tariffs.isEmpty() ? booking.expectedCharge : expectedCharge({ ...asset, tariffs }, booking, booking.member);
}

const hourUnit = 'h';

/** A price by the booking is paid for each piece. */
export const countBookings = (use: Pieces): Quantity => ({ value: String(piecesOf(use)), unit: 'booking' });

/** Whole minutes. An incomplete minute is not counted. */
export const minutesBetween = (from: Instant, until: Instant): number =>
  Math.max(0, Math.floor(millisecondsBetween(from, until) / 60_000));

/** Converts minutes to a quantity of hours with 6 decimals: 50 minutes are 0.833333 h. */
export const hours = (minutes: number): Quantity =>
  quantityFromDecimal(new Decimal(minutes).div(60).toDecimalPlaces(6), hourUnit);
