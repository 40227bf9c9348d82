import { leafBody, NamedError, orThrow, type AssociationId, type StoredEvent } from '@jointly/kernel';
import { RevisionConflict } from './errors';
import { upToHead } from './follow';
import type { EventFeed, EventStore, Position, SequencedEvent } from './port';
import { appendLimit } from './append-size';

/** The two logs differ: the target is the copy of another log, or somebody wrote to one of them during the copy. */
export class LogsDiffer extends NamedError {
  constructor(difference: string) {
    super(
      `The two logs differ: ${difference}. Stop every server that writes to them, and copy to a log that holds nothing.`,
    );
  }
}

export interface LogCopy {
  readonly from: EventFeed;
  readonly to: Pick<EventStore, 'append'>;
  /** Reads the log that `to` writes. */
  readonly target: EventFeed;
  /** Called with the position in `from` up to which events have been copied. */
  readonly onProgress?: (position: Position) => void;
}

/**
 * Copies every event of one log to another in the order of the whole log, and then compares the two logs event by
 * event. The order between associations stays the same, and so do every association's sequence numbers and hash
 * tree. If the target holds the log's first events already, only the rest is copied, so that an interrupted copy
 * continues where it stopped. Nobody may write to either log during the copy.
 * @returns the number of events in both logs
 * @throws LogsDiffer
 */
export async function copyLog({ from, to, target, onProgress }: LogCopy): Promise<number> {
  const alreadyCopied = await compareLogs(from, target);
  onProgress?.(alreadyCopied.position);
  for await (const { events, through } of upToHead(from, alreadyCopied.position)) {
    // Each append waits for the previous one. So a failure leaves no gap, and the target always holds the beginning of
    // the log.
    for (const run of splitIntoAppends(events)) await append(run, to);
    onProgress?.(through);
  }
  const sharedEvents = await compareLogs(from, target);
  if (sharedEvents.next) throw new LogsDiffer(`the copy lacks ${describeEvent(sharedEvents.next)}`);
  return sharedEvents.count;
}

async function append(run: readonly StoredEvent[], to: LogCopy['to']): Promise<void> {
  const { stream, revision } = orThrow(run[0], 'the first event of an append');
  await to.append({ stream, expected: revision - 1, events: run }).catch((error: unknown) => {
    if (!(error instanceof RevisionConflict)) throw error;
    throw new LogsDiffer(`somebody else writes to ${stream} of the target`);
  });
}

interface SharedBeginning {
  readonly count: number;
  /** The position in `from` of the last event that both logs have. */
  readonly position: Position;
  /** The first event of `from` that the target lacks. */
  readonly next: SequencedEvent | undefined;
}

/**
 * Finds out how much of the beginning of `from` the target holds.
 * @throws LogsDiffer when it holds anything else
 */
async function compareLogs(from: EventFeed, target: EventFeed): Promise<SharedBeginning> {
  const originals = readAllEvents(from);
  let count = 0;
  let position = 0n;
  let original = await originals.next();
  for await (const copy of readAllEvents(target)) {
    if (original.done || !isCopy(copy, original.value))
      throw await explainDifference(from, target, copy, original.value);
    count++;
    position = original.value.position;
    original = await originals.next();
  }
  await originals.return(undefined);
  return { count, position, next: original.value };
}

/** `leafBody` is the exact text of an event that is stored and hashed. */
const isCopy = (copy: SequencedEvent, original: SequencedEvent): boolean =>
  copy.sequence === original.sequence && leafBody(copy) === leafBody(original);

async function explainDifference(
  from: EventFeed,
  target: EventFeed,
  copy: SequencedEvent,
  original: SequencedEvent | undefined,
): Promise<LogsDiffer> {
  const sourceAssociations = await listAssociations(from);
  const unknownAssociations = [...(await listAssociations(target))]
    .filter((association) => !sourceAssociations.has(association))
    .sort();
  if (unknownAssociations.length > 0)
    return new LogsDiffer(`the target has events of ${unknownAssociations.join(', ')}, and the source has none`);
  if (!original) return new LogsDiffer(`the target goes on with ${describeEvent(copy)}`);
  return new LogsDiffer(`the target has ${describeEvent(copy)} where ${describeEvent(original)} belongs`);
}

const describeEvent = ({ association, sequence, stream }: SequencedEvent): string =>
  `event ${sequence} of ${association} (${stream})`;

async function listAssociations(feed: EventFeed): Promise<Set<AssociationId>> {
  const associations = new Set<AssociationId>();
  for await (const { association } of readAllEvents(feed)) associations.add(association);
  return associations;
}

async function* readAllEvents(feed: EventFeed): AsyncGenerator<SequencedEvent, undefined> {
  for await (const { events } of upToHead(feed, 0n)) yield* events;
  return undefined;
}

/** Groups consecutive events of one stream, up to the limit of one append. */
function* splitIntoAppends(events: readonly SequencedEvent[]): Generator<StoredEvent[]> {
  let run: StoredEvent[] = [];
  let bytes = 0;
  for (const { sequence: _sequence, position: _position, ...event } of events) {
    const size = Buffer.byteLength(leafBody(event));
    const fitsIntoRun = run[0]?.stream === event.stream && bytes + size <= appendLimit;
    if (run.length > 0 && !fitsIntoRun) {
      yield run;
      run = [];
      bytes = 0;
    }
    run.push(event);
    bytes += size;
  }
  if (run.length > 0) yield run;
}
