// Computes the state of an asset from its events. After each event, `withDelegate` remembers who acted for an
// enterprise, and `withoutOldBookings` keeps the state small. `withUnconfirmedCommands` keeps track of the commands
// from signed papers that wait for a second person.
import type { RecordedEvent } from '@jointly/kernel';
import { withDelegate } from '../../../../authority/delegates';
import { withUnconfirmedCommands } from '../../../../authority/unconfirmed-commands';
import { forInertEvents } from '../../../../framework/collect';
import { evolveByType, unchanged } from '../../../../framework/fold-table';
import { withCorrectedCluster } from '../../../../parts/title';
import { sharedAssetEvents, type SharedAssetEvent } from '../../events';
import { withoutOldBookings } from '../old-bookings';
import type { Asset, SharedAssetState } from '../asset';
import { assetFolds } from './asset';
import { bookingFolds } from './booking';
import { ownershipFolds } from './ownership';
import { pastUseFolds } from './past-use';
import { runFolds } from './run';
import { upkeepFolds } from './upkeep';
import { usageFolds } from './usage';

export const evolveSharedAsset = withUnconfirmedCommands(
  (state: SharedAssetState, event: RecordedEvent<SharedAssetEvent>): Asset => {
    const asset = withDelegate(applyEvent(state, event), event);
    return withoutOldBookings(asset, event);
  },
);

const applyEvent = evolveByType<SharedAssetState, SharedAssetEvent>({
  ...assetFolds,
  ClusterCorrected: withCorrectedCluster,
  // The title is not part of the state.
  TitleCorrected: unchanged,
  TextEdited: unchanged,
  ...bookingFolds,
  ...usageFolds,
  ...pastUseFolds,
  ...upkeepFolds,
  ...ownershipFolds,
  ...runFolds,
  ...forInertEvents(sharedAssetEvents, unchanged),
});
