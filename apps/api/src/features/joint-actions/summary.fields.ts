// The fields that a list shows of a joint action of any kind.
import { jointActionKindSchema, kindOfAction, type JointActionKind } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { kindOfId, orThrow, type Instant } from '@jointly/kernel';
import { defineField } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { DateTime } from '../../core/graphql/types/scalars';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { actionStageSchema, type Listed } from './kind';
import { kindOf, stageOf } from './kinds';

export function findActionKind({ id }: Pick<Listed, 'id'>): JointActionKind {
  const kind = orThrow(kindOfId(id), 'the kind of a joint action');
  return orThrow(kindOfAction({ kind, id }), 'the kind of a joint action in results');
}

export const actionKind = defineField(JointAction, 'actionKind', {
  description: 'Its kind, as in `results.byKind`. A record has the kind that it records, such as BULK_PURCHASE.',
  type: jointActionKindSchema,
  resolve: findActionKind,
});

/** If the joint action has no `openedAt`, the time is that of its first event, whose number is `since`. */
export const findOpeningTime = ({ openedAt, since }: Pick<Listed, 'openedAt' | 'since'>, models: ReadModels): Instant =>
  openedAt ?? eventAt(since, models).event.recordedAt;

const openingTime = defineQuery({
  waitsFor: [],
  answer: async (_viewer, action: Pick<Listed, 'since'>, models) => findOpeningTime(action, models),
});

export const openedAt = defineField(JointAction, 'openedAt', {
  description: 'When it was opened. For a record, this is when it was entered, and `happenedAt` is its own day.',
  type: DateTime,
  resolve: ({ openedAt: time, since }: Listed, { ask }) => time ?? ask(openingTime, { since }),
});

export const stage = defineField(JointAction, 'stage', {
  description: 'Its stage, which is common to all kinds.',
  type: actionStageSchema,
  resolve: stageOf,
});

/** When the joint action's present stage ends by itself. Null if it has no deadline. */
export const findStageDeadline = (action: Listed): Instant | null => kindOf(action.id).dueAt?.(action as never) ?? null;

export const dueAt = defineField(JointAction, 'dueAt', {
  description: 'When its stage ends by itself. Null if it has no deadline.',
  type: DateTime,
  nullable: true,
  resolve: findStageDeadline,
});
