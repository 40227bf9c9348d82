// The cursors of the event feed. A cursor is a reader's place in an association's log. If the log is restored from a
// backup, later events are lost and their numbers are used again. So a cursor has more than a number: it lets the
// server notice that its place is gone, and tell the reader up to which event the two histories agree.
import type { LogRows } from '@jointly/event-store';
import { logStream, readLeafBody, type AssociationId } from '@jointly/kernel';
import { decodeCursor, encodeCursor } from '../../core/graphql/types/connection';
import { badInput, Fault } from '../../core/http/fault';

export type FeedLog = Pick<LogRows, 'rows' | 'sizeOf' | 'inStream'>;

/** A `LogRestored` event. `sequence` is its number in the log. `epoch` identifies the restore, and rises with each. */
interface Restore {
  readonly sequence: number;
  readonly epoch: number;
}

interface Place {
  readonly sequence: number;
  /** The beginning of the event's hash. Each event has a salt, so events with the same sequence differ in it. */
  readonly mark: string;
  /** The restores up to this place. Two histories are the same until the first restore that only one of them has. */
  readonly restores: readonly Restore[];
}

/** Makes the `mark` of a place. A leaf is an event's hash in the log's hash tree. */
const shortenLeaf = (leaf: Buffer | undefined): string => leaf?.toString('base64url', 0, 9) ?? '';

const latestEpoch = (restores: readonly Restore[]): number => restores.at(-1)?.epoch ?? 0;

/** The restores of one history that another history does not have. */
const listUnshared = (restores: readonly Restore[], otherRestores: readonly Restore[]): Restore[] =>
  restores.filter(({ epoch }) => !otherRestores.some((restore) => restore.epoch === epoch));

const isPositiveNumber = (value: unknown): value is number => typeof value === 'number' && value > 0;

const badCursor = (): Fault => badInput('after must be a cursor of this association’s feed.', { field: 'after' });

export class Cursors {
  private readonly restores: readonly Restore[];

  constructor(
    private readonly log: FeedLog,
    private readonly association: AssociationId,
  ) {
    this.restores = log
      .inStream(logStream(association))
      .map(({ sequence, body }) => ({ sequence, epoch: readLeafBody(body).data['epoch'] as number }));
  }

  /** The cursor of the place after an event. 0 is the beginning. */
  at(sequence: number, leaf = this.leafAt(sequence)): string {
    const earlierRestores = this.restores.filter((restore) => restore.sequence <= sequence);
    const restoreNumbers = earlierRestores.flatMap((restore) => [restore.sequence, restore.epoch]);
    return encodeCursor([this.association, sequence, shortenLeaf(leaf), ...restoreNumbers]);
  }

  /** Returns the number of the cursor's event, or undefined if this log lacks it. @throws Fault BAD_USER_INPUT */
  find(cursor: string): number | undefined {
    const { sequence, mark } = this.read(cursor);
    const isSameEvent = shortenLeaf(this.leafAt(sequence)) === mark;
    return isSameEvent ? sequence : undefined;
  }

  /** The error for a cursor that `find` does not find, once this server has caught up. */
  faultOf(cursor: string): Fault {
    const place = this.read(cursor);
    const divergesAt = this.findDivergence(place);
    // Each restore has an epoch above all earlier ones.
    const hasNewerRestore = latestEpoch(place.restores) > latestEpoch(this.restores);
    const isPastEnd = divergesAt === undefined && place.sequence > this.log.sizeOf(this.association);
    if (hasNewerRestore || isPastEnd)
      return new Fault('UNAVAILABLE', 'This server’s log has not reached the cursor yet. Try again in a moment.', 503, {
        retryAfter: 1,
      });
    // Without a recorded restore, the log was replaced in another way, and nobody knows what is left of it.
    const lastSequence = divergesAt === undefined ? 0 : divergesAt - 1;
    const message = `The log was restored from a backup, and its events after number ${lastSequence} are lost. Discard them, and continue after the cursor in this error.`;
    return new Fault('CURSOR_VOID', message, 200, { lastSequence, cursor: this.at(lastSequence) });
  }

  /** The sequence of the first restore that only the reader's history or only this log has. */
  private findDivergence({ sequence, restores }: Place): number | undefined {
    const unsharedRestores = [...listUnshared(restores, this.restores), ...listUnshared(this.restores, restores)];
    const sequences = unsharedRestores
      .filter((restore) => restore.sequence <= sequence)
      .map((restore) => restore.sequence);
    return sequences.length > 0 ? Math.min(...sequences) : undefined;
  }

  private leafAt(sequence: number): Buffer | undefined {
    const [row] = this.log.rows(this.association, sequence, sequence);
    return row?.leaf;
  }

  private read(cursor: string): Place {
    const [association, sequence, mark, ...rest] = decodeCursor(cursor) ?? [];
    if (association !== this.association) throw badCursor();
    if (typeof sequence !== 'number' || sequence < 0 || typeof mark !== 'string') throw badCursor();
    // The beginning of the log is the only place without an event, and so without a mark.
    const isBeginning = sequence === 0;
    const hasMark = mark !== '';
    if (isBeginning && hasMark) throw badCursor();
    if (!isBeginning && !hasMark) throw badCursor();
    if (!rest.every(isPositiveNumber)) throw badCursor();
    // The remaining numbers are pairs of a restore's sequence and its epoch.
    const restores: Restore[] = [];
    for (const [index, restoreSequence] of rest.entries()) {
      if (index % 2 === 0) restores.push({ sequence: restoreSequence, epoch: rest[index + 1] ?? 0 });
    }
    return { sequence, mark, restores };
  }
}
