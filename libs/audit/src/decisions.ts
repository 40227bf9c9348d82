// Finds who proposed, approved or rejected what an event is about. A decision that needs several people has steps: one
// event OPENS it with a proposal, and later events approve, check, reject or end it. `as` is an event's role in it.
//
// A "change" is a command that waits for a second person. Its approval records `ChangeApproved`, followed by the events
// that carry the command out.
//
// Callers load the steps of the subjects that `listOwnSteps` names, and narrow them with `selectDecisionSteps`. They do
// the same for the event that `findApprovedChange` finds. `listShownSteps` joins both, and `describeStep` formats each.
import { sortBy } from 'es-toolkit';
import { listDecisionSteps, allProposals, lookUp } from '@jointly/domain';
import { indexBy, systemActor, type RecordedEvent } from '@jointly/kernel';

export interface FoundStep {
  readonly as: ReturnType<typeof listDecisionSteps>[number]['as'];
  readonly sequence: number;
}

export interface NumberedEvent {
  readonly sequence: number;
  readonly event: RecordedEvent;
}

export type DecidingStep = FoundStep & NumberedEvent;

/** One event can concern many proposals. Only this many of them are followed. */
const maxProposals = 5;

/** The most steps that are searched before or after an event. No decision has that many. */
const maxSteps = 21;

/** Lists what this event does to proposals. `id` names the subject of each, such as a payment. */
export const listOwnSteps = (event: RecordedEvent) =>
  listDecisionSteps(event)
    .filter(({ as }) => as !== 'ENDS')
    .slice(0, maxProposals);

/**
 * Lists the steps of the decisions that an event is part of, the earliest first. An event that needed no second person
 * has no steps.
 */
export function selectDecisionSteps(
  { sequence, event }: NumberedEvent,
  stepsBySubject: ReadonlyMap<string, readonly FoundStep[]>,
): FoundStep[] {
  const steps = listOwnSteps(event).flatMap(({ id, as }) =>
    selectStepsAround({ as, sequence }, stepsBySubject.get(id) ?? []),
  );
  return sortBy([...indexBy(steps, 'sequence').values()], ['sequence']);
}

/** Of the steps of all decisions about one subject, selects those of the decision that `ownStep` belongs to. */
function selectStepsAround(ownStep: FoundStep, steps: readonly FoundStep[]): FoundStep[] {
  const stepsBefore = steps.filter(({ sequence }) => sequence < ownStep.sequence).slice(-maxSteps);
  const stepsAfter = steps.filter(({ sequence }) => sequence > ownStep.sequence).slice(0, maxSteps);
  const earlierSteps = ownStep.as === 'OPENS' ? [] : stepsSinceProposal(stepsBefore.reverse());
  const hasProposal = earlierSteps !== undefined;
  if (!hasProposal) return [];
  return [...earlierSteps, ownStep, ...stepsUntilEnd(stepsAfter)];
}

/**
 * Leaves out the steps that void something which was already approved. The same type of event also rejects a waiting
 * proposal, so it is listed as REJECTS. After an approval, though, voiding is a separate decision. If the event
 * `sequence` is itself such a step, the result is empty.
 */
function withoutLaterUndoing(steps: readonly DecidingStep[], sequence: number): DecidingStep[] {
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

function completesApproval({ event }: DecidingStep, id: string): boolean {
  // The table gives the id of the proposal that an event approves, or a list of such ids.
  const approvedIds = [lookUp(allProposals.approved, event)].flat();
  return approvedIds.includes(id);
}

/** At most this many events carry out an approved change. Later ones are bookkeeping, such as each member's bill. */
const maxEventsOfChange = 4;

/**
 * Finds the `ChangeApproved` event whose change this event carries out. The approver's command records both events, so
 * the approval is among the few events just before this one.
 */
export function findApprovedChange(
  { sequence, event }: NumberedEvent,
  eventAt: (sequence: number) => RecordedEvent | undefined,
): NumberedEvent | undefined {
  if (!event.metadata.command?.startsWith('Approve')) return undefined;
  for (let earlier = sequence - 1; earlier >= Math.max(1, sequence - maxEventsOfChange); earlier--) {
    const earlierEvent = eventAt(earlier);
    if (!earlierEvent || earlierEvent.metadata.commandId !== event.metadata.commandId) return undefined;
    if (earlierEvent.type === 'ChangeApproved') return { sequence: earlier, event: earlierEvent };
  }
  return undefined;
}

/**
 * Returns the earlier steps, back to the one that opened the proposal. The result is undefined if no proposal was open.
 * That happens for an item that a rule books, since its event has the same type as a person's approval.
 */
function stepsSinceProposal(nearestFirst: readonly FoundStep[]): FoundStep[] | undefined {
  const boundaryIndex = nearestFirst.findIndex(({ as }) => as !== 'APPROVES' && as !== 'CHECKS');
  return nearestFirst[boundaryIndex]?.as === 'OPENS' ? nearestFirst.slice(0, boundaryIndex + 1) : undefined;
}

/** The later steps of the same decision. They stop where it ends, or where the same thing is proposed again. */
function stepsUntilEnd(steps: readonly FoundStep[]): readonly FoundStep[] {
  const end = steps.findIndex(({ as }) => as === 'OPENS' || as === 'ENDS');
  return end < 0 ? steps : steps.slice(0, end);
}

export const personWhoActed = ({ metadata: { actor } }: RecordedEvent) => (actor === systemActor ? null : actor);

const stepNames = {
  OPENS: 'PROPOSED',
  APPROVES: 'APPROVED',
  CHECKS: 'CHECKED',
  REJECTS: 'REJECTED',
  // ENDS steps are never shown. This entry only makes the table complete for the type of `as`.
  ENDS: 'REJECTED',
} as const;

/** Returns the event with the change's proposer as its actor, so that its sentence does not name the approver. */
export function withProposerAsActor(event: RecordedEvent, changeSteps: readonly DecidingStep[]): RecordedEvent {
  const [proposal] = changeSteps;
  if (!proposal || event.type.endsWith('Approved')) return event;
  return { ...event, metadata: { ...event.metadata, actor: proposal.event.metadata.actor } };
}

/**
 * Lists the steps that an auditor sees for the event `sequence`.
 * @param steps those of the decisions that the event itself is part of
 * @param change those of the approved change that the event carries out, if it does
 */
export function listShownSteps(
  sequence: number,
  steps: readonly DecidingStep[],
  change: readonly DecidingStep[],
): DecidingStep[] {
  // The system posts a cost once it is approved. That posting is no second approval, so it is left out.
  const isPostingBySystem = ({ event }: DecidingStep) => event.type === 'ItemPosted' && !personWhoActed(event);
  const ownSteps = withoutLaterUndoing(steps, sequence).filter((step) => !isPostingBySystem(step));
  if (change.length === 0) return ownSteps;
  // The steps of the change replace the event's own steps, except those that later commands have added.
  const approvalId = change.at(-1)?.event.metadata.commandId;
  const isLater = (step: DecidingStep) => step.sequence > sequence && step.event.metadata.commandId !== approvalId;
  return [...change, ...ownSteps.filter(isLater)];
}

export const describeStep = ({ as, sequence, event }: DecidingStep) => ({
  step: stepNames[as],
  sequence,
  personId: personWhoActed(event),
  recordedAt: event.recordedAt,
});
