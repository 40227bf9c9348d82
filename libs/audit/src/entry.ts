// The events of a log as an auditor reads them. An event is stored as a pair: its place (stream, revision and time) and
// its content. An export can hide an event by replacing the content with its hash. The event's leaf in the hash tree
// stays the same, so an auditor can check that the log is complete without seeing everything.
import { hash } from 'node:crypto';
import {
  joinEventParts,
  formatVersion,
  UnknownEventFormat,
  type EventPlace,
  type EventContent,
  type StoredEvent,
} from '@jointly/kernel';
import { hashHidden, hashLeaf, leafParts } from '@jointly/merkle';
import { InvalidCheckpoint } from './proofs/checkpoint';

/** An event in its association's sequence, or only its place if the event is hidden. */
export interface ParsedEntry {
  readonly sequence: number;
  /** `[place, content]` in canonical JSON, or `[place, hash of content]` if the event is hidden. */
  readonly body: string;
  /** The parsed body. */
  readonly read: ParsedBody;
  readonly place: EventPlace;
  /** Absent if the event is hidden. */
  readonly event?: StoredEvent;
  /** Set if the export says that it hides the event because it shows how a member voted. */
  readonly isVote?: boolean | undefined;
}

export interface Entry extends ParsedEntry {
  /** The hash of the event in its association's hash tree. */
  readonly leaf: Buffer;
}

type ParsedBody = readonly [place: EventPlace & { readonly v: number }, rest: EventContent | string];

/**
 * Parses the stored text of an event, hidden or not.
 * @param read the parsed body, if the caller has it
 * @throws UnknownEventFormat, SyntaxError
 */
export function parseEntry(sequence: number, body: string, read = JSON.parse(body) as ParsedBody): ParsedEntry {
  const [place, content] = read;
  if (place.v !== formatVersion) throw new UnknownEventFormat(place, place.v);
  const isHidden = typeof content === 'string';
  if (isHidden) return { sequence, body, read, place };
  return { sequence, body, read, place, event: joinEventParts(place, content) };
}

/** Like `parseEntry`, and also computes the event's leaf. */
export function parseLogEntry(sequence: number, body: string, read?: ParsedBody): Entry {
  const entry = parseEntry(sequence, body, read);
  return Object.assign(entry, { leaf: hashEntry(entry) });
}

function hashEntry({ body, read: [, content] }: ParsedEntry): Buffer {
  if (typeof content !== 'string') return hashLeaf(body);
  // The text of the place is the body between its opening bracket and the last comma.
  const placeText = body.slice(1, body.lastIndexOf(','));
  return hashHidden(placeText, Buffer.from(content, 'base64url'));
}

/** Turns an error of reading a damaged event into a message for the report. Any other error is thrown again. */
export function damageMessage(error: unknown): string {
  if (error instanceof UnknownEventFormat) return error.message;
  // A changed text can cause any of these errors.
  if ([SyntaxError, TypeError, InvalidCheckpoint].some((kind) => error instanceof kind))
    return 'it can’t be read: it was damaged or cut off';
  throw error;
}

/** The form of an event for readers who may not see it. Its leaf stays the same. */
export function hideEntry(entry: Entry): Entry {
  if (!entry.event) return entry;
  const [place, content] = leafParts(entry.body);
  return parseLogEntry(entry.sequence, `[${place},"${hash('sha256', content, 'base64url')}"]`);
}
