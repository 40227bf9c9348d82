// What an approver is shown of changes to past uses and their bills.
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
import type { TariffTerms } from '../events/schemas';
import type { Asset } from '../state/asset';
import { tariffAt } from '../state/tariffs';
import { findTariff, listBillDifferences } from './billing-again';
import { expectedCharge, priceQuantity } from './tariffs';

export function describeUse({ bookings }: Asset, bookingId: JsonValue | undefined) {
  const { enterpriseId, usage, bill } = bookings.get(bookingId as string) ?? {};
  return { enterpriseId, startsAt: usage?.handedOverAt, endsAt: usage?.returnedAt, bill: bill?.amount };
}

/** Whether an entry gives a use to another enterprise. */
export const changesUser = (asset: Asset, { corrects, enterpriseId }: JsonObject): boolean =>
  corrects !== undefined && describeUse(asset, corrects).enterpriseId !== enterpriseId;

/** The price of the use, by default for a member. A downtime during it lowers the bill. */
export function quotePastUse(asset: Asset, entry: JsonObject, isMember = true): Money | undefined {
  const { startsAt: start, endsAt: end, firstReading = '0', lastReading = '0' } = entry as Record<string, Instant>;
  if (!start || !end) return undefined;
  const tariff = tariffAt(asset, start);
  if (tariff?.basis !== 'METER') return expectedCharge(asset, { start, end }, isMember) ?? undefined;
  const units = quantityFromDecimal(new Decimal(lastReading).minus(firstReading), asset.meterUnit ?? '');
  return priceQuantity(tariff, isMember, units).amount;
}

/** Hides the price for non-members if they can't book and it equals the members' price, since it then says nothing. */
export const withoutIdlePrice = ({ rules }: Asset, { member, nonMember }: JsonObject) =>
  !rules.nonMembers && isEqual(member, nonMember) ? { nonMember: undefined } : {};

/** From when a corrected tariff applies, and what each enterprise then owes more or less. */
export function describeTariffCorrection(asset: Asset, { corrects, ...terms }: JsonObject, now: Instant) {
  const wrong = findTariff(asset, corrects as string | undefined);
  if (!wrong) return {};
  const accounts = listBillDifferences(asset, wrong.tariffId, terms as unknown as TariffTerms, now).map(
    ({ enterpriseId, difference }) => ({
      enterpriseId,
      [difference.minor < 0 ? 'owesLess' : 'owesMore']: absoluteAmount(difference),
    }),
  );
  return { corrects: undefined, startsAt: wrong.startsAt, accounts };
}
