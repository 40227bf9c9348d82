// An asset loses value over its life, and the loss is entered in the books every 30 days. For example, an asset with a
// price of 1,000, a salvage value of 270 and a life of 2 years loses 1 a day.
import {
  addMoney,
  days,
  Decimal,
  later,
  millisecondsBetween,
  money,
  oncePerState,
  orThrow,
  subtractMoney,
  type Deadline,
  type Instant,
  type Money,
} from '@jointly/kernel';
import type { SharedAssetEvent } from '../events';
import type { Acquisition, Asset } from '../state/asset';

/** The total that the seller gets, including grants. */
export const sumPriceAndGrants = ({ price, granted }: { readonly price: Money; readonly granted?: Money }): Money =>
  granted ? addMoney(price, granted) : price;

const daysPerYear = 365;

/**
 * The loss in value between two times: price minus salvage value, in a straight line over the asset's life in years of
 * 365 days. The amounts of consecutive periods add up exactly.
 */
export function depreciation(acquisition: Acquisition, from: Instant, until: Instant): Money {
  return subtractMoney(lossUntil(acquisition, until), lossUntil(acquisition, from));
}

function lossUntil({ acquiredAt, price, salvage, lifeYears }: Acquisition, at: Instant): Money {
  const life = days(lifeYears * daysPerYear);
  const age = Math.min(life, Math.max(0, millisecondsBetween(acquiredAt, at)));
  const lostAmount = new Decimal(price.minor - salvage.minor).times(age).div(life);
  return money(lostAmount.toDecimalPlaces(0).toNumber(), price.currency);
}

/** How often the loss in value is entered in the books. */
const entryInterval = days(30);

/** Returns the deadline for the next entry of depreciation, as long as the asset still loses value. */
export const depreciationDue = ({ acquisition, status }: Asset): readonly Deadline[] =>
  acquisition && status === 'SHARED' ? nextEntry(acquisition) : [];

/**
 * Returns the deadline for the next entry. `oncePerState` caches the result for each `acquisition` object, since every
 * command on an asset asks for its deadlines, and few commands change its acquisition.
 */
const nextEntry = oncePerState((acquisition: Acquisition): readonly Deadline[] => {
  const { depreciatedUntil: from } = acquisition;
  const losesValue = from && depreciation(acquisition, from, farFuture).minor > 0;
  return losesValue ? [{ name: 'depreciation', due: later(from, entryInterval) }] : [];
});

/** A time after the end of every asset's life. */
const farFuture = '9999' as Instant;

/** The end of the last whole interval between `from` and `now`. After 70 days, that is day 60. */
const lastEntryAt = (from: Instant, now: Instant): Instant =>
  later(from, Math.floor(millisecondsBetween(from, now) / entryInterval) * entryInterval);

/** Returns the event that enters the depreciation that is due. Several intervals that have passed get one entry. */
export function depreciationEvents(asset: Asset, now: Instant): SharedAssetEvent[] {
  const { assetId } = asset;
  const acquisition = orThrow(asset.acquisition, 'the acquisition of the asset');
  const from = orThrow(acquisition.depreciatedUntil, 'the time of the last depreciation');
  const until = lastEntryAt(from, now);
  return [{ type: 'AssetDepreciated', data: { assetId, until, amount: depreciation(acquisition, from, until) } }];
}

/**
 * Returns the event that adjusts the depreciation after an acquisition was corrected. The books then have the total
 * that they would have if the acquisition had been recorded correctly at first.
 */
export function depreciationCorrectionEvents(
  { assetId, acquisition }: Asset,
  correctedAcquisition: Acquisition,
  now: Instant,
): SharedAssetEvent[] {
  if (!acquisition?.depreciatedUntil) return [];
  const until = lastEntryAt(correctedAcquisition.acquiredAt, now);
  const amount = subtractMoney(
    lossUntil(correctedAcquisition, until),
    lossUntil(acquisition, acquisition.depreciatedUntil),
  );
  return [{ type: 'AssetDepreciated', data: { assetId, until, amount } }];
}

/**
 * When an asset is retired, its remaining value in the books is entered as a loss. What it is sold for is entered as
 * income.
 */
export function writeDownEvents({ assetId, acquisition }: Asset, until: Instant): SharedAssetEvent[] {
  if (!acquisition?.depreciatedUntil) return [];
  const { acquiredAt, price, depreciatedUntil } = acquisition;
  const amount = subtractMoney(price, depreciation(acquisition, acquiredAt, depreciatedUntil));
  return amount.minor === 0 ? [] : [{ type: 'AssetDepreciated', data: { assetId, until, amount } }];
}
