// How the acquisition of an asset is recorded, corrected and approved.
import { accept, optional, orThrow } from '@jointly/kernel';
import { bookOwnerCanAct, requiresRole, getRules, mayKeepBooks, type AssociationLookups } from '../../../../authority';
import { secondPersonRefusal } from '../../../../framework/approval';
import { noSuch } from '../../../../framework/refusals';
import { withSameFigures } from '../../../../framework/replacing';
import { supplierIsKnown, withCreditor } from '../../../../joint-action/creditor';
import { evidenceSchema } from '../../../../parts/evidence';
import type { SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import {
  acquisitionEvents,
  acquisitionRules,
  completeAcquisition,
  priceRefusal,
  purchaseFields,
} from '../../rules/acquisition';
import type { AssetRule } from '../../rules/asset';
import { sumFullValue } from '../../rules/depreciation';
import { isInBooks } from '../../rules/depreciation-entries';
import type { Asset } from '../../state/asset';
import { assetCommand } from '../asset-command';

/** A debt outlives the asset. So after the retirement, a correction can still change whether it was already owned. */
function retiredRefusal(asset: Asset, isAlreadyOwned: boolean | undefined) {
  const changesChoice = isInBooks(asset) && isAlreadyOwned === !asset.acquisition.isAlreadyOwned;
  return asset.retiredAt && !changesChoice ? refusal('ASSET_RETIRED') : undefined;
}

const isCorrectable: AssetRule<{ readonly isAlreadyOwned?: boolean }> = (asset, { data }) =>
  retiredRefusal(asset, data.isAlreadyOwned);

export const RecordAcquisition = assetCommand({
  type: 'RecordAcquisition',
  mayBeRecordedLater: true,
  description:
    'A coordinator records that the asset was acquired at `occurredAt`: bought, lent, donated or already owned. If it cost more than the association’s limit, another person has to approve it first. Recording it again corrects it, from the price to the supplier. The day of the acquisition, the due date and `isAlreadyOwned` stay, unless others are given. The price of an asset that an enterprise or an institution owns is not posted to the books. It takes two people above the association’s limit.',
  fields: {
    ...purchaseFields,
    evidence: optional(evidenceSchema, 'The invoice or the contract.'),
  },
  lookups: withCreditor,
  allowed: [requiresRole('COORDINATOR'), bookOwnerCanAct, supplierIsKnown],
  allowedWhenClosed: true,
  rules: [isCorrectable, ...acquisitionRules],
  replacesWaiting: withSameFigures,
  decide: (command, asset, known) => {
    const { acquisition: earlierAcquisition } = asset;
    // Without an `occurredAt`, a command gets the present time.
    const isDateGiven = command.occurredAt !== command.now;
    const acquiredAt = earlierAcquisition && !isDateGiven ? earlierAcquisition.acquiredAt : command.occurredAt;
    const data = completeAcquisition(asset, { ...command.data, acquiredAt }, command.now, known);

    const { costLimit } = getRules(known.association);
    const newPrice = sumFullValue(data);
    // The earlier price counts too. If it was above the limit, one person can't lower it alone.
    const earlierPrice = earlierAcquisition ? sumFullValue(earlierAcquisition) : newPrice;
    const isAboveLimit = Math.max(newPrice, earlierPrice) > costLimit.minor;
    const needsApproval = !data.isOthers && isAboveLimit;
    if (needsApproval) return accept<SharedAssetEvent>({ type: 'AcquisitionRecorded', data });
    return accept(...acquisitionEvents(asset, data, command.now));
  },
});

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

const isStillCorrectable: AssetRule = (asset) =>
  retiredRefusal(asset, asset.recorded && Boolean(asset.recorded.isAlreadyOwned));

export const ApproveAssetPrice = assetCommand({
  type: 'ApproveAssetPrice',
  description:
    'Another person approves an asset’s price that is above the association’s limit. The asset then counts as acquired.',
  isStep: true,
  allowed: mayKeepBooks,
  allowedWhenClosed: true,
  rules: [isStillCorrectable, isProposedByAnother, isStillApprovedByOwner],
  decide: ({ now }, asset) => {
    const { by: _, ...data } = requireRecordedPrice(asset);
    return accept(...acquisitionEvents(asset, data, now));
  },
});
