// The read model of facts, from which all indicators are computed.
import { folds, reasonOf, type Fold, type IndicatorStates } from '@jointly/indicators';
import { actingCategories, allAggregates, factsIn, orderOutcomeIn, type AssociationEvent } from '@jointly/domain';
import { latest, type DomainEvent, type EnterpriseId, type Fact, type Instant } from '@jointly/kernel';
import {
  defineProjection,
  documents,
  rows,
  type Documents,
  type Recorded,
  type StreamStates,
  type Writers,
} from '@jointly/projections';
import { documentKey } from '../documents';
import type {
  AssociationTime,
  DeclineDocument,
  FactRow,
  MemberTotals,
  OutcomeDocument,
  PartDocument,
  PartTotals,
  SavingsTotals,
} from './documents';
import { totalParticipation, totalSavings } from './totals';

/** A table of states by enterprise and action, or part of an action. */
const parts = <State>() =>
  documents<PartDocument<State>, 'actionId' | 'enterprise'>({
    columns: { actionId: 'actionId', enterprise: 'enterprise' },
    indexes: [
      ['association', 'enterprise'],
      ['association', 'actionId'],
    ],
  });

const factTables = {
  facts: rows<FactRow>({
    columns: ['id', 'fact', 'actionKind', 'actionId', 'enterprise', 'asOf', 'body'],
    indexes: [
      ['association', 'sequence'],
      ['association', 'enterprise', 'sequence'],
      ['association', 'actionId', 'sequence'],
    ],
  }),
  participation: parts<IndicatorStates['participation']>(),
  savings: parts<IndicatorStates['savings']>(),
  reliability: parts<IndicatorStates['reliability']>(),
  memberships: parts<IndicatorStates['memberships']>(),
  partTotals: documents<PartTotals>({ columns: {}, indexes: [] }),
  memberTotals: documents<MemberTotals>({ columns: {}, indexes: [['association']] }),
  savingsTotals: documents<SavingsTotals>({ columns: {}, indexes: [] }),
  /** An empty document for each joint action, so that they can be counted. */
  actions: documents<object>({ columns: {}, indexes: [['association']] }),
  declines: documents<DeclineDocument, 'reason' | 'part'>({
    columns: { reason: 'reason', part: 'part' },
    indexes: [['association', 'reason', 'part']],
  }),
  outcomes: documents<OutcomeDocument, 'at'>({ columns: { at: 'at' }, indexes: [['association', 'at']] }),
  times: documents<AssociationTime>({ columns: {}, indexes: [] }),
};

/**
 * Stores all facts in the order of the association's log and, in the same transaction, the present results of the
 * indicators and their totals. It stops at an event type for which no facts are defined.
 */
export const facts = defineProjection({
  name: 'facts',
  foldVersion: 15,
  categories: actingCategories,
  aggregates: allAggregates,
  tables: factTables,
  fold(event: Recorded, tables, { before, after }: StreamStates) {
    const asOf = noteTime(event, tables.times);
    noteOutcome(event, after, tables.outcomes);
    for (const fact of factsIn(before, event, after)) {
      tables.facts.append(rowOf(fact, asOf));
      if (!('enterprise' in fact)) continue;
      const key = keyOfPart(fact);
      notePart(fact, asOf, folds.participation, tables.participation, key);
      noteAction(fact, key, tables);
      notePart(fact, asOf, folds.savings, tables.savings, key);
      notePart(fact, asOf, folds.reliability, tables.reliability, key);
      notePart(fact, asOf, folds.memberships, tables.memberships, key);
    }
  },
  totals: { participation: totalParticipation, savings: totalSavings },
});

type FactOfEnterprise = Extract<Fact, { readonly enterprise: EnterpriseId }>;

const keyOfPart = ({ association, enterprise, action: { kind, id, part } }: FactOfEnterprise): string =>
  documentKey(association, kind, id, enterprise, ...(part === undefined ? [] : [part]));

/** Notes what a fact changes in the state of its part in an action. @param asOf the association's time */
export function notePart<State>(
  fact: FactOfEnterprise,
  asOf: Instant,
  { initial, evolve }: Fold<State>,
  table: Pick<Documents<PartDocument<State>>, 'get' | 'put'>,
  key = keyOfPart(fact),
): void {
  const before = table.get(key)?.state ?? initial;
  const state = evolve(before, fact);
  if (state !== before) table.put(key, { actionId: fact.action.id, enterprise: fact.enterprise, state, asOf });
}

/** Lists the action once an enterprise is involved in it, and notes why an invitation was declined. */
function noteAction(
  fact: FactOfEnterprise,
  key: string,
  tables: Writers<Pick<typeof factTables, 'participation' | 'actions' | 'declines'>>,
): void {
  const part = tables.participation.get(key);
  // Some facts, such as a membership, involve nobody in an action.
  if (!part) return;
  const action = documentKey(fact.association, fact.action.id);
  if (!tables.actions.get(action)) tables.actions.put(action, {});
  if (fact.fact !== 'responded') return;
  // The state of a single part has only one entry.
  const [involvement] = Object.values(part.state);
  const reason = reasonOf(involvement!);
  // If the enterprise takes part after all, null replaces its earlier reason.
  if (reason !== null || tables.declines.get(key)) tables.declines.put(key, { reason, part: key });
}

const rowOf = (fact: Fact, asOf: Instant): FactRow => ({
  id: fact.id,
  fact: fact.fact,
  actionKind: fact.action.kind,
  actionId: fact.action.id,
  enterprise: 'enterprise' in fact ? fact.enterprise : null,
  asOf,
  body: JSON.stringify(fact),
});

function noteOutcome(event: Recorded, after: unknown, outcomes: Documents<OutcomeDocument>): void {
  const outcome = orderOutcomeIn(event, after);
  if (!outcome) return;
  const key = documentKey(event.association, outcome.actionId, outcome.of);
  outcomes.putLazily(key, () => ({ ...outcome, isKept: outcome.isKept() }));
}

function noteTime(event: Recorded, times: Documents<AssociationTime>): Instant {
  const { association, sequence, recordedAt } = event;
  const known = times.get(association);
  const asOf = known ? latest(known.asOf, recordedAt) : recordedAt;
  times.put(association, { sequence, asOf, rules: rulesIn(event) ?? known?.rules ?? null });
  return asOf;
}

function rulesIn(event: DomainEvent): AssociationTime['rules'] | undefined {
  const associationEvent = event as AssociationEvent;
  return associationEvent.type === 'AssociationFounded' || associationEvent.type === 'RulesChanged'
    ? associationEvent.data.rules
    : undefined;
}
