import type { DataOfType, EventOf } from '@jointly/kernel';
import type { ActionEditEvent } from '../../../party-states/entry/events';
import type { PoolProgressTold } from '../../../parts/progress';
import { collectEvents } from '../../../framework/collect';
import * as billing from './billing';
import * as comparedAgain from './compared-again';
import * as corrections from './corrections';
import * as empties from './empties';
import * as extras from './extras';
import * as newerPrices from './newer-prices';
import * as ordering from './ordering';
import * as places from './places';

export const roundEvents = collectEvents(
  ordering,
  places,
  billing,
  empties,
  corrections,
  extras,
  newerPrices,
  comparedAgain,
);
export type RoundEvent = EventOf<typeof roundEvents> | EventOf<typeof PoolProgressTold> | ActionEditEvent;

/** The data of the event of this type. */
export type RoundData<Type extends RoundEvent['type']> = DataOfType<RoundEvent, Type>;
