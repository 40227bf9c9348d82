// Computes the read model of shared assets from their events.
import {
  funding,
  isAboutConfirmation,
  sharedAsset,
  type FundingEvent,
  type SharedAssetEvent,
  type SharedAssetState,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import { defineProjection, type Recorded, type StreamStates } from '@jointly/projections';
import { applyFold, type FoldsInto } from '../documents';
import { toAsset } from './asset';
import { assetFolds } from './folds/asset';
import { bookingFolds } from './folds/booking';
import { ownershipFolds } from './folds/ownership';
import { pastUseFolds } from './folds/past-use';
import { runFolds } from './folds/run';
import { upkeepFolds } from './folds/upkeep';
import { usageFolds } from './folds/usage';
import { tables, type AssetTables } from './tables';

const folds: FoldsInto<AssetTables, SharedAssetEvent> = {
  ...assetFolds,
  ...bookingFolds,
  ...usageFolds,
  ...pastUseFolds,
  ...upkeepFolds,
  ...ownershipFolds,
  ...runFolds,
};

/** The read model of shared assets: their calendars, readings, bills and costs. */
export const sharedAssets = defineProjection({
  name: 'shared-assets',
  foldVersion: 14,
  categories: [sharedAsset.category, funding.category],
  aggregates: [sharedAsset],
  tables,
  fold(event: Recorded<SharedAssetEvent | FundingEvent>, tables, { after }: StreamStates<SharedAssetState>) {
    // What waits for confirmation is shown as a proposal, and changes nothing here.
    if (isAboutConfirmation(event)) return;
    if ('fundingId' in event.data) return markFundingBegun(event.data.action, tables);
    // The other events of a funding are about changes that wait for approval. They change nothing here either.
    if (parseStreamId(event.stream).category === funding.category) return;
    const assetEvent = event as Recorded<SharedAssetEvent>;
    applyFold(folds, assetEvent, tables);
    const assetId = parseStreamId(assetEvent.stream).id;
    // `assets` contains what lists show, and `files` contains the details that lists do not need. What lists show is made
    // from these details and from the state after the event.
    const details = tables.files.getOrThrow(assetId);
    tables.assets.putLazily(assetId, () => toAsset(after, details, assetEvent));
  },
});

/** Notes that people were asked to fund the asset. The funding itself has a read model of its own. */
function markFundingBegun({ kind, id }: FundingEvent['data']['action'], tables: AssetTables): void {
  if (kind !== sharedAsset.category) return;
  tables.files.update(id, { isFunded: true });
  tables.assets.update(id, (asset) => ({ phase: asset.phase === 'PROPOSED' ? 'FUNDING' : asset.phase }));
}
