import type { EventOf, RecordedEventOfType } from '@jointly/kernel';
import type { ActionEditEvent } from '../../../party-states/entry/events';
import type { PoolProgressTold } from '../../../parts/progress';
import * as handOutEvents from '../hand-out/events';
import * as tenderEvents from '../tender/events';
import { collectEvents } from '../../../framework/collect';
import * as awardEvents from './award';
import * as commitmentEvents from './commitment';
import * as demandEvents from './demand';
import * as deliveryEvents from './delivery';
import * as settlementEvents from './settlement';
import * as termsEvents from './terms';

export * from './award';
export * from './commitment';
export * from './demand';
export * from './delivery';
export * from './settlement';
export * from './terms';

export const bulkPurchaseEvents = collectEvents(
  termsEvents,
  demandEvents,
  tenderEvents,
  awardEvents,
  commitmentEvents,
  deliveryEvents,
  settlementEvents,
  handOutEvents,
);

export type BulkPurchaseEvent = EventOf<typeof bulkPurchaseEvents> | EventOf<typeof PoolProgressTold> | ActionEditEvent;

/** A purchase's event as the log stores it. */
export type RecordedBulkPurchaseEvent<Type extends BulkPurchaseEvent['type']> = RecordedEventOfType<
  BulkPurchaseEvent,
  Type
>;
