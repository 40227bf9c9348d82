// Stores the facts from which results are computed. Results say what members spent, saved and kept in joint actions.
// For each joint action, `resultTimes` has its last event, so that queries know when a cached result is outdated.
import { latest, type ActionRef, type Fact, type Instant, type ResultFact } from '@jointly/kernel';
import { documents, rows, type Writers } from '@jointly/projections';
import type { ActionTimes, FactRow } from './documents';

/** The value in the column `enterprise` for a fact that concerns the results of every member. */
export const everyMember = '*';

/** The value in that column for a fact about leftovers, which concerns the later rounds of its book. */
export const stockFacts = 'stock';

export type ResultTimes = ActionTimes & Pick<ActionRef, 'kind'>;

export const resultTables = {
  /** Each body is a `ResultFact`. */
  resultFacts: rows<Pick<FactRow, 'actionId' | 'enterprise' | 'asOf' | 'body'>>({
    columns: ['actionId', 'enterprise', 'asOf', 'body'],
    indexes: [
      ['association', 'enterprise'],
      ['association', 'actionId'],
    ],
  }),
  resultTimes: documents<ResultTimes, 'actionId' | 'since' | 'lastAt'>({
    columns: { actionId: 'actionId', since: 'since', lastAt: 'lastAt' },
    indexes: [['association', 'actionId']],
  }),
};

type Tables = Writers<typeof resultTables>;
export type EventTime = Pick<ResultTimes, 'sequence' | 'asOf'>;

/** Says in whose results a fact is read. The association's costs and leftovers are in no member's. */
function findReader({ fact, enterprise }: ResultFact): string | null {
  if (fact === 'stock') return stockFacts;
  return fact === 'borne' ? null : (enterprise ?? everyMember);
}

export function storeResultFact(fact: ResultFact, time: EventTime, tables: Tables): void {
  const enterprise = findReader(fact);
  tables.resultFacts.append({ actionId: fact.action.id, enterprise, asOf: time.asOf, body: JSON.stringify(fact) });
  noteResultChange(fact.action, time, findLastTime(fact, time.asOf), tables);
}

/**
 * Notes that the results of a joint action have to be computed again.
 * @param namedAt the latest time that the event or its facts name
 */
export function noteResultChange(action: ActionRef, time: EventTime, namedAt: Instant, { resultTimes }: Tables): void {
  const { id: actionId, kind } = action;
  const { sequence, asOf } = time;
  const { since = asOf, lastAt = asOf } = resultTimes.get(actionId) ?? {};
  resultTimes.put(actionId, { actionId, kind, since, sequence, asOf, lastAt: latest(lastAt, namedAt) });
}

/**
 * Returns a text that changes whenever the results of a joint action may have changed. The text changes with each event
 * of the joint action. Until `lastAt`, the latest time that its facts name, the text also changes with the clock.
 */
export function cacheVersion({ sequence, lastAt }: Pick<ActionTimes, 'sequence' | 'lastAt'>, now: Instant): string {
  const isOver = now > lastAt;
  return `${sequence} ${isOver ? 'over' : now}`;
}

/** Returns the latest time that a fact names, or `atLeast` if that is later. */
export const findLastTime = (fact: Fact | ResultFact, atLeast: Instant): Instant =>
  timesNamedBy(fact).reduce(latest, atLeast);

function timesNamedBy(fact: Fact | ResultFact): readonly Instant[] {
  // An unpaid part changes the results once more, when its due day ends.
  if ('unpaidParts' in fact && fact.unpaidParts) return fact.unpaidParts.map(({ lateAfter }) => lateAfter);
  if ('dueAt' in fact) return [fact.dueAt];
  if ('observedAt' in fact) return [fact.observedAt];
  if ('times' in fact) return fact.times;
  return 'at' in fact ? [fact.at] : [];
}
