// Finds the joint actions in which a cluster development agent acted. Reports use this to show what members did
// together without an agent's help.
import { isIdOf, orThrow } from '@jointly/kernel';
import { uniq } from 'es-toolkit';
import { covers, determinePlace, titledStream } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { AgentTerm, Tie } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';

/**
 * Whether an agent acted in a joint action. That is so if the agent's role covered the joint action, and the agent
 * recorded an event in it during their term. An event that the agent recorded on behalf of a member does not count.
 */
async function hasActed(actionId: string, term: AgentTerm, models: ReadModels): Promise<boolean> {
  const sequences = await models.history.eventsAboutBoth(actionId, term.personId);
  const stream = titledStream({ association: models.association, data: { id: actionId } });
  if (!stream) return false;
  const { state } = await models.load(stream);
  const actionAndCluster = determinePlace(state, {});
  if (!covers(term, actionAndCluster)) return false;
  return sequences.some((sequence) => {
    const { recordedAt, metadata } = eventAt(sequence, models).event;
    const isBefore = (end: string | null | undefined) => !end || recordedAt < end;
    // A term is over when its role is revoked (`endedAt`) or expires (`end`).
    const isInTerm = recordedAt >= term.start && isBefore(term.endedAt) && isBefore(term.end);
    return isInTerm && metadata.actor === term.personId && metadata.onBehalfOf === undefined;
  });
}

/** Keeps the ties from joint actions in which no development agent acted, and whose record mentions no help by one. */
export async function withoutAgents(ties: readonly Tie[], models: ReadModels): Promise<Tie[]> {
  const { agents } = orThrow(await models.directory.association(), 'the association');
  const actionIds = uniq(ties.map(({ actionId }) => actionId));
  const recordIds = actionIds.filter((id) => isIdOf(id, 'recordedAction'));
  const actionsWithAgent = new Set(await models.recordedActions.helpedByAgent(recordIds));
  for (const term of agents)
    for (const actionId of await models.history.subjectsWith(actionIds, term.personId))
      if (await hasActed(actionId, term, models)) actionsWithAgent.add(actionId);
  return ties.filter(({ actionId }) => !actionsWithAgent.has(actionId));
}
