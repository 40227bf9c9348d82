// Defines commands on a shared asset, for its custodians (`assetCommand`) and for enterprises.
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
