import type { EventFeed, FeedBatch, Position } from '@jointly/event-store';
import { Preparation } from '../folding/incoming';
import type { Projector } from './projector';
import type { ProjectionOptions } from './run-options';

/**
 * Whether this version can fold one of the events at which the projection has stopped. Only then is it worth folding the
 * whole log again. The file still has the association's state from just before that event.
 */
export async function canPassStop({ projection, file }: Projector, options: ProjectionOptions): Promise<boolean> {
  const { feed, registry, snapshots } = options;
  for (const { position } of file.stops) {
    const batch = await readEventAt(BigInt(position), feed);
    const preparation = new Preparation(feed, registry, projection.aggregates ?? [], snapshots);
    if (batch && file.canFold(await preparation.prepare(batch))) return true;
  }
  return false;
}

async function readEventAt(position: Position, feed: EventFeed): Promise<FeedBatch | undefined> {
  if (position > (await feed.head())) return undefined;
  const { signal } = new AbortController();
  for await (const batch of feed.subscribe({ after: position - 1n, signal, batchSize: 1 }))
    return { ...batch, events: batch.events.slice(0, 1) };
  return undefined;
}
