// What an acquisition has to satisfy, and the events by which it enters the books.
import { pick } from 'es-toolkit';
import { ifSet, inputRefusal, subtractMoney, type Instant } from '@jointly/kernel';
import type { AssociationLookups } from '../../../authority';
import type { FieldValues } from '../../../framework/schemas';
import { areValidAmounts } from '../../../joint-action/amounts';
import { creditorFields, supplierDebt } from '../../../joint-action/creditor';
import type { Evidence } from '../../../parts/evidence';
import { acquisitionFields, type RecordedSharedAssetEvent, type SharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import type { Asset } from '../state/asset';
import type { AssetRule } from './asset';
import { costRefusal } from './costs';
import { depreciation, sumOwed } from './depreciation';
import { depreciationEvents } from './depreciation-entries';
import { findStartOfSharing } from './depreciation-plan';

export const purchaseFields = {
  ...pick(acquisitionFields, ['price', 'salvage', 'lifeYears', 'granted', 'donated', 'isAlreadyOwned']),
  ...creditorFields,
};
type Purchase = FieldValues<typeof purchaseFields>;
type DatedPurchase = Purchase & { readonly acquiredAt: Instant; readonly evidence?: Evidence };
type Acquired = RecordedSharedAssetEvent<'AssetAcquired'>['data'];

/** The association does not pay for somebody else's asset, so the price is not in its book. */
const isOwnedByOthers = ({ owner }: Asset): boolean => owner.kind === 'ENTERPRISE' || owner.kind === 'INSTITUTION';

/** A correction that leaves the choice out keeps it, so that no debt appears by omission. */
const wasOwnedBefore = (asset: Asset, { isAlreadyOwned }: Purchase): boolean =>
  !isOwnedByOthers(asset) && Boolean(isAlreadyOwned ?? asset.acquisition?.isAlreadyOwned);

const isPlausiblePrice: AssetRule<Purchase> = (_asset, { data }) =>
  data.salvage.minor <= data.price.minor ? undefined : refusal('SALVAGE_ABOVE_PRICE');

const namesNoDebtIfOwned: AssetRule<Purchase> = (asset, { data }) => {
  const field = (['supplierId', 'dueAt', 'granted'] as const).find((name) => data[name] !== undefined);
  if (!field || !wasOwnedBefore(asset, data)) return undefined;
  return inputRefusal(field, 'must be left out, since nothing is paid for an asset that was already owned');
};

/**
 * Returns a refusal if a consortium owns the asset and may not spend this price. The price replaces any earlier one, so
 * the earlier acquisition is left out of the total.
 */
export const priceRefusal = ({ acquisition: _, ...asset }: Asset, bill: Purchase, known: AssociationLookups) =>
  bill.isAlreadyOwned ? undefined : costRefusal(asset, sumOwed(bill), known);

export const acquisitionRules: readonly AssetRule<Purchase, AssociationLookups>[] = [
  areValidAmounts('price', 'salvage', 'granted', 'donated'),
  isPlausiblePrice,
  namesNoDebtIfOwned,
  (asset, { data }, known) => (wasOwnedBefore(asset, data) ? undefined : priceRefusal(asset, data, known)),
];

/** Adds who is owed the price, and when. A correction keeps the earlier due date, unless it names another. */
export function completeAcquisition(
  asset: Asset,
  purchase: DatedPurchase,
  now: Instant,
  known: AssociationLookups,
): Acquired {
  const { assetId, acquisition } = asset;
  const { isAlreadyOwned: _, ...figures } = purchase;
  if (wasOwnedBefore(asset, purchase)) return { ...figures, assetId, isAlreadyOwned: true };
  const debt = supplierDebt({ now, data: { ...ifSet({ dueAt: acquisition?.dueAt }), ...purchase } }, known);
  return { ...figures, assetId, ...debt, ...(isOwnedByOthers(asset) && { isOthers: true as const }) };
}

/** Returns the fields that name the earlier values, if they are in the books. Only then is there an `itemId`. */
function replacedFields({ acquisition }: Asset) {
  if (acquisition?.itemId === undefined) return {};
  const { itemId, supplierId, donated, acquiredAt: datedAt, openingValue: replacesOpeningValue } = acquisition;
  return {
    replaces: { itemId, amount: sumOwed(acquisition), ...ifSet({ supplierId }) },
    ...(donated && { replacesGift: { amount: donated, datedAt } }),
    ...ifSet({ replacesOpeningValue }),
  };
}

/** An asset that was already owned enters the books when its sharing starts, so earlier years stay as they are. */
function openingValueField({ registeredAt }: Asset, acquisition: Acquired) {
  if (!acquisition.isAlreadyOwned) return {};
  return { openingValue: { amount: acquisition.price, datedAt: findStartOfSharing({ acquisition, registeredAt }) } };
}

/**
 * Returns the events by which an acquisition takes effect, at once or after its approval. If it corrects an earlier
 * acquisition, they reverse the earlier price in the books and correct the depreciation.
 */
export function acquisitionEvents(asset: Asset, data: Acquired, now: Instant): SharedAssetEvent[] {
  if (data.isOthers) return [{ type: 'AssetAcquired', data: { ...data, ...replacedFields(asset) } }];
  const postedFields = { ...replacedFields(asset), ...openingValueField(asset, data) };
  const acquired = { ...data, ...postedFields, isDepreciatedMonthly: true as const };
  const acquisition = { ...acquired, depreciatedUntil: data.acquiredAt };
  return [{ type: 'AssetAcquired', data: acquired }, ...depreciationEvents({ ...asset, acquisition }, now)];
}

/** Tells an approver what the book will owe, and what an asset that was already owned adds to the reserves. */
export function describePostings(asset: Asset, acquisition: Omit<DatedPurchase, 'evidence'>) {
  const { price, acquiredAt, isAlreadyOwned } = acquisition;
  if (isOwnedByOthers(asset)) return {};
  const priceToPay = sumOwed(acquisition);
  if (!isAlreadyOwned) return { priceToPay };
  const wear = depreciation(acquisition, acquiredAt, findStartOfSharing({ ...asset, acquisition }));
  return { priceToPay, addedToReserves: subtractMoney(price, wear) };
}

/** Describes one side of a proposed acquisition, if the asset was already owned on either side. */
export function describeOwnership(asset: Asset, side: Omit<DatedPurchase, 'evidence'>, oppositeSide?: Purchase) {
  const { isAlreadyOwned = false } = side;
  return isAlreadyOwned || oppositeSide?.isAlreadyOwned ? { isAlreadyOwned, ...describePostings(asset, side) } : {};
}
