// How an asset is retired: scrapped, given back or sold.
import {
  accept,
  daysAfter,
  described,
  ifSet,
  inputRefusal,
  instant,
  newId,
  optional,
  type Command,
  type Instant,
  type Money,
} from '@jointly/kernel';
import { pick } from 'es-toolkit';
import { requiresRole, getRules, needsSecondPerson } from '../../../../authority';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { noSuch } from '../../../../framework/refusals';
import { reasonSchema, type FieldValues } from '../../../../framework/schemas';
import { fundingStream } from '../../../../framework/streams';
import { withAnyInput } from '../../../../framework/replacing';
import { fundsHeldRefusal } from '../../../../funding/holds';
import type { FundingLookups } from '../../../../funding/state';
import { areValidAmounts } from '../../../../joint-action/amounts';
import { withCreditor, type CreditorLookups } from '../../../../joint-action/creditor';
import { assetSaleFields, type SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { isInService, type AssetRule } from '../../rules/asset';
import { sumFullValue } from '../../rules/depreciation';
import { depreciationEvents, isInBooks } from '../../rules/depreciation-entries';
import { displaceBookings } from '../../rules/freeing';
import { displacementRefusal } from '../../rules/upkeep';
import type { Asset, SharedAssetState } from '../../state/asset';
import { bookingIds } from '../../state/bookings';
import { listUsesInHand } from '../../state/pieces';
import { assetCommand } from '../asset-command';

const fields = {
  reason: described(reasonSchema, 'Why it is no longer shared, or why its sale is corrected.'),
  salePrice: optional(assetSaleFields.salePrice, 'What it was sold for. Zero takes a sale back.'),
  buyerId: assetSaleFields.buyerId,
};
type Retirement = FieldValues<typeof fields>;

const changesSale = ({ sale }: Asset, { salePrice }: Retirement): boolean =>
  salePrice !== undefined && (salePrice.minor > 0 || sale !== undefined);

/** After the retirement, only the sale can change. */
const isSharedOrSold: AssetRule<Retirement> = (asset, { data }) =>
  asset.retiredAt && !changesSale(asset, data) ? refusal('ASSET_RETIRED') : undefined;

const isValidSale: AssetRule<Retirement, CreditorLookups> = (asset, { data }, { creditor: buyer }) => {
  if (buyer.state.status === 'ABSENT') return noSuch('supplier', 'buyerId');
  if (data.buyerId !== undefined && !data.salePrice) return inputRefusal('salePrice', 'must be given with a buyer');
  if (!changesSale(asset, data) || isInBooks(asset)) return undefined;
  return inputRefusal('salePrice', 'must be left out, since the asset is not in these books');
};

const canBeRetired: AssetRule<unknown, FundingLookups> = (asset, _command, { funding }) => {
  if (asset.retiredAt) return undefined;
  if (listUsesInHand(asset).length > 0) return refusal('ASSET_IN_HAND', { instead: 'Record its return first.' });
  // Money that was raised for an asset which was never acquired has to be returned first.
  const wasAcquired = asset.acquisition !== undefined;
  return fundsHeldRefusal(funding.state, wasAcquired);
};

const endOfTime = instant('9999-12-31T23:59:59.999Z');

const waitlistEndedEvents = (asset: Asset): SharedAssetEvent[] =>
  asset.waitlist.toArray().map((bookingId) => ({
    type: 'WaitlistLeft',
    data: { ...bookingIds(asset, getOrThrow(asset.bookings, bookingId)), cause: 'RETIREMENT' },
  }));

/** Retiring must not displace more bookings than one append to the log can hold. */
const displacesNotTooMany: AssetRule = (asset, { now }) =>
  displacementRefusal(
    asset,
    { start: now, end: endOfTime },
    {
      field: 'assetId',
      instead: 'Take it out of service first, extending the downtime step by step, and then retire it.',
    },
  );

/** Whether the asset's price was above the limit for one person. Retiring writes off what is left of that price. */
const isPriceAboveLimit = (asset: SharedAssetState, limit: Money): boolean =>
  asset.status !== 'ABSENT' && asset.acquisition !== undefined && sumFullValue(asset.acquisition) > limit.minor;

const retirementEvents = (asset: Asset, reason: Retirement['reason'], now: Instant): SharedAssetEvent[] => [
  ...depreciationEvents({ ...asset, retiredAt: now }, now),
  { type: 'AssetRetired', data: { assetId: asset.assetId, reason } },
  ...displaceBookings(asset, { start: now, end: endOfTime }, now, 'RETIREMENT'),
  ...waitlistEndedEvents(asset),
];

/** A sale counts on the day of the retirement, beside the value that was written off. A correction keeps its due date. */
function saleEvents(asset: Asset, { id, now, data }: Command<Retirement>, known: CreditorLookups): SharedAssetEvent[] {
  const { assetId, sale, retiredAt: datedAt = now } = asset;
  const { salePrice, buyerId, reason } = data;
  if (!salePrice || !changesSale(asset, data)) return [];
  const dueAt = sale?.dueAt ?? daysAfter(now, getRules(known.association).paymentDueDays);
  const replaces = sale && pick(sale, ['itemId', 'buyerId']);
  const debt = { itemId: newId('proceeds', id), salePrice, datedAt, dueAt, ...ifSet({ buyerId, replaces }) };
  return [{ type: 'AssetSold', data: { assetId, ...debt, reason } }];
}

/**
 * Later bookings are displaced, and the waiting list ends. Bills, payments, distributions and runs that have begun
 * continue.
 */
export const RetireAsset = needsSecondPerson(
  assetCommand<CreditorLookups & FundingLookups, typeof fields>({
    type: 'RetireAsset',
    description:
      'A coordinator retires the asset, and says what it was sold for, if anything. Its remaining value is written off. Future bookings are displaced, and what is owed stays owed. Sending it again with a `salePrice` adds or corrects the sale. It takes two people for a sale, once the asset is in service, or if its price was above the association’s limit.',
    fields,
    lookups: ({ association, data }) => ({
      ...withCreditor({ association, data: { ...data, ...ifSet({ supplierId: data.buyerId }) } }),
      funding: fundingStream(association, data.assetId),
    }),
    allowed: [requiresRole('COORDINATOR')],
    allowedWhenClosed: true,
    rules: [isSharedOrSold, areValidAmounts('salePrice'), isValidSale, canBeRetired, displacesNotTooMany],
    replacesWaiting: withAnyInput,
    decide: (command, asset, known) =>
      accept(
        ...(asset.retiredAt ? [] : retirementEvents(asset, command.data.reason, command.now)),
        ...saleEvents(asset, command, known),
      ),
  }),
  // This says when a second person is needed.
  (asset, { data }, { association }) =>
    data.salePrice !== undefined || isInService(asset) || isPriceAboveLimit(asset, getRules(association).costLimit),
);
