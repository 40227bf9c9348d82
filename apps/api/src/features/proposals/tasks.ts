import { proposals } from '@jointly/read-models';
import type { Tasks } from '../joint-actions/to-do';
import { waitingForViewer } from './proposal.queries';

/** The proposals that wait for the viewer's decision. */
export const tasksToDecide: Tasks = {
  waitsFor: [proposals.name],
  find: async (viewer, _own, models) =>
    (await waitingForViewer.answer(viewer, {}, models)).map(({ id }) => ({
      command: 'decide',
      dueAt: null,
      subjectId: id,
    })),
};
