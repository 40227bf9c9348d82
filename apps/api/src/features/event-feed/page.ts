// Reads one page of the feed from this server's own copy of the log.
import { directory } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { readLeafBody, type StoredEvent } from '@jointly/kernel';
import type { Connection } from '../../core/graphql/types/connection';
import { Cursors } from './cursor';
import type { FeedEvent } from './feed-types';
import type { FeedReader } from './feed-readers.service';
import type { FeedArgs } from './feed.args';

/** A page with a narrow filter ends after this many events, even if it is not full. */
const maxScannedEvents = 1_000;

const maxWaitMs = 2_000;

export type FeedPage = Connection<FeedEvent> & { readonly pageInfo: { readonly endCursor: string } };

/** @throws Fault CURSOR_VOID, BAD_USER_INPUT, UNAVAILABLE; ProjectionBehind */
export async function pageOfFeed(reader: FeedReader, args: FeedArgs, models: ReadModels): Promise<FeedPage> {
  const { association, mayRead } = reader;
  const { first, types } = args;
  // While the server is still copying the log, the end of its copy is not the end of the feed. So the request waits.
  const anyPosition = 0n;
  if (!models.status.hasWholeLog) await models.status.waitFor([directory.name], anyPosition, maxWaitMs);
  const start = args.after ? await resolveCursor(args.after, models) : 0;
  // The size is read first, so that the cursors know of every restore up to it.
  const size = models.log.sizeOf(association);
  const cursors = new Cursors(models.log, association);
  const edges: FeedPage['edges'][number][] = [];
  let end = start;
  const rows = models.log.rows(association, start + 1, Math.min(size, start + maxScannedEvents));
  for (const { sequence, body, leaf } of rows) {
    end = sequence;
    const event = readLeafBody(body);
    const isRequested = !types || types.includes(event.type);
    if (!isRequested || !mayRead(event)) continue;
    edges.push({ cursor: cursors.at(sequence, leaf), node: toFeedEvent(sequence, event) });
    if (edges.length === first) break;
  }
  const startCursor = edges[0]?.cursor ?? null;
  const pageInfo = { hasNextPage: end < size, hasPreviousPage: start > 0, startCursor, endCursor: cursors.at(end) };
  return { edges, nodes: edges.map(({ node }) => node), pageInfo };
}

/**
 * Returns the sequence of the cursor's event. The cursor may come from another server whose copy of the log is longer.
 * So this server catches up before it refuses an unknown cursor.
 */
async function resolveCursor(cursor: string, models: ReadModels): Promise<number> {
  const knownSequence = new Cursors(models.log, models.association).find(cursor);
  if (knownSequence !== undefined) return knownSequence;
  // Read models are folded from the local copy. So the copy is complete once a read model has reached the log's end.
  await models.status.waitFor([directory.name], await models.head(), maxWaitMs);
  const cursors = new Cursors(models.log, models.association);
  const sequence = cursors.find(cursor);
  if (sequence === undefined) throw cursors.faultOf(cursor);
  return sequence;
}

function toFeedEvent(sequence: number, { eventId: id, metadata, ...event }: StoredEvent): FeedEvent {
  const { actor, onBehalfOf, command, correlationId, causationId } = metadata;
  return { ...event, id, sequence, metadata: { actor, onBehalfOf, command, correlationId, causationId } };
}
