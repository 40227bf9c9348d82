import type { EventOf, RecordedEventOfType } from '@jointly/kernel';
import type { ActionEditEvent } from '../../../party-states/entry/events';
import { collectEvents } from '../../../framework/collect';
import * as assetEvents from './asset';
import * as bookingEvents from './booking';
import * as ownershipEvents from './ownership';
import * as pastUseEvents from './past-use';
import * as runEvents from './run';
import * as upkeepEvents from './upkeep';
import * as usageEvents from './usage';

export * from './asset';
export * from './booking';
export * from './ownership';
export * from './past-use';
export * from './run';
export * from './upkeep';
export * from './usage';

export const sharedAssetEvents = collectEvents(
  assetEvents,
  bookingEvents,
  usageEvents,
  pastUseEvents,
  upkeepEvents,
  ownershipEvents,
  runEvents,
);

export type SharedAssetEvent = EventOf<typeof sharedAssetEvents> | ActionEditEvent;

/** A shared asset's event as the log stores it. */
export type RecordedSharedAssetEvent<Type extends SharedAssetEvent['type'] = SharedAssetEvent['type']> =
  RecordedEventOfType<SharedAssetEvent, Type>;
