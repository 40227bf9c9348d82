import type { EventOf, RecordedEvent } from '@jointly/kernel';
import type { TitleEvent } from '../../../parties/entry/events';
import type { PoolProgressTold } from '../../../parts/progress';
import { awardEvents } from './award';
import { commitmentEvents } from './commitment';
import { demandEvents } from './demand';
import { settlementEvents } from './settlement';
import { handOutEvents } from '../hand-out/events';
import { tenderEvents } from '../tender/events';
import { termsEvents } from './terms';

export * from './award';
export * from './commitment';
export * from './demand';
export * from './settlement';
export * from './terms';

export const bulkPurchaseEvents = [
  ...termsEvents,
  ...demandEvents,
  ...tenderEvents,
  ...awardEvents,
  ...commitmentEvents,
  ...settlementEvents,
  ...handOutEvents,
] as const;

export type BulkPurchaseEvent = EventOf<typeof bulkPurchaseEvents> | EventOf<typeof PoolProgressTold> | TitleEvent;

/** A purchase's event as the log stores it. */
export type RecordedBulkPurchaseEvent<Type extends BulkPurchaseEvent['type']> = RecordedEvent<
  Extract<BulkPurchaseEvent, { type: Type }>
>;
