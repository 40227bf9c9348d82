// Calculates what an approver is shown for a proposed tariff or a proposed change of a past use. Parameters of the type
// `JsonObject` are the input of the command that waits. A field that is returned as undefined is hidden.
import { isEqual } from 'es-toolkit';
import {
  Decimal,
  quantityFromDecimal,
  type Instant,
  type JsonObject,
  type JsonValue,
  type Money,
} from '@jointly/kernel';
import { absoluteAmount } from '../../../framework/proposals';
import type { Demand, Pieces, TariffTerms } from '../events/schemas';
import type { Asset } from '../state/asset';
import { describePieces } from '../state/pieces';
import { tariffAt } from '../state/tariffs';
import { findTariff, listBillDifferences } from './billing-again';
import { expectedCharge, quoteQuantity } from './tariffs';

export function describeUse({ bookings }: Asset, bookingId: JsonValue | undefined) {
  const { enterpriseId, usage, bill, pieces } = bookings.get(bookingId as string) ?? {};
  return { enterpriseId, startsAt: usage?.handedOverAt, endsAt: usage?.returnedAt, pieces, bill: bill?.amount };
}

/** Whether an entry from the logbook corrects a use, and names another enterprise than that use has. */
export const changesUser = (asset: Asset, { corrects, enterpriseId }: JsonObject): boolean =>
  corrects !== undefined && describeUse(asset, corrects).enterpriseId !== enterpriseId;

/** Returns the price of a use that is entered from the logbook. The real bill is lower if the use had a downtime. */
export function quotePastUse(asset: Asset, entry: JsonObject, isMember = true): Money | undefined {
  const { startsAt: start, endsAt: end, firstReading = '0', lastReading = '0' } = entry as Record<string, Instant>;
  if (!start || !end) return undefined;
  const tariff = tariffAt(asset, start);
  if (tariff?.basis !== 'METER')
    return expectedCharge(asset, { ...(entry as Pieces), start, end }, isMember) ?? undefined;
  const units = quantityFromDecimal(new Decimal(lastReading).minus(firstReading), asset.meterUnit ?? '');
  return quoteQuantity(asset, tariff, isMember, units);
}

/**
 * Returns the expected price of a booking that was asked for on paper or by phone. The asset does not know whether a
 * new booking is a member's, so a different price for non-members is shown too.
 */
export function describeBookingPrice(asset: Asset, paper: JsonObject) {
  const booking = asset.bookings.get(paper['bookingId'] as string);
  const { start, end, pieces = 1 }: Partial<Demand> = { ...booking, ...paper };
  if (!start || !end) return {};
  const charge = expectedCharge(asset, { start, end, pieces }, booking?.member ?? true);
  const chargeOfNonMember = expectedCharge(asset, { start, end, pieces }, false);
  const mayDiffer = !booking && asset.rules.nonMembers && !isEqual(charge, chargeOfNonMember);
  return { ...describePieces(asset, { pieces }), expectedCharge: charge, ...(mayDiffer && { chargeOfNonMember }) };
}

/** Hides the price for non-members if they can't book and it equals the members' price, since it then says nothing. */
export const withoutIdlePrice = ({ rules }: Asset, { member, nonMember }: JsonObject) =>
  !rules.nonMembers && isEqual(member, nonMember) ? { nonMember: undefined } : {};

/** Returns from when a corrected tariff applies, and how much more or less each enterprise then owes. */
export function describeTariffCorrection(asset: Asset, { corrects, ...terms }: JsonObject, now: Instant) {
  const wrongTariff = findTariff(asset, corrects as string | undefined);
  if (!wrongTariff) return {};
  const billDifferences = listBillDifferences(asset, wrongTariff.tariffId, terms as unknown as TariffTerms, now);
  const accounts = billDifferences.map(({ enterpriseId, difference }) => {
    const direction = difference.minor < 0 ? 'owesLess' : 'owesMore';
    return { enterpriseId, [direction]: absoluteAmount(difference) };
  });
  return { corrects: undefined, startsAt: wrongTariff.startsAt, accounts };
}
