// The functions that define commands on a shared asset. `assetCommand` is for custodians and officers, and
// `assetApproval` for the pair of commands that approve or reject a proposal. `memberAssetCommand` is for commands in
// an enterprise's name. `leaverAssetCommand` is for what the system does when an enterprise leaves the association.
import { noSuch } from '../../../framework/refusals';
import { commandsOn } from '../../../joint-action/commands-on';
import { sharedAssetStream } from '../../../framework/streams';
import type { SharedAssetEvent } from '../events';
import { isShared } from '../rules/asset';
import type { Asset } from '../state/asset';

export const {
  command: assetCommand,
  approval: assetApproval,
  memberCommand: memberAssetCommand,
  leavingCommand: leaverAssetCommand,
} = commandsOn<Asset, SharedAssetEvent, 'assetId'>({
  id: 'assetId',
  idDescription: 'The asset, as `sharedAssets` lists it.',
  stream: sharedAssetStream,
  notFound: noSuch('asset', 'assetId'),
  isUnderway: isShared,
});
