import type { FindTasks } from '../joint-actions/tasks';
import { toMediate, unanswered } from './dispute.fields';

const taskForEach =
  (query: typeof toMediate, command: string): FindTasks =>
  async ({ viewer, models }) =>
    (await query.answer(viewer, {}, models)).map(({ id, endsAt }) => ({ command, dueAt: endsAt, subjectId: id }));

/** Disputes in which the viewer could propose an outcome. */
export const findDisputesToMediate = taskForEach(toMediate, 'proposeDisputeOutcome');

/** Disputes in which the viewer could answer for the side that has not said anything yet. */
export const findDisputesToAnswer = taskForEach(unanswered, 'addDisputeStatement');
