import { getHeapStatistics } from 'node:v8';
import type { EventStore, Status } from '@jointly/event-store';
import type { RunningProcesses } from '@jointly/processes';
import type { CountEvents, ProjectionStatus } from '@jointly/projections';
import type { KeyStore } from '@jointly/privacy';
import { ifSet } from '@jointly/kernel';
import type { TokenVerifier } from '../sign-in/tokens';
import { Health, healthy, type HealthReport, type NamedHealth, type PartHealth } from './health-report';
import { LogProbe } from './log-health';

/** The parts of an installation whose health is reported. */
export interface Watched {
  readonly store: Pick<EventStore, 'head' | 'status'>;
  readonly clock: { status(): Status };
  readonly projections: ProjectionStatus;
  readonly processes: RunningProcesses;
  /** Counts the events between two positions of the log. */
  readonly count: CountEvents;
  readonly keys: Pick<KeyStore, 'fault'>;
  readonly verifier: Pick<TokenVerifier, 'providerFault'>;
  /** Keys that the log names and that are missing. */
  readonly lostKeys: ReadonlySet<string>;
}

/** Reports the health of an installation. If one read model has stopped, the others and all commands still work. */
export class EmbeddedHealth extends Health {
  private readonly probe: LogProbe;
  /** Other parts that run in this server, such as the one that sends messages to people. */
  readonly others: { readonly health: NamedHealth }[] = [];

  constructor(private readonly watched: Watched) {
    super();
    this.probe = new LogProbe(watched.store);
  }

  async report(): Promise<HealthReport> {
    const { ready: logReady, ...log } = await this.probe.check();
    const clock = { lag: 0, ...this.watched.clock.status() };
    const projections = this.reportProjections();
    const processes = [...this.reportProcesses(), ...this.others.map(({ health }) => health)];
    // The read models affect readiness only at the start. If one is rebuilt later, after damage, it reports an error,
    // but the server stays ready because the other read models still answer.
    const ready = logReady && clock.error === undefined && this.watched.projections.hasStarted;
    const heaps = { main: getHeapStatistics().used_heap_size, projections: this.watched.projections.heapBytes };
    const identityProvider = toPartHealth(this.watched.verifier.providerFault());
    return { ready, log, clock, keys: this.reportKeys(), identityProvider, projections, processes, heaps };
  }

  private reportProjections(): NamedHealth[] {
    return this.watched.projections.all(this.probe.head).map(({ projection, state, lagEvents, percent, error }) => ({
      name: projection,
      state,
      lag: lagEvents,
      ...ifSet({ percent, error }),
    }));
  }

  private reportProcesses(): NamedHealth[] {
    return this.watched.processes.status().map(({ position, ...status }) => ({
      ...status,
      lag: this.watched.count(position, this.probe.head),
    }));
  }

  private reportKeys(): HealthReport['keys'] {
    const fault = this.watched.keys.fault();
    if (fault !== undefined)
      return toPartHealth(
        `Nothing can be written to keys/: ${fault}. New people can't be registered; see to its disk.`,
      );
    const { size } = this.watched.lostKeys;
    if (size === 0) return healthy;
    const error = `${size} keys that the log names are missing in keys/. What they encrypted is shown as null. Put back the newest copy of keys/.`;
    return { ...healthy, error };
  }
}

const toPartHealth = (error: string | undefined): PartHealth =>
  error === undefined ? healthy : { state: 'retrying', lag: 0, error };
