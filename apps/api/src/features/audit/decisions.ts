// Loads the steps by which people proposed, approved or rejected what an event is about.
import { findApprovedChange, listOwnSteps, selectDecisionSteps, type NumberedEvent } from '@jointly/audit';
import type { ReadModels } from '@jointly/installation';
import { eventAt } from '../../core/queries/event-at';

/** Maps the number of each event to the steps of the decisions that the event is part of. */
export async function loadDecisionSteps(events: readonly NumberedEvent[], { history }: ReadModels) {
  const subjectIds = events.flatMap(({ event }) => listOwnSteps(event).map(({ id }) => id));
  const stepsBySubject = await history.events.decisionSteps(subjectIds);
  return new Map(events.map((numbered) => [numbered.sequence, selectDecisionSteps(numbered, stepsBySubject)]));
}

export const loadApprovedChange = (numbered: NumberedEvent, models: ReadModels): NumberedEvent | undefined =>
  findApprovedChange(numbered, (sequence) => eventAt(sequence, models).event);
