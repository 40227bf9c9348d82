import { AssociationReopened } from '@jointly/domain';
import type { Process } from './process';
import type { Timers } from './timers';

/** The process that lets the deadlines of a reopened association pass again. */
export const resumingTimers = (timers: Pick<Timers, 'resume'>): Process => ({
  name: 'resuming-timers',
  ignores: ({ type }) => type !== AssociationReopened.type,
  handle: ({ association }) => timers.resume(association),
});
