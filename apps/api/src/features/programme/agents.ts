// Finds the joint actions in which somebody acted as development agent.
import { uniq } from 'es-toolkit';
import { covers, placeOf, titledStream } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { AgentTerm, Tie } from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import { filterAsync } from '../../core/queries/filter-async';

/**
 * Whether the agent recorded something in a joint action that their role covered, during their term and not for a
 * member.
 */
async function hasActed(actionId: string, term: AgentTerm, models: ReadModels): Promise<boolean> {
  const sequences = await models.history.eventsAboutBoth(actionId, term.personId);
  const stream = sequences.length > 0 && titledStream({ association: models.association, data: { id: actionId } });
  if (!stream || !covers(term, placeOf((await models.load(stream)).state, {}))) return false;
  return sequences.some((sequence) => {
    const { recordedAt, metadata } = eventAt(sequence, models).event;
    const isInTerm = recordedAt >= term.start && [term.endedAt, term.end].every((end) => !end || recordedAt < end);
    return isInTerm && metadata.actor === term.personId && metadata.onBehalfOf === undefined;
  });
}

/** The ties from joint actions in which no development agent acted. */
export async function withoutAgents(ties: readonly Tie[], models: ReadModels): Promise<Tie[]> {
  const { agents } = (await models.directory.association())!;
  const hadAgent = async (actionId: string) =>
    (await filterAsync(agents, (term) => hasActed(actionId, term, models))).length > 0;
  const withAgent = new Set(await filterAsync(uniq(ties.map(({ actionId }) => actionId)), hadAgent));
  return ties.filter(({ actionId }) => !withAgent.has(actionId));
}
