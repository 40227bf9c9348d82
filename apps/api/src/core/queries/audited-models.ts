// Shows an auditor the shared assets, consortia and quality marks as they were at the end of the permit's period. They
// go on for years, so their present state would reveal everything that has happened since.
import { flatMapAsync, mapAsync } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import type { VisibleScope } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { idsOf, oncePerState, parseStreamId, type StreamState } from '@jointly/kernel';
import { ActionInMemory, disputes, history, proposals, wholeList } from '@jointly/read-models';
import { listLateSequences, withLateEvents } from '../rights/late-entries';
import { isLasting } from '../rights/sight';
import { eventAt } from './event-at';
import { foldEvents } from './past-models';

async function foldLastingActions(scope: VisibleScope, models: ReadModels) {
  await models.status.waitFor([history.name, disputes.name], await models.head(), 2_000);
  const { events } = models.history;
  const actionIds = idsOf(await events.titled()).filter(isLasting);
  const disputeIds = idsOf(await flatMapAsync(actionIds, (action) => models.disputes.disputes({ action })));
  const owners = [...actionIds, ...disputeIds];
  // The read model of consortia also has the association's rule packs.
  const filters = [...owners.map((owner) => ({ owner, end: scope.end })), { type: ['RulePackWritten'] }];
  const inPeriod = await flatMapAsync(filters, async (filter) => [...(await events.find(filter, wholeList)).entries]);
  const late = await listLateOf(actionIds, disputeIds, scope, models);
  const fold = (sequences: readonly number[]) =>
    foldEvents(
      sequences.toSorted((first, second) => first - second),
      models,
      new ActionInMemory([disputes, proposals]),
    );
  // A late entry can build on a hidden event of the next year. Late entries are then only in the history and the books.
  return fold([...inPeriod, ...late]).catch(() => fold(inPeriod));
}

/** Lists the late entries of these joint actions and disputes. A late decision brings its dispute up to that point. */
async function listLateOf(actionIds: string[], disputeIds: string[], scope: VisibleScope, models: ReadModels) {
  const lateSequences = listLateSequences(scope);
  const ofActions = lateSequences.filter((sequence) => {
    const { category, id } = parseStreamId(eventAt(sequence, models).event.stream);
    return category !== 'account' && category !== 'financialYears' && actionIds.includes(id);
  });
  const ofDisputes = await flatMapAsync(disputeIds, async (owner) => {
    const { entries } = await models.history.events.find({ owner, start: scope.end }, wholeList);
    const lastCovered = Math.max(...entries.filter((sequence) => lateSequences.includes(sequence)));
    return entries.filter((sequence) => sequence <= lastCovered);
  });
  return [...ofActions, ...ofDisputes];
}

/** Each association keeps a fold for as long as an auditor works with it. A further late entry needs a new one. */
const getFoldCache = oncePerState(
  (models: ReadModels) =>
    new LRUCache<string, Awaited<ReturnType<typeof foldEvents>>, VisibleScope>({
      max: 4,
      ttl: 30 * 60_000,
      ttlAutopurge: true,
      updateAgeOnGet: true,
      ignoreFetchAbort: true,
      fetchMethod: (_key, _stale, { context }) => foldLastingActions(context, models),
    }),
);

const replacing = <Queries extends object>(queries: Queries, methods: Partial<Queries>): Queries =>
  Object.assign(Object.create(queries) as Queries, methods);

/** These read models serve all kinds of joint action. They answer from the past only for the lasting ones. */
function mixSharedModels(past: ReadModels, today: ReadModels) {
  const modelsOf = (id: string | undefined) => (id && isLasting(id) ? past : today);
  const asItWas = <Found extends { readonly id: string }>(
    found: readonly Found[],
    queries: { byIds(ids: string[]): Promise<Found[]> },
  ) => mapAsync(found, async (document) => (await queries.byIds([document.id]))[0] ?? document);
  return {
    fundings: replacing(today.fundings, { ofAction: (id) => modelsOf(id).fundings.ofAction(id) }),
    disputes: replacing(today.disputes, {
      disputes: async (filter) => asItWas(await today.disputes.disputes(filter), past.disputes),
      byIds: async (ids) => asItWas(await today.disputes.byIds(ids), past.disputes),
    }),
    proposals: replacing(today.proposals, {
      open: (page, about) => modelsOf(about).proposals.open(page, about),
      rejectedPapers: (about) => modelsOf(about).proposals.rejectedPapers(about),
      byIds: async (ids) => asItWas(await today.proposals.byIds(ids), past.proposals),
      async list(...question) {
        const page = await today.proposals.list(...question);
        return { ...page, entries: await asItWas(page.entries, past.proposals) };
      },
    }),
  };
}

/** Returns read models whose lasting joint actions have only the events that the permit covers, and earlier ones. */
export async function modelsUntil(permitted: VisibleScope, models: ReadModels): Promise<ReadModels> {
  const scope = await withLateEvents(permitted, models);
  const key = [scope.start, scope.end, ...listLateSequences(scope)].join(' ');
  const folded = await getFoldCache(models).forceFetch(key, { context: scope });
  const past = { ...models, ...folded.queries };
  const { sharedAssets, bookings, consortia, qualityMarks } = past;
  return {
    ...models,
    sharedAssets,
    bookings,
    consortia,
    qualityMarks,
    ...mixSharedModels(past, models),
    async load<State>(...[stream, position]: Parameters<ReadModels['load']>) {
      const { category, id } = parseStreamId(stream);
      // The ids of a consortium's accounts begin with its own id, but they were not folded.
      const isFolded = isLasting(id) && category !== 'account';
      return isFolded ? (folded.history.at(stream) as StreamState<State>) : models.load<State>(stream, position);
    },
  };
}
