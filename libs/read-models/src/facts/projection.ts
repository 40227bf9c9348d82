// The read model of facts, from which all indicators are computed. A fact is what an event means for participation,
// savings or reliability. Each fact is stored, and is folded into a small state for its enterprise and joint action.
// Such a state is called a "part". When a part changes, the totals of its member and of the association are updated.
// `asOf` is always the association's time: the latest time at which any of its events was recorded.
import {
  folds,
  idOfPart,
  declineReasonOf,
  savingChanges,
  spreadOverInvitations,
  type Fold,
  type IndicatorStates,
  type Invitations,
  type ParticipationState,
} from '@jointly/indicators';
import {
  actingCategories,
  allAggregates,
  translateToStoredFacts,
  findOrderOutcome,
  findTimeZone,
  translateToResultFacts,
  type AssociationEvent,
} from '@jointly/domain';
import { ifSet, latest, type DomainEvent, type EnterpriseId, type Fact, type Instant } from '@jointly/kernel';
import {
  defineProjection,
  documents,
  rows,
  documentKey,
  wholeAssociation,
  type Changed,
  type Documents,
  type Recorded,
  type StreamStates,
  type Writers,
} from '@jointly/projections';
import type {
  ActionSavings,
  ActionTimes,
  AssociationTime,
  DeclineRow,
  FactRow,
  MemberTotals,
  OutcomeDocument,
  PartDocument,
  PartTotals,
  SavingsTotals,
} from './documents';
import { noteTables, storeNotes } from './comparisons/notes/fold';
import { noteResultChange, resultTables, storeResultFact, timesNamedBy } from './result-tables';
import { totalParticipation, totalSavings, totalSavingsOfAction } from './totals';

/**
 * Defines a table with one state for each enterprise in each joint action, or in each piece of one, such as a booking.
 * @param lastAt gives the last moment for which a state matters. Queries on a later period skip it.
 */
const definePartsTable = <State>(lastAt = ({ asOf }: PartDocument<State>) => asOf) =>
  documents<PartDocument<State>, 'actionId' | 'enterprise' | 'lastAt'>({
    columns: { actionId: 'actionId', enterprise: 'enterprise', lastAt },
    indexes: [
      ['association', 'enterprise'],
      ['association', 'actionId'],
    ],
  });

export const listPartObligations = ({ state, enterprise }: PartDocument<IndicatorStates['reliability']>) =>
  Object.values(state[enterprise] ?? {});

/** Returns when the part last changed, or when its last obligation was met if that is later. */
function findLastParticipationAt({ state, asOf }: PartDocument<ParticipationState>): Instant {
  const allObligations = Object.values(state).flatMap(({ obligations }) => Object.values(obligations));
  return allObligations.reduce((last, { metAt }) => latest(last, metAt ?? last), asOf);
}

/** Returns when the part last changed, or when its last obligation is due if that is later. */
const findLastDueAt = (part: PartDocument<IndicatorStates['reliability']>): Instant =>
  listPartObligations(part).reduce((last, { dueAt }) => latest(last, dueAt), part.asOf);

const factTables = {
  facts: rows<FactRow>({
    columns: ['id', 'fact', 'actionKind', 'actionId', 'enterprise', 'occurredAt', 'asOf', 'body'],
    indexes: [
      ['association', 'sequence'],
      ['association', 'asOf'],
      ['association', 'fact', 'occurredAt'],
      ['association', 'enterprise', 'sequence'],
      ['association', 'actionId', 'sequence'],
    ],
  }),
  /** A copy of the few facts that link members: who acted together (ties), and obligations to another member. */
  betweenMembers: rows<FactRow>({
    columns: ['fact', 'actionId', 'enterprise', 'asOf', 'body'],
    indexes: [['association']],
  }),
  participation: definePartsTable<ParticipationState>(findLastParticipationAt),
  savings: definePartsTable<IndicatorStates['savings']>(),
  reliability: definePartsTable<IndicatorStates['reliability']>(findLastDueAt),
  /** Each body is a `SavingChange`. */
  savingChanges: rows<FactRow>({
    columns: ['actionId', 'enterprise', 'asOf', 'body'],
    indexes: [['association', 'asOf']],
  }),
  memberships: definePartsTable<IndicatorStates['memberships']>(),
  invitations: documents<Invitations>(),
  partTotals: documents<PartTotals>(),
  memberTotals: documents<MemberTotals>({ indexes: [['association']] }),
  savingsTotals: documents<SavingsTotals>(),
  /** The two `past` tables keep the totals after each change. Their keys end with the time of the change. */
  pastMemberTotals: documents<MemberTotals>(),
  pastSavingsTotals: documents<SavingsTotals>(),
  actionSavings: documents<ActionSavings>({ indexes: [['association']] }),
  actions: documents<ActionTimes, 'actionId' | 'since' | 'lastAt'>({
    columns: { actionId: 'actionId', since: 'since', lastAt: 'lastAt' },
    indexes: [['association']],
  }),
  declines: rows<DeclineRow>({ columns: ['reason', 'part', 'asOf'], indexes: [['association']] }),
  outcomes: documents<OutcomeDocument, 'at'>({ columns: { at: 'at' }, indexes: [['association', 'at']] }),
  times: documents<AssociationTime>(),
  ...resultTables,
  ...noteTables,
};

/**
 * Stores all facts in the order of the association's log and, in the same transaction, the present results of the
 * indicators and their totals. It stops at an event type for which no facts are defined.
 */
export const facts = defineProjection({
  name: 'facts',
  foldVersion: 35,
  categories: actingCategories,
  aggregates: allAggregates,
  tables: factTables,
  fold(event: Recorded, tables, { before, after }: StreamStates) {
    const { asOf, timeZone } = noteTime(event, tables.times);
    noteOutcome(event, after, tables.outcomes);
    const time = { sequence: event.sequence, asOf };
    const resultFacts = translateToResultFacts(before, event, after);
    for (const fact of resultFacts) storeResultFact(fact, time, tables);
    storeNotes(event, { before, after, resultFacts, asOf }, tables);
    const changedParts: ChangedParts = new Map();
    // A fact that an enterprise is a duplicate is repeated for each joint action that the duplicate was invited to.
    const eventFacts = translateToStoredFacts(before, event, after, timeZone).flatMap((fact) =>
      spreadOverInvitations(fact, tables.invitations),
    );
    for (const fact of eventFacts) storeFact(fact, time, changedParts, tables);
    for (const [partId, partChange] of changedParts)
      addUpParticipation(partChange, documentKey(event.association, partId), tables);
  },
  totals: { savings: totalSavingsOfAction },
});

type Tables = Writers<typeof factTables>;
type FactOfEnterprise = Extract<Fact, { readonly enterprise: EnterpriseId }>;

/** The states of participation that one event has changed, by the id of their part. */
type ChangedParts = Map<string, Changed<PartDocument<ParticipationState>>>;

/**
 * Stores a fact and folds it into the state of each indicator. A change of participation is added to `changedParts`.
 */
function storeFact(
  fact: Fact,
  time: Pick<ActionTimes, 'sequence' | 'asOf'>,
  changedParts: ChangedParts,
  tables: Tables,
): void {
  const { asOf } = time;
  const row = toRow(fact, asOf);
  tables.facts.append(row);
  const isBetweenMembers = fact.fact === 'tie' || (fact.fact === 'obligationDue' && fact.betweenMembers);
  if (isBetweenMembers) tables.betweenMembers.append(row);
  if (!('enterprise' in fact)) return;
  const partId = idOfPart(fact);
  const partChange = notePart(fact, asOf, folds.participation, tables.participation, partId);
  if (partChange) {
    // Several facts of one event make one change, from the state before the first of them.
    const { before } = changedParts.get(partId) ?? partChange;
    changedParts.set(partId, { before, after: partChange.after });
  }
  noteAction(fact, partId, time, tables);
  noteSavings(fact, partId, row, tables);
  notePart(fact, asOf, folds.reliability, tables.reliability, partId);
  notePart(fact, asOf, folds.memberships, tables.memberships, partId);
}

/**
 * Folds a fact into its part in one indicator's table. Returns the change, or undefined if nothing changed.
 * @param asOf the association's time
 */
export function notePart<State>(
  fact: FactOfEnterprise,
  asOf: Instant,
  { initial, evolve }: Fold<State>,
  table: Pick<Documents<PartDocument<State>>, 'get' | 'put'>,
  partId = idOfPart(fact),
): Changed<PartDocument<State>> | undefined {
  const before = table.get(partId);
  const earlierState = before?.state ?? initial;
  const state = evolve(earlierState, fact);
  if (state === earlierState) return undefined;
  const after = { actionId: fact.action.id, enterprise: fact.enterprise, state, asOf };
  table.put(partId, after);
  return { before, after };
}

/** Returns why the part's enterprise declined, or null if it did not. The state of a part has only one entry. */
function findDeclineReason(part: PartDocument<ParticipationState> | undefined): string | null {
  const [involvement] = Object.values(part?.state ?? {});
  return involvement ? declineReasonOf(involvement) : null;
}

/**
 * Updates the totals of participation. It is called once for each part that an event has changed.
 * @param partKey the key of the part in the table `participation`
 */
function addUpParticipation(
  partChange: Changed<PartDocument<ParticipationState>>,
  partKey: string,
  tables: Tables,
): void {
  const { enterprise, asOf } = partChange.after;
  tables.pastMemberTotals.put([enterprise, asOf], totalParticipation(partChange, tables));
  // If the enterprise takes part after all, null replaces its earlier reason.
  const reason = findDeclineReason(partChange.after);
  if (reason !== findDeclineReason(partChange.before)) tables.declines.append({ reason, part: partKey, asOf });
}

function noteSavings(fact: FactOfEnterprise, partId: string, row: FactRow, tables: Tables): void {
  const partChange = notePart(fact, row.asOf, folds.savings, tables.savings, partId);
  if (!partChange) return;
  tables.pastSavingsTotals.put(row.asOf, totalSavings(partChange, tables));
  for (const change of savingChanges(partChange.before?.state ?? {}, partChange.after.state, row.asOf))
    tables.savingChanges.append({ ...row, body: JSON.stringify(change) });
}

/** Stores or updates the times of the fact's joint action, once an enterprise is involved in that joint action. */
function noteAction(
  fact: FactOfEnterprise,
  partId: string,
  { sequence, asOf }: Pick<ActionTimes, 'sequence' | 'asOf'>,
  tables: Tables,
): void {
  // Some facts, such as a membership, involve nobody in an action.
  if (!tables.participation.get(partId)) return;
  noteResultChange(fact, { sequence, asOf }, tables);
  const actionId = fact.action.id;
  const { since = asOf, lastAt = asOf } = tables.actions.get(actionId) ?? {};
  tables.actions.put(actionId, {
    actionId,
    since,
    sequence,
    asOf,
    lastAt: [asOf, ...timesNamedBy(fact)].reduce(latest, lastAt),
  });
}

const toRow = (fact: Fact, asOf: Instant): FactRow => ({
  id: fact.id,
  fact: fact.fact,
  actionKind: fact.action.kind,
  actionId: fact.action.id,
  enterprise: 'enterprise' in fact ? fact.enterprise : null,
  occurredAt: fact.occurredAt,
  asOf,
  body: JSON.stringify(fact),
});

/** Stores whether an order was delivered or billed as promised, if the event tells that. */
function noteOutcome(event: Recorded, after: unknown, outcomes: Documents<OutcomeDocument>): void {
  const outcome = findOrderOutcome(event, after);
  if (!outcome) return;
  outcomes.putLazily([outcome.actionId, outcome.of], () => ({ ...outcome, isKept: outcome.isKept() }));
}

/** Stores the association's last event, time, rules and time zone. The time never runs backwards. */
function noteTime(event: Recorded, times: Documents<AssociationTime>): AssociationTime {
  const { sequence, recordedAt } = event;
  const previous = times.get(wholeAssociation);
  const asOf = previous ? latest(previous.asOf, recordedAt) : recordedAt;
  const timeZone = previous?.timeZone ?? findTimeZone(event);
  const time = { sequence, asOf, rules: findRules(event) ?? previous?.rules ?? null, ...ifSet({ timeZone }) };
  times.put(wholeAssociation, time);
  return time;
}

function findRules(event: DomainEvent): AssociationTime['rules'] | undefined {
  const associationEvent = event as AssociationEvent;
  return associationEvent.type === 'AssociationFounded' || associationEvent.type === 'RulesChanged'
    ? associationEvent.data.rules
    : undefined;
}
