import type { EventOf, RecordedEventOfType } from '@jointly/kernel';
import type { ActionEditEvent } from '../../../party-states/entry/events';
import { collectEvents } from '../../../framework/collect';
import * as guaranteeEvents from './guarantee';
import * as meetingEvents from './meeting';
import * as membershipEvents from './membership';
import * as spendingEvents from './spending';
import * as statutesEvents from './statutes';

export * from './guarantee';
export * from './meeting';
export * from './membership';
export * from './spending';
export * from './statutes';

export const consortiumEvents = collectEvents(
  statutesEvents,
  meetingEvents,
  membershipEvents,
  guaranteeEvents,
  spendingEvents,
);

/** The event of a corrected title is the same in every kind of joint action. */
export type ConsortiumEvent = EventOf<typeof consortiumEvents> | ActionEditEvent;

/** A consortium's event as the log stores it. */
export type RecordedConsortiumEvent<Type extends ConsortiumEvent['type'] = ConsortiumEvent['type']> =
  RecordedEventOfType<ConsortiumEvent, Type>;
