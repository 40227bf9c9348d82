// A reader's place in an association's log, and whether that place still exists.
import type { LogRows } from '@jointly/event-store';
import { logStream, readLeafBody, type AssociationId } from '@jointly/kernel';
import { decodeCursor, encodeCursor } from '../../core/graphql/types/connection';
import { badInput, Fault } from '../../core/http/fault';

export type FeedLog = Pick<LogRows, 'rows' | 'sizeOf' | 'inStream'>;

/** The sequence of a `LogRestored` event, and its epoch. */
type Restore = readonly [sequence: number, epoch: number];

interface Place {
  readonly sequence: number;
  /** The beginning of the event's hash. Each event has a salt, so no other event with this sequence has the same. */
  readonly mark: string;
  /** The restores up to this place. Two histories are the same until the first restore that only one of them has. */
  readonly restores: readonly Restore[];
}

const shortenLeaf = (leaf: Buffer | undefined): string => leaf?.toString('base64url', 0, 9) ?? '';

const latestEpoch = (restores: readonly Restore[]): number => restores.at(-1)?.[1] ?? 0;

const badCursor = (): Fault => badInput('after must be a cursor of this association’s feed.', { field: 'after' });

export class Cursors {
  private readonly restores: readonly Restore[];

  constructor(
    private readonly log: FeedLog,
    private readonly association: AssociationId,
  ) {
    this.restores = log
      .inStream(logStream(association))
      .map(({ sequence, body }) => [sequence, readLeafBody(body).data['epoch'] as number]);
  }

  /** The cursor of the place after an event. 0 is the beginning. */
  at(sequence: number, leaf = this.leafAt(sequence)): string {
    return encodeCursor([
      this.association,
      sequence,
      shortenLeaf(leaf),
      ...this.restores.filter(([at]) => at <= sequence).flat(),
    ]);
  }

  /** The sequence of the cursor's event; undefined if this log lacks it. @throws Fault BAD_USER_INPUT */
  find(cursor: string): number | undefined {
    const { sequence, mark } = this.read(cursor);
    return shortenLeaf(this.leafAt(sequence)) === mark ? sequence : undefined;
  }

  /** The error for a cursor that `find` does not find, once this server has caught up. */
  faultOf(cursor: string): Fault {
    const place = this.read(cursor);
    const divergesAt = this.findDivergence(place);
    // Each restore has an epoch above all earlier ones.
    const isAhead = latestEpoch(place.restores) > latestEpoch(this.restores);
    if (isAhead || (divergesAt === undefined && place.sequence > this.log.sizeOf(this.association)))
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
    const onlyIn = (one: readonly Restore[], other: readonly Restore[]) =>
      one.filter(([at, epoch]) => at <= sequence && !other.some(([, known]) => known === epoch));
    const differing = [...onlyIn(restores, this.restores), ...onlyIn(this.restores, restores)];
    return differing.length > 0 ? Math.min(...differing.map(([at]) => at)) : undefined;
  }

  private leafAt(sequence: number): Buffer | undefined {
    const [row] = this.log.rows(this.association, sequence, sequence);
    return row?.leaf;
  }

  private read(cursor: string): Place {
    const [association, sequence, mark, ...rest] = decodeCursor(cursor) ?? [];
    const numbers = rest.filter((one) => typeof one === 'number').filter((one) => one > 0);
    const isWellFormed = typeof sequence === 'number' && typeof mark === 'string' && numbers.length === rest.length;
    if (association !== this.association || !isWellFormed || (mark === '') !== (sequence === 0) || sequence < 0)
      throw badCursor();
    // The numbers are pairs of a restore's sequence and its epoch.
    const restores = numbers.flatMap((at, index): Restore[] => (index % 2 ? [] : [[at, numbers[index + 1] ?? 0]]));
    return { sequence, mark, restores };
  }
}
