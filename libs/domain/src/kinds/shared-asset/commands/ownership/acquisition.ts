// How an asset is acquired and put into service.
import { accept, ifSet, optional, orThrow, recordAs, type Instant, type Money } from '@jointly/kernel';
import { bookOwnerCanAct, requiresRole, getRules, mayKeepBooks, type AssociationLookups } from '../../../../authority';
import { secondPersonRefusal } from '../../../../framework/approval';
import { noSuch } from '../../../../framework/refusals';
import { withSameFigures } from '../../../../framework/replacing';
import { areValidAmounts } from '../../../../joint-action/amounts';
import { supplierDebt, creditorFields, supplierIsKnown, withCreditor } from '../../../../joint-action/creditor';
import { evidenceSchema } from '../../../../parts/evidence';
import { AssetAcquired, AssetCommissioned, type SharedAssetEvent, type RecordedSharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import type { AssetRule } from '../../rules/asset';
import { costRefusal } from '../../rules/costs';
import { sumFullValue, sumPriceAndGrants } from '../../rules/depreciation';
import { depreciationEvents } from '../../rules/depreciation-entries';
import { fitsTheMeter } from '../../rules/meter';
import type { Asset } from '../../state/asset';
import { assetCommand } from '../asset-command';

const isPlausiblePrice: AssetRule<{ readonly price: Money; readonly salvage: Money }> = (_asset, { data }) =>
  data.salvage.minor <= data.price.minor ? undefined : refusal('SALVAGE_ABOVE_PRICE');

/** The price, and what grants paid in addition to it. */
type Bill = Parameters<typeof sumPriceAndGrants>[0];

/**
 * Returns a refusal if a consortium owns the asset and may not spend this price. The price replaces any earlier one, so
 * the earlier acquisition is left out of the total.
 */
const priceRefusal = ({ acquisition: _, ...asset }: Asset, bill: Bill, known: AssociationLookups) =>
  costRefusal(asset, sumPriceAndGrants(bill), known);

const isApprovedByOwner: AssetRule<Bill, AssociationLookups> = (asset, { data }, known) =>
  priceRefusal(asset, data, known);

const { price, salvage, lifeYears, granted, donated } = AssetAcquired.schema.properties;

export const RecordAcquisition = assetCommand({
  type: 'RecordAcquisition',
  mayBeRecordedLater: true,
  description:
    'A coordinator records that the asset was acquired at `occurredAt`: bought, lent or donated. If it cost more than the association’s limit, another person has to approve it first. Recording it again corrects it, from the price to the supplier. The day of the acquisition and the due date stay, unless others are given. The price of an asset that an enterprise or an institution owns is not posted to the books. It takes two people above the association’s limit.',
  fields: {
    price,
    salvage,
    lifeYears,
    granted,
    donated,
    ...creditorFields,
    evidence: optional(evidenceSchema, 'The invoice or the contract.'),
  },
  lookups: withCreditor,
  allowed: [requiresRole('COORDINATOR'), bookOwnerCanAct, supplierIsKnown],
  rules: [areValidAmounts('price', 'salvage', 'granted', 'donated'), isPlausiblePrice, isApprovedByOwner],
  replacesWaiting: withSameFigures,
  decide: (command, asset, known) => {
    const { owner, acquisition: earlierAcquisition } = asset;
    // The association does not pay for somebody else's asset. So the price is not in its book and needs no approval.
    const isOwnedByOthers = owner.kind === 'ENTERPRISE' || owner.kind === 'INSTITUTION';
    const ownerField = isOwnedByOthers ? { isOthers: true as const } : {};

    // Without an `occurredAt`, a command gets the present time.
    const isDateGiven = command.occurredAt !== command.now;
    const acquiredAt = earlierAcquisition && !isDateGiven ? earlierAcquisition.acquiredAt : command.occurredAt;

    // A correction keeps the earlier due date, unless it names another.
    const dataWithDueDate = { ...ifSet({ dueAt: earlierAcquisition?.dueAt }), ...command.data };
    const debt = supplierDebt({ ...command, data: dataWithDueDate }, known);
    const { dueAt: _, ...acquisitionInput } = command.data;
    const data = { ...acquisitionInput, ...debt, ...ownerField, acquiredAt };

    const { costLimit } = getRules(known.association);
    const newPrice = sumFullValue(acquisitionInput);
    // The earlier price counts too. If it was above the limit, one person can't lower it alone.
    const earlierPrice = earlierAcquisition ? sumFullValue(earlierAcquisition) : newPrice;
    const isAboveLimit = Math.max(newPrice, earlierPrice) > costLimit.minor;
    const needsApproval = !isOwnedByOthers && isAboveLimit;
    if (needsApproval) return accept<SharedAssetEvent>({ type: 'AcquisitionRecorded', data });
    return accept(...acquisitionEvents(asset, data, command.now));
  },
});

/** Returns the fields that name the earlier price and gift, if they are in the books. Only such a price has an `itemId`. */
function replacedFields({ acquisition }: Asset) {
  if (acquisition?.itemId === undefined) return {};
  const { itemId, supplierId, donated, acquiredAt: datedAt } = acquisition;
  return {
    replaces: { itemId, amount: sumPriceAndGrants(acquisition), ...ifSet({ supplierId }) },
    ...(donated && { replacesGift: { amount: donated, datedAt } }),
  };
}

/**
 * Returns the events by which an acquisition takes effect, at once or after its approval. If it corrects an earlier
 * acquisition, they reverse the earlier price in the books and correct the depreciation.
 */
function acquisitionEvents(
  asset: Asset,
  data: RecordedSharedAssetEvent<'AssetAcquired'>['data'],
  now: Instant,
): readonly SharedAssetEvent[] {
  if (data.isOthers) return [{ type: 'AssetAcquired', data: { ...data, ...replacedFields(asset) } }];
  const acquired = { ...data, ...replacedFields(asset), isDepreciatedMonthly: true as const };
  const acquisition = { ...acquired, depreciatedUntil: data.acquiredAt };
  return [{ type: 'AssetAcquired', data: acquired }, ...depreciationEvents({ ...asset, acquisition }, now)];
}

/** A price must wait for approval (`recorded`), and the approver must not be the person who entered it. */
const isProposedByAnother: AssetRule = ({ recorded }, { actor }) =>
  secondPersonRefusal(actor, recorded ?? noSuch('proposal', 'assetId'));

const requireRecordedPrice = ({ recorded }: Asset) => orThrow(recorded, 'the price that waits for approval');

/**
 * Checks the consortium's limit on spending again, since other costs may have been approved since the price was
 * recorded.
 */
const isStillApprovedByOwner: AssetRule<unknown, AssociationLookups> = (asset, _command, known) =>
  priceRefusal(asset, requireRecordedPrice(asset), known);

export const ApproveAssetPrice = assetCommand({
  type: 'ApproveAssetPrice',
  description:
    'Another person approves an asset’s price that is above the association’s limit. The asset then counts as acquired.',
  isStep: true,
  allowed: mayKeepBooks,
  rules: [isProposedByAnother, isStillApprovedByOwner],
  decide: ({ now }, asset) => {
    const { by: _, ...data } = requireRecordedPrice(asset);
    return accept(...acquisitionEvents(asset, data, now));
  },
});

const isAcquiredAndNew: AssetRule = ({ acquisition, commissionedAt }) => {
  if (!acquisition) return refusal('NOT_ACQUIRED');
  return commissionedAt ? refusal('ALREADY_COMMISSIONED') : undefined;
};

export const CommissionAsset = assetCommand({
  type: 'CommissionAsset',
  description:
    'A coordinator puts the asset into service. It can then be booked. One person is enough: members see its prices and rules before they book.',
  fields: AssetCommissioned.schema.properties,
  allowed: [requiresRole('COORDINATOR')],
  rules: [isAcquiredAndNew, fitsTheMeter],
  decide: recordAs('AssetCommissioned'),
});
