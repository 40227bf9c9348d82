import type { FindTasks } from '../joint-actions/tasks';
import { maxProposals, proposalList } from './proposal-list.fields';
import { isStillAskedFor } from './who-may-decide.fields';

/** One task for each proposal that waits for the viewer. Only one page of proposals is read. */
export const findProposalsToDecide: FindTasks = async ({ viewer, models }) => {
  const proposals = await proposalList.answer(viewer, { first: maxProposals }, models);
  return proposals
    .filter((proposal) => isStillAskedFor(proposal, models))
    .map(({ id }) => ({ command: 'decide', dueAt: null, subjectId: id }));
};
