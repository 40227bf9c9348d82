import type { EventRegistry } from '@jointly/kernel';
import type { EventFeed, Position, SnapshotReader } from '@jointly/event-store';
import type { CountEvents } from './count-events';
import type { AnyProjection } from '../projection';
import type { ProjectionProgress } from './projector';
import type { Rest } from './rest';

/** The status of all projections of a directory. `head` is the end of the log as far as the projector knows. */
export interface ProgressReport {
  readonly head: Position;
  readonly projections: readonly ProjectionProgress[];
  /** The bytes in use on the heap of the folding thread. */
  readonly heapBytes: number;
  /** The projections whose file was replaced by a rebuilt one since the last report. */
  readonly replaced?: readonly string[];
}

export interface ProjectionOptions {
  readonly feed: EventFeed;
  readonly registry: EventRegistry;
  /** The directory of the projections' files, which is created if necessary. */
  readonly directory: string;
  readonly projections: readonly AnyProjection[];
  readonly onProgress: (report: ProgressReport) => void;
  /** The most events per transaction. */
  readonly batchSize?: number;
  /** The names of projections whose file is damaged. Each is removed from here when its file is made again. */
  readonly damaged?: Set<string>;
  /** Snapshots of the aggregates' streams, if they are kept. */
  readonly snapshots?: SnapshotReader;
  /** Without it, the projections don't pause at the end of the log. */
  readonly rest?: Rest;
  /** Counts the events between two positions. It is absent if the log's positions have no gaps. */
  readonly count?: CountEvents;
  /** The end of the log when the server started. The feed ends before it while a copy of the log is being filled. */
  readonly endAtStart?: Position;
  /** The name of a projection that all readers need. If several are far behind, this one catches up first. */
  readonly first?: string;
}
