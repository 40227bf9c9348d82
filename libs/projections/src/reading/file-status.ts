// Reads from the files how far projections have come, while no server runs.
import { existsSync, readFileSync } from 'node:fs';
import { openDatabase } from '@jointly/sqlite';
import { isDamage, type EventFeed, type Position } from '@jointly/event-store';
import { ifSet, type AssociationId } from '@jointly/kernel';
import { LogShortened, ProjectionFaulted } from '../errors';
import type { AnyProjection } from '../projection';
import { faultNotePath, projectionPath } from '../folding/projection-file';
import { readStops } from '../folding/stops';

/** The state of a projection's file, for people who look while no projector runs. */
export interface FileStatus {
  readonly projection: string;
  /** 0 if there is no file yet. */
  readonly position: Position;
  /** The log and restore epoch that it was folded from. */
  readonly foldedFrom?: string;
  /** Why it stopped, if it did. */
  readonly error?: string;
  /** Set if it stopped only for these associations. */
  readonly stoppedFor?: readonly AssociationId[];
}

/** Reads the state from the projection's file without changing it. A projector may run meanwhile. */
export function readFileStatus(directory: string, projection: AnyProjection): FileStatus {
  const path = projectionPath(directory, projection);
  const emptyStatus = { projection: projection.name, position: 0n };
  if (!existsSync(path)) return emptyStatus;
  const database = openDatabase(path, { readonly: true });
  try {
    const row = database.prepare('SELECT * FROM checkpoint').get() as CheckpointRow;
    const { position, log_id, restore_epoch, error } = row;
    const foldedFrom = `${log_id} ${restore_epoch}`;
    const status = { ...emptyStatus, position: BigInt(position), foldedFrom, ...ifSet({ error }) };
    const stoppedFor = readStops(database).map(({ association }) => association);
    return stoppedFor.length > 0 ? { ...status, stoppedFor } : status;
  } catch (error) {
    if (!isDamage(error)) throw error;
    return { ...emptyStatus, error: `${path} is damaged, and is made anew at the next start` };
  } finally {
    database.close();
  }
}

/** Lists the projections that have stopped. It opens no database, and so leaves no file behind. */
export const readFaults = (directory: string, projections: readonly AnyProjection[]): ProjectionFaulted[] =>
  projections.flatMap((projection) => {
    const path = faultNotePath(projectionPath(directory, projection));
    return existsSync(path) ? [new ProjectionFaulted(projection.name, readFileSync(path, 'utf8'))] : [];
  });

/**
 * Checks that the log has all events that read models were folded from. Only a restore may shorten the log, and it
 * begins another epoch. This must be checked before anything is folded again, since the evidence would be lost.
 * @throws LogShortened
 */
export async function requireWholeLog(
  feed: EventFeed,
  directory: string,
  projections: readonly AnyProjection[],
): Promise<void> {
  const { logId, restoreEpoch } = feed.identity;
  const head = await feed.head();
  const statuses = projections.map((projection) => readFileStatus(directory, projection));
  for (const { position, foldedFrom } of statuses)
    if (foldedFrom === `${logId} ${restoreEpoch}` && position > head) throw new LogShortened(Number(position - head));
}

interface CheckpointRow {
  readonly position: string;
  readonly log_id: string;
  readonly restore_epoch: number;
  readonly error: string | null;
}
