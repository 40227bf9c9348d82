// Finds who proposed, approved or rejected what an event is about.
import { mapAsync, sortBy } from 'es-toolkit';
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

/** The steps of the decisions that an event is part of, the earliest first. Empty if it needed no second person. */
export async function decisionsAround(
  { sequence, event }: NumberedEvent,
  { history }: ReadModels,
): Promise<FoundStep[]> {
  const ownSteps = decisionStepsOf(event).filter(({ as }) => as !== 'ENDS');
  const found = await mapAsync(ownSteps.slice(0, mostProposals), async ({ id, as }) => {
    const stepsFrom = (backward: boolean) => history.events.decisionSteps(id, { after: sequence, backward });
    const earlier = as === 'OPENS' ? [] : stepsSinceProposal(await stepsFrom(true));
    return earlier ? [...earlier, { as, sequence }, ...stepsUntilEnd(await stepsFrom(false))] : [];
  });
  const bySequence = indexBy(found.flat(), 'sequence');
  return sortBy([...bySequence.values()], ['sequence']);
}

/** Voiding what was approved is a decision of its own. It rejects nothing, although it would end a waiting proposal. */
export function withoutLaterUndoing(steps: readonly Step[], sequence: number): Step[] {
  const isUndoing = ({ as, event }: Step, place: number) =>
    as === 'REJECTS' && listRejected(event).every((id) => steps.slice(0, place).some((one) => completes(one, id)));
  const undoing = steps.filter(isUndoing);
  return undoing.some((one) => one.sequence === sequence) ? [] : steps.filter((one) => !undoing.includes(one));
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
