// An asset loses value over its life. The loss is entered in the books, month by month.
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
  const lost = new Decimal(price.minor - salvage.minor).times(age).div(life);
  return money(lost.toDecimalPlaces(0).toNumber(), price.currency);
}

/** How often the loss in value is entered in the books. */
const entryInterval = days(30);

/** The next entry, as long as the asset still loses value. */
export const depreciationDue = ({ acquisition, status }: Asset): readonly Deadline[] =>
  acquisition && status === 'SHARED' ? nextEntry(acquisition) : [];

/** The result is cached, since every command on an asset asks for its deadlines, and few change its acquisition. */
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

/** If several entries were due, they are combined into one. */
export function depreciationEvents(asset: Asset, now: Instant): SharedAssetEvent[] {
  const { assetId } = asset;
  const acquisition = orThrow(asset.acquisition, 'the acquisition of the asset');
  const from = orThrow(acquisition.depreciatedUntil, 'the time of the last depreciation');
  const until = lastEntryAt(from, now);
  return [{ type: 'AssetDepreciated', data: { assetId, until, amount: depreciation(acquisition, from, until) } }];
}

/** After a correction, the books get the loss in value that they would have if the purchase had been right at once. */
export function depreciationCorrectionEvents(
  { assetId, acquisition }: Asset,
  corrected: Acquisition,
  now: Instant,
): SharedAssetEvent[] {
  if (!acquisition?.depreciatedUntil) return [];
  const until = lastEntryAt(corrected.acquiredAt, now);
  const amount = subtractMoney(lossUntil(corrected, until), lossUntil(acquisition, acquisition.depreciatedUntil));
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
