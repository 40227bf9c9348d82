// Rebuilds the read models of one joint action as they were after an earlier event, for pages that show its history.
// The events are folded in memory, by the same code that folds the present read models.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
import { History } from '@jointly/audit';
import type { PastMoment } from '@jointly/console-contract';
import { registry, type ReadModels } from '@jointly/installation';
import { oncePerState, parseStreamId, type Instant, type StreamState } from '@jointly/kernel';
import type { PreparedEvent, Recorded } from '@jointly/projections';
import { ActionInMemory } from '@jointly/read-models';
import { badInput, type Fault } from '../http/fault';
import { eventAt } from './event-at';

/** The most events or facts that are folded for one moment in the past. */
export const mostFolded = 15_000;
/** After folding this many events, the server lets other requests run. */
export const foldedAtOnce = 500;

export function tooLong(): Fault {
  const message = `More than ${mostFolded} events or facts lead to this moment. Choose an earlier one or the indicators of one member, or replay an export with \`jointly audit\`.`;
  return badInput(message, { field: 'sequence' });
}

/**
 * The numbers of the events of all streams with this id, the oldest first.
 * @throws Fault BAD_USER_INPUT if there are too many
 */
export async function eventsUpTo(id: string, upTo: number, { history }: ReadModels): Promise<number[]> {
  const page = await history.events.find({ owner: id }, { first: mostFolded, after: upTo + 1, backward: true });
  if (page.hasNextPage) throw tooLong();
  return page.entries.toReversed();
}

/** Lists the events to fold. An order round also needs those of its supply agreement, since it is counted there. */
async function findEvents({ actionId, upTo }: PastMoment, models: ReadModels): Promise<number[]> {
  const ownEvents = await eventsUpTo(actionId, upTo, models);
  const [firstSequence] = ownEvents;
  if (!firstSequence) return ownEvents;
  const { agreementId } = eventAt(firstSequence, models).event.data;
  const isOrderRound = typeof agreementId === 'string';
  if (!isOrderRound) return ownEvents;
  const eventsOfAgreement = await eventsUpTo(agreementId, upTo, models);
  return [...eventsOfAgreement, ...ownEvents].sort((first, second) => first - second);
}

/** Folds the events with these numbers. `history` has the states of their streams, and `queries` reads the documents. */
export async function foldEvents(allSequences: readonly number[], models: ReadModels, action = new ActionInMemory()) {
  const history = new History();
  const prepare = (sequence: number): PreparedEvent => {
    const event = { ...registry.upcast(eventAt(sequence, models).event), sequence, position: 0n } as Recorded;
    return { event, category: parseStreamId(event.stream).category, states: history.add(event) };
  };
  for (const sequences of chunk(allSequences, foldedAtOnce)) {
    action.fold(sequences.map(prepare));
    await nextTurn();
  }
  return { history, queries: action.queries(models.association) };
}

/**
 * Returns the cache of folded moments. `oncePerState` keeps one cache for each association's `ReadModels`. A short time
 * is enough: the cache serves one page, which asks several times about two moments.
 */
const getFoldCache = oncePerState(
  (_models: ReadModels) =>
    new LRUCache<string, ReturnType<typeof foldEvents>>({ max: 4, ttl: 20_000, ttlAutopurge: true }),
);

/**
 * Returns read models that show one joint action, its funding and its results as they were at `moment`. All other data
 * stays that of today, such as names, rights and accounts. So a page about the past must not ask for accounts.
 * @throws Fault BAD_USER_INPUT if the joint action has too many events
 */
export async function modelsAt(moment: PastMoment, models: ReadModels): Promise<ReadModels> {
  const { actionId, upTo } = moment;
  const asOf = moment.asOf as Instant;
  const key = `${actionId} ${upTo}`;
  const folding =
    getFoldCache(models).get(key) ?? findEvents(moment, models).then((sequences) => foldEvents(sequences, models));
  getFoldCache(models).set(key, folding);
  const { history, queries } = await folding;
  return {
    ...models,
    ...queries,
    results: models.results.knownAt({ upTo, asOf }),
    clock: { ...models.clock, now: () => asOf },
    // The cache has answers about the present, so it is bypassed.
    cache: { answer: (_projection, _question, read) => read() },
    load: async <State>(...[stream, end]: Parameters<ReadModels['load']>) =>
      parseStreamId(stream).id === actionId
        ? (history.at(stream) as StreamState<State>)
        : models.load<State>(stream, end),
  };
}
