import type { ProcessStatus } from '@jointly/processes';

/** The health of one part of the installation. */
export interface PartHealth extends Pick<ProcessStatus, 'state' | 'error'> {
  /**
   * How far the part is behind, or 0 if it is up to date. The unit is seconds for the log, and events for the others.
   */
  readonly lag: number;
  /** Set while a read model is being prepared: how much of that is done, from 0 to 99. */
  readonly percent?: number;
  /** Set while messages fail: the reason for each failing channel. */
  readonly channels?: { readonly EMAIL?: string; readonly PHONE?: string };
  /** Only for notifications: when a push service last took one from this server since its start. */
  readonly lastSentAt?: string;
}

/** The health of a part without faults. */
export const healthy: PartHealth = { state: 'running', lag: 0 };

export type NamedHealth = PartHealth & { readonly name: string };

export interface HealthReport {
  /** Whether commands are recorded, and each read model has caught up since the start or has stopped. */
  readonly ready: boolean;
  readonly log: PartHealth;
  readonly clock: PartHealth;
  readonly keys: PartHealth;
  readonly identityProvider: PartHealth;
  readonly projections: readonly NamedHealth[];
  readonly processes: readonly NamedHealth[];
  /** The bytes in use on the heap of each thread. */
  readonly heaps: Readonly<Record<string, number>>;
}

/** Collects the health of all parts. */
export abstract class Health {
  abstract report(): Promise<HealthReport>;
}

export const partsOf = ({
  log,
  clock,
  keys,
  identityProvider,
  projections,
  processes,
}: HealthReport): NamedHealth[] => [
  { name: 'log', ...log },
  { name: 'clock', ...clock },
  { name: 'keys', ...keys },
  { name: 'identityProvider', ...identityProvider },
  ...projections,
  ...processes,
];

/** The status in one word: `impaired` if commands and queries are answered, but a part has an `error`. */
export function statusOf(report: HealthReport): 'ready' | 'impaired' | 'not ready' {
  if (!report.ready) return 'not ready';
  return partsOf(report).some(({ error }) => error !== undefined) ? 'impaired' : 'ready';
}
