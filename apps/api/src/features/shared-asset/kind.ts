// How shared assets appear in the list of joint actions and among people's tasks.
import type { AssetPhase } from '@jointly/domain';
import { fundingCommands, sharingOutCommands, type ActionStage, type Kind } from '../joint-actions/kind';
import { sharedAssetList, assetVisibility } from './asset.fields';
import { assetCommands, findAssetTasks, findBookingsToConfirm, listAssetSteps } from './tasks';
import { findNextBookings } from './coming-up';

const assetStages: Readonly<Record<AssetPhase, ActionStage>> = {
  PROPOSED: 'PREPARING',
  FUNDING: 'GATHERING',
  ACQUIRED: 'PREPARING',
  AVAILABLE: 'RUNNING',
  OUT_OF_SERVICE: 'RUNNING',
  RETIRED: 'CLOSED',
};

export const assetKind: Kind = {
  type: 'SharedAsset',
  targets: [assetCommands, fundingCommands, sharingOutCommands],
  visibility: assetVisibility,
  list: sharedAssetList,
  stages: assetStages,
  steps: listAssetSteps,
  comingUp: findNextBookings,
  tasks: [findAssetTasks, findBookingsToConfirm],
};
