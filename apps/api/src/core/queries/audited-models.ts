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
import { filterAsync } from './filter-async';
import { foldEvents } from './past-models';
import { requireLatest } from './stopped-models';

/** The numbers of the events of one lasting joint action and its disputes. */
interface EventsOfAction {
  readonly id: string;
  readonly inPeriod: readonly number[];
  readonly late: readonly number[];
}

async function listEventsOf(id: string, scope: VisibleScope, models: ReadModels): Promise<EventsOfAction> {
  const disputeIds = idsOf(await models.disputes.disputes({ action: id }));
  const inPeriod = await flatMapAsync([id, ...disputeIds], async (owner) => {
    const { entries } = await models.history.events.find({ owner, end: scope.end }, wholeList);
    return [...entries];
  });
  return { id, inPeriod, late: await listLateOf(id, disputeIds, scope, models) };
}

async function foldLastingActions(scope: VisibleScope, models: ReadModels) {
  await requireLatest([history, disputes], models);
  const { events } = models.history;
  const actions = await mapAsync(idsOf(await events.titled()).filter(isLasting), (id) =>
    listEventsOf(id, scope, models),
  );
  // The read model of consortia also has the association's rule packs.
  const { entries: rulePacks } = await events.find({ type: ['RulePackWritten'] }, wholeList);
  const fold = (folded: readonly EventsOfAction[]) => {
    const sequences = [...rulePacks, ...folded.flatMap(({ inPeriod, late }) => [...inPeriod, ...late])];
    return foldEvents(
      sequences.toSorted((first, second) => first - second),
      models,
      new ActionInMemory([disputes, proposals]),
    );
  };
  const whole = await fold(actions).catch(() => undefined);
  if (whole) return { ...whole, incompleteIds: [] };
  // A late entry builds on a hidden event of the next year. Only its own joint action is shown without late entries.
  const incomplete = await filterAsync(actions, (action) =>
    fold([action]).then(
      () => false,
      () => true,
    ),
  );
  const foldable = actions.map((action) => (incomplete.includes(action) ? { ...action, late: [] } : action));
  return { ...(await fold(foldable)), incompleteIds: idsOf(incomplete) };
}

/** Lists the late entries of a joint action and its disputes. A late decision brings its dispute up to that point. */
async function listLateOf(actionId: string, disputeIds: string[], scope: VisibleScope, models: ReadModels) {
  const lateSequences = listLateSequences(scope);
  const ofActions = lateSequences.filter((sequence) => {
    const { category, id } = parseStreamId(eventAt(sequence, models).event.stream);
    return category !== 'account' && category !== 'financialYears' && id === actionId;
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
    new LRUCache<string, Awaited<ReturnType<typeof foldLastingActions>>, VisibleScope>({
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

export interface AuditedModels extends ReadModels {
  /** The lasting joint actions that lack the late entries which the permit covers. */
  readonly incompleteActionIds?: readonly string[];
}

/** Returns read models whose lasting joint actions have only the events that the permit covers, and earlier ones. */
export async function modelsUntil(permitted: VisibleScope, models: ReadModels): Promise<AuditedModels> {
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
    incompleteActionIds: folded.incompleteIds,
    ...mixSharedModels(past, models),
    async load<State>(...[stream, position]: Parameters<ReadModels['load']>) {
      const { category, id } = parseStreamId(stream);
      // The ids of a consortium's accounts begin with its own id, but they were not folded.
      const isFolded = isLasting(id) && category !== 'account';
      return isFolded ? (folded.history.at(stream) as StreamState<State>) : models.load<State>(stream, position);
    },
  };
}
