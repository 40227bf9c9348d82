// Folds the facts of one event into their parts, and updates the totals of the parts that change.
import {
  changedSums,
  declineReasonOf,
  evolveInvolvement,
  evolveSavingLines,
  idOfPart,
  savingChanges,
  timelineOfPiece,
} from '@jointly/indicators';
import { latest, type Fact, type Instant } from '@jointly/kernel';
import { documentKey, wholeAssociation, type Changed } from '@jointly/projections';
import { notePart, toPart, type FactOfEnterprise, type Part } from './parts';
import { findLastTime, noteResultChange, type EventTime } from './result-tables';
import type { Tables } from './tables';
import { totalParticipation } from './totals';

type FactsOfPart = [FactOfEnterprise, ...FactOfEnterprise[]];

/** Most events have several facts about one part. Those that follow each other are folded together. */
export function storeParts(facts: readonly Fact[], time: EventTime, tables: Tables): void {
  const groups: FactsOfPart[] = [];
  for (const fact of facts) {
    if (!('enterprise' in fact)) continue;
    const lastGroup = groups.at(-1);
    if (lastGroup && isSamePart(lastGroup[0], fact)) lastGroup.push(fact);
    else groups.push([fact]);
  }
  for (const group of groups) storePart(group, time, tables);
}

const isSamePart = ({ enterprise, action }: FactOfEnterprise, next: FactOfEnterprise): boolean =>
  enterprise === next.enterprise && action.id === next.action.id && action.part === next.action.part;

function storePart(facts: FactsOfPart, time: EventTime, tables: Tables): void {
  const { asOf } = time;
  const partId = idOfPart(facts[0]);
  storeInvolvement(facts, partId, time, tables);
  for (const fact of facts) {
    const isAboutMembership = fact.fact === 'membership' || fact.fact === 'duplicate';
    if (isAboutMembership) notePart(fact, asOf, 'memberships', tables.memberships, partId);
    else if (fact.fact === 'saving') storeSaving(fact, partId, asOf, tables);
    else if ('obligation' in fact) notePart(fact, asOf, 'reliability', tables.reliability, partId);
  }
}

function storeInvolvement(facts: FactsOfPart, partId: string, time: EventTime, tables: Tables): void {
  const firstFact = facts[0];
  const { asOf } = time;
  const before = tables.participation.get(partId);
  let involvement = before?.state;
  let lastAt = asOf;
  for (const fact of facts) {
    involvement = evolveInvolvement(involvement, fact);
    if (involvement) lastAt = findLastTime(fact, lastAt);
  }
  // Some facts, such as a membership, involve nobody in an action.
  if (!involvement) return;
  noteResultChange(firstFact.action, time, lastAt, tables);
  noteAction(firstFact.action.id, time, lastAt, tables);
  if (involvement === before?.state) return;
  const after = toPart(firstFact, involvement, asOf);
  tables.participation.put(partId, after);
  // A revised demand or basket only moves the part's time.
  if (before && hasSameFields(before.state, involvement)) return;
  addUpParticipation({ before, after }, tables);
  // If the enterprise takes part after all, null replaces its earlier reason.
  const reason = declineReasonOf(involvement);
  const earlierReason = before ? declineReasonOf(before.state) : null;
  if (reason !== earlierReason)
    tables.declines.append({ reason, part: documentKey(firstFact.association, partId), asOf });
}

const hasSameFields = <State extends object>(before: State, after: State): boolean =>
  (Object.keys(after) as (keyof State)[]).every((field) => before[field] === after[field]);

function addUpParticipation(change: Changed<Part<'participation'>>, tables: Tables): void {
  const { actionId, enterprise, asOf, state } = change.after;
  let sumOfPieces = tables.partTotals.get([actionId, enterprise])?.course;
  const isFirstPiece = !sumOfPieces && state.action.part !== undefined;
  if (isFirstPiece) {
    // The sum starts with what the member has done in the joint action as a whole, such as being invited.
    const idOfWhole = idOfPart({ enterprise, action: { kind: state.action.kind, id: actionId } });
    sumOfPieces = timelineOfPiece(tables.participation.get(idOfWhole)?.state, asOf);
  }
  tables.pastMemberTotals.put([enterprise, asOf], totalParticipation(change, sumOfPieces, tables));
}

function noteAction(actionId: string, { sequence, asOf }: EventTime, namedAt: Instant, { actions }: Tables): void {
  const { since = asOf, lastAt = asOf } = actions.get(actionId) ?? {};
  actions.put(actionId, { actionId, since, sequence, asOf, lastAt: latest(lastAt, namedAt) });
}

function storeSaving(fact: Extract<Fact, { fact: 'saving' }>, partId: string, asOf: Instant, tables: Tables): void {
  const { action, enterprise } = fact;
  const before = tables.savings.get(partId)?.state ?? [];
  const after = evolveSavingLines(before, fact);
  tables.savings.put(partId, toPart(fact, after, asOf));
  const totals = { sums: changedSums(tables.savingsTotals.get(wholeAssociation)?.sums ?? {}, before, after) };
  tables.savingsTotals.put(wholeAssociation, totals);
  tables.pastSavingsTotals.put(asOf, totals);
  for (const change of savingChanges(before, after, asOf))
    tables.savingChanges.append({ actionId: action.id, enterprise, asOf, body: JSON.stringify(change) });
}
