// Writes and reads exports of a log. An export has one JSON object on each line, in the format of CloudEvents. A line
// is an event, a signed checkpoint, the key of an encrypted name, or the hash of a figure that the server showed.
// An event's `leaf` is its hash in the log's hash tree. A checkpoint states the root of that tree.
import { ifSet, platform, type StoredEvent } from '@jointly/kernel';
import { InvalidCheckpoint, originName, readCheckpoint, type Checkpoint } from '../proofs/checkpoint';
import { damageMessage, parseLogEntry, type Entry } from '../entry';
import { ExportedIds, changedAttributesMessage } from './exported-ids';
import type { ShownFigure } from '../figures/figures';
import { keyFrom, openName } from '../opened-name';
import type { Finding } from '../checks/check';
import type { AuditInput } from '../input';

/**
 * The type on the line of an event that the reader may not see. No real event has this type, since those begin with a
 * capital letter.
 */
const hiddenEventType = 'jointly.hidden';
const checkpointType = 'jointly.checkpoint';
/** A line with the key that opens the encrypted name in the event before it. */
const openedNameType = 'jointly.opened';
/** A line with the hash of a figure that a server showed. */
const figureType = 'jointly.shown';

type Exported = Exclude<AuditInput, { readonly is: 'unreadable' }>;

/**
 * The log that an export comes from. The epoch is included because the same sequence number may be another event after
 * a restore.
 */
type Log = Pick<Checkpoint, 'logId' | 'epoch'>;

/** Writes one line of an export, without its line end. */
export function exportLine(log: Log, auditInput: Exported): string {
  if (auditInput.is === 'event') return eventLine(log, auditInput.entry);
  if (auditInput.is === 'shown') return shownLine(log, auditInput);
  const { association } = auditInput.is === 'opened' ? auditInput.event : auditInput.checkpoint;
  const source = { specversion: '1.0', source: originName({ ...log, association }) };
  if (auditInput.is === 'opened') {
    // The data names the field that the key opens by its path in the event.
    const { event, key } = auditInput;
    return JSON.stringify({ ...source, type: openedNameType, id: event.eventId, data: { '/name': key } });
  }
  const { checkpoint, note: data } = auditInput;
  return JSON.stringify({ ...source, type: checkpointType, id: `checkpoint/${checkpoint.size}`, data });
}

function shownLine(log: Log, { association, sequence, figure, formula, value, digest: data }: ShownFigure): string {
  const source = originName({ ...log, association });
  return JSON.stringify({
    specversion: '1.0',
    source,
    type: figureType,
    id: `${figure}/${sequence}`,
    formula,
    value,
    data,
  });
}

/** The versions of the formulas in older exports, which do not name them. */
const unnamedFormulas: Readonly<Record<string, number>> = { participation: 2, savings: 1, reliability: 1, balances: 1 };

/**
 * Writes the line of an event. Its `data` is exactly the text that was hashed, so that a reader can check the hash
 * without formatting the data again.
 */
function eventLine(log: Log, { sequence, body, leaf, place, event, isVote }: Entry): string {
  const attributes = {
    specversion: '1.0',
    source: originName({ ...log, association: place.association }),
    sequence: String(sequence),
    type: event?.type ?? hiddenEventType,
    id: event?.eventId ?? `${place.stream}/${place.revision}`,
    subject: place.stream,
    time: event?.occurredAt ?? place.recordedAt,
    leaf: leaf.toString('base64url'),
    vote: isVote,
  };
  const jsonWithoutClosingBrace = JSON.stringify(attributes).slice(0, -1);
  return `${jsonWithoutClosingBrace},"data":${body}}`;
}

/** The position of an event in its association's log. */
type Position = Pick<Finding, 'association' | 'sequence'>;

interface ParsedLine {
  readonly id: string;
  readonly source: string;
  readonly sequence: string;
  readonly type: string;
  readonly leaf: string;
  readonly vote?: unknown;
  readonly formula?: number;
  readonly value?: string;
  /** Its form depends on `type`. `never` lets each reader pass it on without a cast. */
  readonly data: never;
}

/** Reads an export line by line. An unreadable line is reported, and reading goes on. */
export async function* readExport(lines: AsyncIterable<string> | Iterable<string>): AsyncGenerator<AuditInput> {
  let lastPosition: Position = { association: platform, sequence: 0 };
  let previousEvent: StoredEvent | undefined;
  // A log gets a new id when it moves to another store. So the id may change after a checkpoint, if the next checkpoint
  // confirms it. `noteEvent` returns the id that a line should have.
  const logIds = new ExportedIds();
  for await (const line of lines) {
    try {
      const parsed = JSON.parse(line) as ParsedLine;
      const log = parseSource(parsed.source);
      const auditInput =
        parsed.type === openedNameType
          ? readName(parsed, previousEvent, lastPosition)
          : readParsed(line, parsed, log, lastPosition, logIds);
      if (auditInput.is === 'event') {
        lastPosition = { association: auditInput.entry.place.association, sequence: auditInput.entry.sequence };
        previousEvent = auditInput.entry.event;
      }
      if (auditInput.is === 'checkpoint') {
        const logIdFault = logIds.noteCheckpoint(log.logId);
        if (logIdFault) yield { is: 'unreadable', ...logIdFault };
      }
      yield auditInput;
    } catch (error) {
      lastPosition = { ...lastPosition, sequence: lastPosition.sequence + 1 };
      yield { is: 'unreadable', damage: 'unreadable', ...lastPosition, says: damageMessage(error) };
    }
  }
}

/**
 * Parses the source of a line: "jointly/<log>/<association>/<epoch>".
 * @throws SyntaxError, which is reported as damage
 */
function parseSource(source: string): Log {
  const [, logId, epoch] = /^jointly\/([^/]+)\/.+\/(\d+)$/.exec(source) ?? [];
  if (logId === undefined) throw new SyntaxError('The line names no log.');
  return { logId, epoch: Number(epoch) };
}

/** Reads a line with the hash of a figure. Its id is "<figure>/<number of the last event>". */
function readShownFigure(
  { id, data, value, formula: namedFormula }: ParsedLine,
  { association }: Position,
): AuditInput {
  const [figure = '', lastSequence] = id.split('/');
  const formula = namedFormula === undefined ? (unnamedFormulas[figure] ?? 0) : namedFormula;
  return {
    is: 'shown',
    association,
    sequence: Number(lastSequence),
    figure,
    formula,
    digest: data,
    ...ifSet({ value }),
  };
}

/** Reads a line with a key, and decrypts the name in `event`, which is the last event before that line. */
function readName({ id, data }: ParsedLine, event: StoredEvent | undefined, place: Position): AuditInput {
  if (event?.eventId !== id)
    return { is: 'unreadable', damage: 'strayName', ...place, says: 'the name after it belongs to another event' };
  try {
    // `openName` throws if the key is wrong.
    return openName(event, keyFrom(data['/name']));
  } catch {
    return { is: 'unreadable', ...place, says: 'the name beside it is not the one that is sealed in it' };
  }
}

/**
 * Reads the line of a checkpoint, a figure or an event. To find tampering, a checkpoint or an event is written again,
 * and the result is compared with the line.
 */
function readParsed(line: string, parsed: ParsedLine, log: Log, place: Position, logIds: ExportedIds): AuditInput {
  const { sequence, type, leaf, data } = parsed;
  if (type === checkpointType) {
    const auditInput = { is: 'checkpoint', note: data, checkpoint: readCheckpoint(data) } as const;
    if (line !== exportLine(auditInput.checkpoint, auditInput)) throw new InvalidCheckpoint();
    return auditInput;
  }
  if (type === figureType) return readShownFigure(parsed, place);
  // The body is cut out of the line as text, since exactly this text was hashed.
  const dataKey = '"data":';
  const body = line.slice(line.indexOf(dataKey) + dataKey.length, -1);
  const entry = parseLogEntry(Number(sequence), body, data);
  if (parsed.vote && !entry.event) Object.assign(entry, { isVote: true });
  const logId = logIds.noteEvent(log.logId, { association: entry.place.association, sequence: entry.sequence });
  const isLineUnchanged = line === eventLine({ ...log, logId }, entry);
  if (isLineUnchanged) return { is: 'event', entry };
  const isBodyUnchanged = leaf === entry.leaf.toString('base64url');
  if (isBodyUnchanged) return { is: 'event', entry, fault: changedAttributesMessage };
  // With the recorded leaf, the checkpoints still show whether the other events are unchanged.
  const entryWithRecordedLeaf = { ...entry, leaf: Buffer.from(leaf, 'base64url') };
  return { is: 'event', entry: entryWithRecordedLeaf, fault: 'its content was changed: it has another hash' };
}
