// Nobody can pay while the association is closed, so those days count against nobody.
import { sumBy } from 'es-toolkit';
import { earliest, later, latest, millisecondsBetween, type Instant } from '@jointly/kernel';
import type { SimulatedWorld } from '../simulated-world';
import { findLastMoment } from './due-days';

export interface Closure {
  readonly closedAt: Instant;
  readonly reopenedAt: Instant;
}

export function listClosures({ log }: SimulatedWorld): Closure[] {
  const listTimes = (type: string) => log.filter((event) => event.type === type).map(({ recordedAt }) => recordedAt);
  const reopenings = listTimes('AssociationReopened');
  return listTimes('AssociationClosed').map((closedAt, nth) => ({ closedAt, reopenedAt: reopenings[nth]! }));
}

/** Moves `end` back by the closed days since `start`. The day of a closing still counts, and that of a reopening does not. */
export function withoutClosedDays(start: Instant, end: Instant, closures: readonly Closure[], timeZone: string) {
  const endOfDay = (at: Instant) => findLastMoment(later(at, 1), timeZone);
  const closedMs = sumBy(closures, ({ closedAt, reopenedAt }) =>
    Math.max(0, millisecondsBetween(latest(start, endOfDay(closedAt)), endOfDay(earliest(end, reopenedAt)))),
  );
  return later(end, -closedMs);
}
