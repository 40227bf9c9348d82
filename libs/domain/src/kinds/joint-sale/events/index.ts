import type { DataOfType, EventOf } from '@jointly/kernel';
import type { ActionEditEvent } from '../../../party-states/entry/events';
import type { PoolProgressTold } from '../../../parts/progress';
import { collectEvents } from '../../../framework/collect';
import * as contractEvents from './contract';
import * as priceEvents from './corrected-prices';
import * as termsEvents from './corrected-terms';
import * as dateEvents from './dates';
import * as deliveryEvents from './delivery';
import * as knownBuyerEvents from './known-buyer';
import * as proceedsEvents from './proceeds';

export * from './contract';
export * from './corrected-prices';
export * from './corrected-terms';
export * from './dates';
export * from './delivery';
export * from './known-buyer';
export * from './proceeds';
export * from './terms';

export const jointSaleEvents = collectEvents(
  contractEvents,
  dateEvents,
  deliveryEvents,
  proceedsEvents,
  termsEvents,
  priceEvents,
  knownBuyerEvents,
);

/** Other kinds of joint action also have the events of the pool's progress and of a corrected title. */
export type JointSaleEvent = EventOf<typeof jointSaleEvents> | EventOf<typeof PoolProgressTold> | ActionEditEvent;

/** The data of the event of this type. */
export type SaleData<Type extends JointSaleEvent['type']> = DataOfType<JointSaleEvent, Type>;
