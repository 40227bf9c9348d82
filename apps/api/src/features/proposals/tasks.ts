import type { FindTasks } from '../joint-actions/tasks';
import { maxProposals, proposalList } from './proposal-list.fields';

/** Beyond one page of them, the page of tasks says that there are more. */
export const findProposalsToDecide: FindTasks = async ({ viewer, models }) =>
  (await proposalList.answer(viewer, { first: maxProposals }, models)).map(({ id }) => ({
    command: 'decide',
    dueAt: null,
    subjectId: id,
  }));
