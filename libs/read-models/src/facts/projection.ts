// The read model of facts, from which all indicators are computed. A fact is what an event means for participation,
// savings or reliability. Each fact is stored, and is folded into a small state for its enterprise and joint action.
// Such a state is called a "part". When a part changes, the totals of its member and of the association are updated.
// `asOf` is always the association's time: the latest time at which any of its events was recorded.
import { buildFormulaNote, resultsFormulaVersion, spreadOverInvitations, withNotedFormula } from '@jointly/indicators';
import {
  actingCategories,
  allAggregates,
  translateToStoredFacts,
  findOrderOutcome,
  findTimeZone,
  translateToResultFacts,
  advanceTime,
  type AssociationEvent,
} from '@jointly/domain';
import { type DomainEvent, type Fact, type Instant } from '@jointly/kernel';
import {
  defineProjection,
  wholeAssociation,
  type Documents,
  type Recorded,
  type StreamStates,
} from '@jointly/projections';
import type { AssociationTime, FactRow, OutcomeDocument } from './documents';
import { storeNotes } from './comparisons/notes/fold';
import { storeResultFact } from './result-tables';
import { storeParts } from './store-parts';
import { factTables, type Tables } from './tables';
import { totalSavingsOfAction } from './totals';

/**
 * Stores all facts in the order of the association's log and, in the same transaction, the present results of the
 * indicators and their totals. It stops at an event type for which no facts are defined.
 */
export const facts = defineProjection({
  name: 'facts',
  foldVersion: 47,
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
    const eventFacts: Fact[] = [];
    // A fact that an enterprise is a duplicate is repeated for each joint action that the duplicate was invited to.
    for (const fact of translateToStoredFacts(before, event, after, timeZone))
      eventFacts.push(...spreadOverInvitations(fact, tables.invitations));
    for (const fact of eventFacts) storeFact(fact, asOf, tables);
    storeParts(eventFacts, time, tables);
  },
  totals: { savings: totalSavingsOfAction },
});

function storeFact(fact: Fact, asOf: Instant, tables: Tables): void {
  const row = toRow(fact, asOf);
  tables.facts.append(row);
  const isBetweenMembers = fact.fact === 'tie' || (fact.fact === 'obligationDue' && fact.betweenMembers);
  if (isBetweenMembers) tables.betweenMembers.append(row);
}

const toRow = (fact: Fact, asOf: Instant): FactRow => ({
  fact: fact.fact,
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

/** Stores the association's last event, time, rules, time zone and formulas. */
function noteTime(event: Recorded, times: Documents<AssociationTime>): AssociationTime {
  const previous = times.get(wholeAssociation);
  const moment = { sequence: event.sequence, ...advanceTime(previous, event) };
  const timeZone = previous?.timeZone ?? findTimeZone(event);
  // The formula at the founding also holds for the imported quarters before it.
  const since = previous ? moment.asOf : ('' as Instant);
  const formulaChanges = withNotedFormula(previous?.formulaChanges, event.metadata.lookups, since);
  const time = { ...moment, rules: findRules(event) ?? previous?.rules ?? null, timeZone, formulaChanges };
  times.put(wholeAssociation, time);
  return time;
}

function findRules(event: DomainEvent): AssociationTime['rules'] | undefined {
  const associationEvent = event as AssociationEvent;
  return associationEvent.type === 'AssociationFounded' || associationEvent.type === 'RulesChanged'
    ? associationEvent.data.rules
    : undefined;
}

/** What a server adds to each event, so that this projection knows when the server's formula began. */
export const formulaNote = buildFormulaNote(resultsFormulaVersion);
