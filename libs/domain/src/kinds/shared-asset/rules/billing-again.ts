// Bills uses again by a corrected tariff.
import { sortBy, sumBy } from 'es-toolkit';
import { groupBy, money, type EnterpriseId, type Instant, type Money } from '@jointly/kernel';
import type { RecordedSharedAssetEvent, SharedAssetEvent } from '../events';
import type { TariffTerms } from '../events/schemas';
import type { Asset, Booking, Tariff } from '../state/asset';
import { isCorrectable } from '../state/old-bookings';
import { tariffAt } from '../state/tariffs';
import { calculateBillDifference, changesAmounts } from '../state/uninvoiced';
import { billEvents } from './billing';

/** One append to the log has room for this many bills. Sending the same correction again bills the next ones. */
const mostBilledAgain = 400;

export const findTariff = ({ tariffs }: Asset, id: string | undefined): Tariff | undefined =>
  tariffs.find(({ tariffId }) => tariffId === id);

/** The uses that were handed over while this tariff applied, and that can still be corrected. */
export const listUsesUnder = (asset: Asset, tariff: Tariff, now: Instant): Booking[] =>
  [...asset.bookings.values()].filter(
    (use) => use.usage && isCorrectable(use, now) && tariffAt(asset, use.usage.handedOverAt) === tariff,
  );

export const withTariffReplaced = (asset: Asset, wrongTariff: Tariff, correctedTariff: Tariff): Asset => ({
  ...asset,
  tariffs: asset.tariffs.map((tariff) => (tariff === wrongTariff ? correctedTariff : tariff)),
});

/** Returns new bills for the uses whose amount changes by the corrected tariff, the earliest use first. */
export function billedAgainEvents(
  asset: Asset,
  wrongTariff: Tariff,
  correctedTariff: Tariff,
  now: Instant,
): SharedAssetEvent[] {
  const correctedAsset = withTariffReplaced(asset, wrongTariff, correctedTariff);
  return sortBy(listUsesUnder(asset, wrongTariff, now), ['start'])
    .flatMap((use) => (use.bill ? billEvents(correctedAsset, use, now) : []))
    .filter(({ data }) => changesAmounts(data as Rebilled))
    .slice(0, mostBilledAgain);
}

type Rebilled = RecordedSharedAssetEvent<'UsageBilled'>['data'];

export interface BillDifference {
  readonly enterpriseId: EnterpriseId;
  readonly uses: number;
  /** Negative if the enterprise owes less. */
  readonly difference: Money;
}

/** Returns how much more or less each enterprise would owe if the tariff with this id were corrected to `terms`. */
export function listBillDifferences(
  asset: Asset,
  tariffId: string | undefined,
  terms: Omit<TariffTerms, 'startsAt'>,
  now: Instant,
): BillDifference[] {
  const wrongTariff = findTariff(asset, tariffId);
  if (!wrongTariff) return [];
  const correctedTariff = { ...terms, startsAt: wrongTariff.startsAt, tariffId: wrongTariff.tariffId };
  const bills = billedAgainEvents(asset, wrongTariff, correctedTariff, now).map(({ data }) => data as Rebilled);
  return [...groupBy(bills, ({ enterpriseId }) => enterpriseId)].map(([enterpriseId, enterpriseBills]) => ({
    enterpriseId,
    uses: enterpriseBills.length,
    difference: money(sumBy(enterpriseBills, calculateBillDifference), asset.currency),
  }));
}
