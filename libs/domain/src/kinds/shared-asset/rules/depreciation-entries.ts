// Enters depreciation in the books. Every entry is the difference between the plan and what was posted before. So one
// calculation serves the end of a month, a corrected purchase and the retirement.
import { days, instant, later, latest, millisecondsBetween, money, type Deadline, type Instant } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import type { SharedAssetEvent } from '../events';
import type { Acquisition, Asset } from '../state/asset';
import { sumByMonth, sumWriteDowns } from '../state/write-downs';
import {
  calculateWear,
  findStartOfSharing,
  planWriteDowns,
  wearAccounts,
  type AcquiredAsset,
} from './depreciation-plan';
import { instantOf, periodEnd } from './local-time';

type AssetInBooks = AcquiredAsset & { readonly acquisition: { readonly depreciatedUntil: Instant } };

/** Whether the asset was acquired, and belongs to neither an enterprise nor an institution. */
export const isInBooks = (asset: Asset): asset is AssetInBooks => asset.acquisition?.depreciatedUntil !== undefined;

/** An acquisition without `isDepreciatedMonthly` has its entries at this interval. */
const fixedInterval = days(30);

/** A time after the end of every asset's life. */
const farFuture = instant('9000-01-01');

/**
 * Every command on an asset asks for its deadlines, and few change its depreciation. Those replace the `acquisition`
 * object, so the deadline is cached by it.
 */
const knownDeadlines = new WeakMap<Acquisition, readonly Deadline[]>();

/** Returns the deadline for the next entry, as long as something is left to post. */
export function depreciationDue(asset: Asset): readonly Deadline[] {
  if (!isInBooks(asset)) return [];
  if (asset.retiredAt) return findNextEntry(asset);
  const deadlines = knownDeadlines.get(asset.acquisition) ?? findNextEntry(asset);
  knownDeadlines.set(asset.acquisition, deadlines);
  return deadlines;
}

function findNextEntry(asset: AssetInBooks): Deadline[] {
  const { acquisition, writeDowns = [], retiredAt, timeZone } = asset;
  const finalWear = calculateWear(asset, farFuture, retiredAt !== undefined);
  if (wearAccounts.every((account) => sumWriteDowns(writeDowns, account) === finalWear[account])) return [];
  const { depreciatedUntil: from, isDepreciatedMonthly } = acquisition;
  const due = isDepreciatedMonthly ? periodEnd('MONTH', from, timeZone) : later(from, fixedInterval);
  return [{ name: 'depreciation', due }];
}

/** Finds the end of the last whole month or interval. */
function findEndOfLastPeriod({ acquisition, timeZone }: AssetInBooks, now: Instant): Instant {
  if (acquisition.isDepreciatedMonthly) return instantOf(localTime(now, timeZone).with({ day: 1 }).startOfDay());
  return later(now, -(millisecondsBetween(acquisition.depreciatedUntil, now) % fixedInterval));
}

/** Returns the event that brings the asset's value in the books up to date, unless it is so already. */
export function depreciationEvents(asset: Asset, now: Instant): SharedAssetEvent[] {
  if (!isInBooks(asset)) return [];
  const { assetId, acquisition, retiredAt, writeDowns: posted = [] } = asset;
  const until = retiredAt ?? latest(findEndOfLastPeriod(asset, now), findStartOfSharing(asset));
  const reversals = posted.map((writeDown) => ({ ...writeDown, minor: -writeDown.minor }));
  const writeDowns = sumByMonth([...planWriteDowns(asset, until), ...reversals]);
  const movesDeadline = !retiredAt && until !== acquisition.depreciatedUntil;
  if (writeDowns.length === 0 && !movesDeadline) return [];
  const amount = money(sumWriteDowns(writeDowns, 'cost'), asset.currency);
  return [{ type: 'AssetDepreciated', data: { assetId, until, amount, writeDowns } }];
}
