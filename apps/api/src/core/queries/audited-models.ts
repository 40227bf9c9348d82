// Shows an auditor the shared assets, consortia and quality marks as they were at the end of the permit's period. They
// go on for years, so their present state would reveal everything that has happened since.
import { flatMapAsync } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { ReadModels } from '@jointly/installation';
import { idsOf, oncePerState, parseStreamId, type Instant, type StreamState } from '@jointly/kernel';
import { history, wholeList } from '@jointly/read-models';
import { isLasting } from '../rights/sight';
import { foldEvents } from './past-models';

async function foldLastingActions(end: Instant, models: ReadModels) {
  await models.status.waitFor([history.name], await models.head(), 2_000);
  const { events } = models.history;
  const owners = idsOf(await events.titled()).filter(isLasting);
  // The read model of consortia also has the association's rule packs.
  const filters = [...owners.map((owner) => ({ owner, end })), { type: ['RulePackWritten'] }];
  const sequences = await flatMapAsync(filters, async (filter) => [...(await events.find(filter, wholeList)).entries]);
  return foldEvents(
    sequences.sort((first, second) => first - second),
    models,
  );
}

/** The past does not change, so each association keeps a fold for as long as an auditor works with it. */
const getFoldCache = oncePerState(
  (models: ReadModels) =>
    new LRUCache<Instant, Awaited<ReturnType<typeof foldEvents>>>({
      max: 4,
      ttl: 30 * 60_000,
      ttlAutopurge: true,
      updateAgeOnGet: true,
      ignoreFetchAbort: true,
      fetchMethod: (end) => foldLastingActions(end, models),
    }),
);

/** Returns read models whose lasting joint actions have only the events before `end`. All other data is that of today. */
export async function modelsUntil(end: Instant, models: ReadModels): Promise<ReadModels> {
  const folded = await getFoldCache(models).forceFetch(end);
  const { sharedAssets, bookings, consortia, qualityMarks, fundings } = { ...models, ...folded.queries };
  // Campaigns raise money too, and are shown whole.
  const ofAction = (id: string) => (isLasting(id) ? fundings : models.fundings).ofAction(id);
  return {
    ...models,
    sharedAssets,
    bookings,
    consortia,
    qualityMarks,
    fundings: Object.assign(Object.create(models.fundings) as ReadModels['fundings'], { ofAction }),
    async load<State>(...[stream, position]: Parameters<ReadModels['load']>) {
      const { category, id } = parseStreamId(stream);
      // The ids of a consortium's accounts begin with its own id, but they were not folded.
      const isFolded = isLasting(id) && category !== 'account';
      return isFolded ? (folded.history.at(stream) as StreamState<State>) : models.load<State>(stream, position);
    },
  };
}
