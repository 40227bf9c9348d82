import type { LogStatus } from '@jointly/event-store';
import type { Logger } from 'pino';

/** Writes to the server's output when the log, or its copy, stops or continues, and why. */
export function statusLogger(log: Logger): (status: LogStatus) => void {
  let lastState: LogStatus['state'] = 'running';
  return ({ state, error }) => {
    // A copy catches up between its fault and running again.
    if (state === lastState || state === 'catching-up') return;
    const wasFailing = lastState === 'retrying' || lastState === 'stopped';
    if (state === 'stopped') log.error({ error }, 'the event log has stopped');
    if (state === 'retrying') log.warn({ error }, 'the event log is unavailable');
    if (state === 'running' && wasFailing) log.warn('the event log is available again');
    lastState = state;
  };
}
