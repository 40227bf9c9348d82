import type { FindTasks } from '../joint-actions/tasks';
import { waitingForViewer } from './proposal.fields';

export const findProposalsToDecide: FindTasks = async ({ viewer, models }) =>
  (await waitingForViewer.answer(viewer, {}, models)).map(({ id }) => ({
    command: 'decide',
    dueAt: null,
    subjectId: id,
  }));
