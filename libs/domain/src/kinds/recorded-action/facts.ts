// Translates a record into facts for participation, savings and the network. A record contains no promise, so it states
// no invitation, commitment or obligation.
import { isEqual, uniq } from 'es-toolkit';
import { addMoney, Decimal, quantityFromDecimal, type EnterpriseId, type NewFact } from '@jointly/kernel';
import { forInertEvents } from '../../framework/collect';
import { noFacts, type FactTable, type FactWithoutAction } from '../../framework/fact-table';
import {
  actionOf,
  findBaseline,
  findCountedVersion,
  isCounted,
  listChangedMembers,
  listDays,
  onEachChange,
} from './counted-parts';
import * as recordEvents from './events';
import type { RecordedActionEvent, RecordVersion } from './events';
import { findPart, type RecordedAction, type RecordedActionState } from './state';

export const recordFacts: FactTable<RecordedActionState, RecordedActionEvent> = {
  ...onEachChange(stateFacts),
  RecordPartlyApproved: noFacts,
  RepaymentMarked: noFacts,
  DebtGivenUp: noFacts,
  SplitEntered: noFacts,
  ...forInertEvents(recordEvents, noFacts),
};

type Version = RecordVersion | undefined;

/**
 * States what differs between the counted versions before and after an event. Such a version has only the confirmed
 * parts of a member's split, and no parts if the record only carries debts over. A part with an objection never counts.
 */
function stateFacts(state: RecordedActionState, event: RecordedActionEvent, record: RecordedAction): NewFact[] {
  const before = findCountedVersion(state);
  const after = findCountedVersion(record);
  const ofMembers = listChangedMembers(state, event).flatMap((enterprise): FactWithoutAction[] => [
    { fact: 'recorded', enterprise, times: listDays(after, enterprise) },
    ...changedSaving(before, after, enterprise),
  ]);
  const ties = isEqual(buildTie(before), buildTie(after)) ? [] : [buildTie(after)];
  return [...ofMembers, ...ties].map((fact) => ({ ...fact, action: actionOf(record) }));
}

function changedSaving(before: Version, after: Version, member: EnterpriseId): FactWithoutAction[] {
  const earlier = findSaving(before, member);
  const saving = findSaving(after, member);
  if (saving) return isEqual(earlier, saving) ? [] : [saving];
  return earlier ? [{ ...earlier, isWithdrawn: true }] : [];
}

function findSaving(version: Version, enterprise: EnterpriseId) {
  const part = findPart(version, enterprise);
  const baseline = version && part && findBaseline(version, part);
  if (!baseline || !part.alone) return undefined;
  return {
    fact: 'saving',
    stage: 'REALISED',
    enterprise,
    baseline: version.recordId,
    basis: baseline.basis,
    class: baseline.class,
    quantity: quantityFromDecimal(new Decimal(part.quantity ?? 1), version.unit ?? 'part'),
    baselineCost: part.alone,
    jointCost: addMoney(part.amount, part.subsidy),
    subsidy: part.subsidy,
  } as const;
}

/** Links the members that took part, and the member whose machine they hired. */
function buildTie(version: Version): FactWithoutAction {
  const tie = { fact: 'tie', isCorrection: true } as const;
  const members = version?.parts.filter(isCounted).map(({ enterpriseId }) => enterpriseId) ?? [];
  const owner = version?.kind === 'MACHINE' ? version.partyMemberId : undefined;
  const parties = owner ? uniq([...members, owner]) : members;
  if (!version || parties.length < 2) return { ...tie, parties: [] };
  return { ...tie, parties, happenedAt: version.happenedAt, ...(owner && { isHire: true }) };
}
