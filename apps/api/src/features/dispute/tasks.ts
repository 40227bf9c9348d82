import { AddDisputeStatement, ProposeDisputeOutcome } from '@jointly/domain';
import type { AnyCommandDefinition } from '@jointly/kernel';
import { disputes } from '@jointly/read-models';
import { fieldName } from '../../core/graphql/field-name';
import type { Tasks } from '../joint-actions/to-do';
import { toMediate, unanswered } from './dispute.queries';

const tasksIn = (query: typeof toMediate, { type }: AnyCommandDefinition): Tasks => ({
  waitsFor: [disputes.name],
  find: async (viewer, _own, models) =>
    (await query.answer(viewer, {}, models)).map(({ id, endsAt }) => ({
      command: fieldName(type),
      dueAt: endsAt,
      subjectId: id,
    })),
});

/** Disputes in which the viewer could propose an outcome. */
export const tasksToMediate = tasksIn(toMediate, ProposeDisputeOutcome);

/** Disputes in which the viewer could answer for the side that has not said anything yet. */
export const tasksToAnswer = tasksIn(unanswered, AddDisputeStatement);
