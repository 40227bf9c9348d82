import { adviceOnStops, type ProjectionStatus } from '@jointly/projections';
import type { Logger } from 'pino';

/** Logs each fault of a read model once, when it begins. */
export function reportFaults(status: ProjectionStatus, log: Logger) {
  let loggedFaults: readonly string[] = [];
  status.onChange = (projections) => {
    const faults = projections.flatMap(({ projection: readModel, state, error, stops = [] }) => [
      ...stops.map((stop) => ({ readModel, state: 'stopped', ...stop })),
      ...(error === undefined ? [] : [{ readModel, state, error }]),
    ]);
    for (const fault of faults) {
      if (loggedFaults.includes(JSON.stringify(fault))) continue;
      if (fault.state === 'stopped') log.error(fault, `A read model has stopped. ${adviceOnStops}`);
      else log.warn(fault, 'a read model is held up');
    }
    loggedFaults = faults.map((fault) => JSON.stringify(fault));
  };
  return {
    stop(): void {
      status.onChange = undefined;
    },
  };
}
