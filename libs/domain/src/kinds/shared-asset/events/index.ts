import type { EventOf, RecordedEvent } from '@jointly/kernel';
import type { TitleEvent } from '../../../parties/entry/events';
import { assetEvents } from './asset';
import { bookingEvents } from './booking';
import { ownershipEvents } from './ownership';
import { runEvents } from './run';
import { upkeepEvents } from './upkeep';
import { usageEvents } from './usage';

export * from './asset';
export * from './booking';
export * from './ownership';
export * from './run';
export * from './upkeep';
export * from './usage';

export const sharedAssetEvents = [
  ...assetEvents,
  ...bookingEvents,
  ...usageEvents,
  ...upkeepEvents,
  ...ownershipEvents,
  ...runEvents,
] as const;

export type SharedAssetEvent = EventOf<typeof sharedAssetEvents> | TitleEvent;

/** A shared asset's event as the log stores it. */
export type RecordedSharedAssetEvent<Type extends SharedAssetEvent['type'] = SharedAssetEvent['type']> = RecordedEvent<
  Extract<SharedAssetEvent, { type: Type }>
>;
