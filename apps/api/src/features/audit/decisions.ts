// Finds who proposed, approved or rejected what an event is about.
import { sortBy } from 'es-toolkit';
import { allProposals, lookUp } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { indexBy, type RecordedEvent } from '@jointly/kernel';
import { decisionStepsOf, type DecisionStep } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';

interface FoundStep {
  readonly as: DecisionStep;
  readonly sequence: number;
}

export interface NumberedEvent {
  readonly sequence: number;
  readonly event: RecordedEvent;
}

export type Step = FoundStep & NumberedEvent;

/** A purchase can end many proposals at once. Only the first are followed. */
const mostProposals = 5;

/** More than the steps of any decision, which are its proposal and each of its approvals. */
const mostSteps = 21;

const listOwnSteps = (event: RecordedEvent) =>
  decisionStepsOf(event)
    .filter(({ as }) => as !== 'ENDS')
    .slice(0, mostProposals);

/**
 * The steps of the decisions that each event is part of, the earliest first, by the event's number. An event that needed
 * no second person has none.
 */
export async function decisionsAround(events: readonly NumberedEvent[], { history }: ReadModels) {
  const asked = events.map(({ sequence, event }) => ({ sequence, ownSteps: listOwnSteps(event) }));
  const stepsAbout = await history.events.decisionSteps(asked.flatMap(({ ownSteps }) => ownSteps.map(({ id }) => id)));
  return new Map(
    asked.map(({ sequence, ownSteps }) => {
      const found = ownSteps.flatMap(({ id, as }) => stepsAround({ as, sequence }, stepsAbout.get(id) ?? []));
      return [sequence, sortBy([...indexBy(found, 'sequence').values()], ['sequence'])];
    }),
  );
}

/** @param steps those of all decisions about the same thing */
function stepsAround(own: FoundStep, steps: readonly FoundStep[]): FoundStep[] {
  const before = steps.filter(({ sequence }) => sequence < own.sequence).slice(-mostSteps);
  const after = steps.filter(({ sequence }) => sequence > own.sequence).slice(0, mostSteps);
  const earlier = own.as === 'OPENS' ? [] : stepsSinceProposal(before.reverse());
  return earlier ? [...earlier, own, ...stepsUntilEnd(after)] : [];
}

/** Voiding what was approved is a decision of its own. It rejects nothing, although it would end a waiting proposal. */
export function withoutLaterUndoing(steps: readonly Step[], sequence: number): Step[] {
  const isUndoing = ({ as, event }: Step, place: number) =>
    as === 'REJECTS' && listRejected(event).every((id) => steps.slice(0, place).some((step) => completes(step, id)));
  const undoing = steps.filter(isUndoing);
  return undoing.some((one) => one.sequence === sequence) ? [] : steps.filter((step) => !undoing.includes(step));
}

const listRejected = (event: RecordedEvent): string[] =>
  decisionStepsOf(event).flatMap(({ id, as }) => (as === 'REJECTS' ? id : []));

const completes = ({ event }: Step, id: string): boolean => [lookUp(allProposals.approved, event)].flat().includes(id);

/** A change is carried out by few events. Those after them are bookkeeping, such as the bill of each member. */
const mostCarryingOut = 4;

/** The approval of the change that an event carries out. Both are recorded by the approver's command. */
export function findApprovedChange({ sequence, event }: NumberedEvent, models: ReadModels): NumberedEvent | undefined {
  if (!event.metadata.command?.startsWith('Approve')) return undefined;
  for (let earlier = sequence - 1; earlier >= Math.max(1, sequence - mostCarryingOut); earlier--) {
    const found = eventAt(earlier, models).event;
    if (found.metadata.commandId !== event.metadata.commandId) return undefined;
    if (found.type === 'ChangeApproved') return { sequence: earlier, event: found };
  }
  return undefined;
}

/**
 * The earlier steps, back to the one that opened the proposal. Undefined if no proposal was open: an item that a rule
 * books has the same type of event as one that a person approves.
 */
function stepsSinceProposal(nearestFirst: readonly FoundStep[]): FoundStep[] | undefined {
  const first = nearestFirst.findIndex(({ as }) => as !== 'APPROVES' && as !== 'CHECKS');
  return nearestFirst[first]?.as === 'OPENS' ? nearestFirst.slice(0, first + 1) : undefined;
}

/** The later steps of the same decision. They stop where it ends, or where the same thing is proposed again. */
function stepsUntilEnd(steps: readonly FoundStep[]): readonly FoundStep[] {
  const end = steps.findIndex(({ as }) => as === 'OPENS' || as === 'ENDS');
  return end < 0 ? steps : steps.slice(0, end);
}
