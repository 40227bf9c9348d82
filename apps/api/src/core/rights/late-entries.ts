// Looks up the later events that a permit covers. The first look reads the whole log, and further ones only its end.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Mutex } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { LateEntries, type VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { ifSet, oncePerState } from '@jointly/kernel';
import type { Viewer } from './viewer';

/** Each search holds the states of an association's accounts and joint actions, so only a few are kept. */
const getSearches = oncePerState(
  (_log: ReadModels['log']) =>
    new LRUCache<string, { lock: Mutex; lateEntries: LateEntries }>({ max: 4, ttl: 15 * 60_000, ttlAutopurge: true }),
);

/** Returns the scope with its `lateEvents`, if it covers late entries. */
export async function withLateEvents(scope: VisibleScope, { association, log }: ReadModels): Promise<VisibleScope> {
  const { coversLateEntries, start, end } = scope;
  if (!coversLateEntries || !end) return scope;
  const searches = getSearches(log);
  const key = [association, start, end].join(' ');
  const period = { ...ifSet({ start }), end };
  const search = searches.get(key) ?? { lock: new Mutex(), lateEntries: new LateEntries({ association, log }, period) };
  searches.set(key, search);
  await search.lock.acquire();
  try {
    return { ...scope, lateEvents: await search.lateEntries.find(nextTurn) };
  } finally {
    search.lock.release();
  }
}

export const listLateSequences = ({ lateEvents }: VisibleScope): number[] =>
  [...(lateEvents?.values() ?? [])].map(({ sequence }) => sequence);

/** Returns the scope of the viewer's permit with its late events. It is looked up once for a request. */
export const loadPermittedScope = (viewer: Viewer, models: ReadModels): Promise<VisibleScope> =>
  viewer.once(withLateEvents, '', () => withLateEvents(viewer.permit?.scope ?? {}, models));
