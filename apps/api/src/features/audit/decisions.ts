// Finds who proposed, approved or rejected what an event is about. A decision that needs several people has steps: one
// event OPENS it with a proposal, and later events approve, check, reject or end it. `as` is an event's role in it.
import { sortBy } from 'es-toolkit';
import { allProposals, lookUp } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { indexBy, type RecordedEvent } from '@jointly/kernel';
import { listDecisionSteps, type DecisionStep } from '@jointly/read-models';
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
const maxProposals = 5;

/** More than the steps of any decision, which are its proposal and each of its approvals. */
const maxSteps = 21;

const listOwnSteps = (event: RecordedEvent) =>
  listDecisionSteps(event)
    .filter(({ as }) => as !== 'ENDS')
    .slice(0, maxProposals);

/**
 * The steps of the decisions that each event is part of, the earliest first, by the event's number. An event that needed
 * no second person has none.
 */
export async function loadDecisionSteps(events: readonly NumberedEvent[], { history }: ReadModels) {
  const eventsWithSteps = events.map(({ sequence, event }) => ({ sequence, ownSteps: listOwnSteps(event) }));
  const subjectIds = eventsWithSteps.flatMap(({ ownSteps }) => ownSteps.map(({ id }) => id));
  const stepsBySubject = await history.events.decisionSteps(subjectIds);

  const stepsByEvent = new Map<number, FoundStep[]>();
  for (const { sequence, ownSteps } of eventsWithSteps) {
    const steps = ownSteps.flatMap(({ id, as }) => selectStepsAround({ as, sequence }, stepsBySubject.get(id) ?? []));
    const distinctSteps = [...indexBy(steps, 'sequence').values()];
    stepsByEvent.set(sequence, sortBy(distinctSteps, ['sequence']));
  }
  return stepsByEvent;
}

/** Of the steps of all decisions about one subject, selects those of the decision that `ownStep` belongs to. */
function selectStepsAround(ownStep: FoundStep, steps: readonly FoundStep[]): FoundStep[] {
  const before = steps.filter(({ sequence }) => sequence < ownStep.sequence).slice(-maxSteps);
  const after = steps.filter(({ sequence }) => sequence > ownStep.sequence).slice(0, maxSteps);
  const earlier = ownStep.as === 'OPENS' ? [] : stepsSinceProposal(before.reverse());
  return earlier ? [...earlier, ownStep, ...stepsUntilEnd(after)] : [];
}

/**
 * Leaves out the steps that void something after its approval. Such an event would reject a proposal that still waits,
 * but here it is a decision of its own. If the event with this `sequence` is one of them, it has no steps.
 */
export function withoutLaterUndoing(steps: readonly Step[], sequence: number): Step[] {
  const undoingSteps = steps.filter(({ as, event }, index) => {
    if (as !== 'REJECTS') return false;
    const earlierSteps = steps.slice(0, index);
    return listRejectedIds(event).every((id) => earlierSteps.some((step) => completesApproval(step, id)));
  });
  if (undoingSteps.some((step) => step.sequence === sequence)) return [];
  return steps.filter((step) => !undoingSteps.includes(step));
}

const listRejectedIds = (event: RecordedEvent): string[] =>
  listDecisionSteps(event)
    .filter(({ as }) => as === 'REJECTS')
    .map(({ id }) => id);

function completesApproval({ event }: Step, id: string): boolean {
  const approvedIds = [lookUp(allProposals.approved, event)].flat();
  return approvedIds.includes(id);
}

/** A change is carried out by few events. Those after them are bookkeeping, such as the bill of each member. */
const maxEventsOfChange = 4;

/** The approval of the change that an event carries out. Both are recorded by the approver's command. */
export function findApprovedChange({ sequence, event }: NumberedEvent, models: ReadModels): NumberedEvent | undefined {
  if (!event.metadata.command?.startsWith('Approve')) return undefined;
  for (let earlier = sequence - 1; earlier >= Math.max(1, sequence - maxEventsOfChange); earlier--) {
    const earlierEvent = eventAt(earlier, models).event;
    if (earlierEvent.metadata.commandId !== event.metadata.commandId) return undefined;
    if (earlierEvent.type === 'ChangeApproved') return { sequence: earlier, event: earlierEvent };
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
