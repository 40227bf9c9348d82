// No deadline passes while an association is closed, so its timers are put off without an end.
import { AssociationReopened } from '@jointly/domain';
import type { Process } from './process';
import type { Timers } from './timers';

/** The process that sets these timers to their real deadlines again when the association is reopened. */
export const resumingTimers = (timers: Pick<Timers, 'resume'>): Process => ({
  name: 'resuming-timers',
  ignores: ({ type }) => type !== AssociationReopened.type,
  handle: ({ association }) => timers.resume(association),
});
