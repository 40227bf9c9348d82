import { accounts } from '@jointly/read-models';
import type { Tasks } from '../joint-actions/to-do';
import { myObligations } from './account.queries';
import { paymentsToEnter } from './to-enter';

/** What the viewer's enterprises owe and do not dispute. */
export const tasksToPay: Tasks = {
  waitsFor: [accounts.name],
  find: async (viewer, _own, models) =>
    (await myObligations.answer(viewer, {}, models))
      .filter(({ disputeId }) => disputeId === null)
      .map(({ id: subjectId, dueAt, partyId: enterpriseId }) => ({ command: null, dueAt, subjectId, enterpriseId })),
};

export const tasksToEnter: Tasks = {
  waitsFor: [accounts.name],
  find: (viewer, _own, models) => paymentsToEnter(viewer, models),
};
