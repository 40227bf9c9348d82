// Tells viewers how much of the log they may read.
import { Type } from '@sinclair/typebox';
import { associationBook, instantSchema } from '@jointly/domain';
import { described, nullable } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { findVisibleScope, isFull } from '../../core/rights/inspect';
import type { AuditedModels } from '../../core/queries/audited-models';

export const accessShape = defineDocument('AuditAccess', 'How much of the log the viewer may read.', {
  isFull: described(Type.Boolean(), 'Whether it covers all joint actions and all times.'),
  isRecorded: described(Type.Boolean(), 'Whether they read under a permit, so that each look is recorded.'),
  start: nullable(instantSchema, 'It covers records from this time on. Null for all since the founding.'),
  end: nullable(instantSchema, 'It covers records before this time. Null for all until now.'),
  coversLateEntries: described(Type.Boolean(), 'Whether it also covers later entries that belong to its period.'),
  incompleteActionIds: described(
    Type.Array(Type.String()),
    'The shared assets, consortia and quality marks that are shown without their late entries, since one of these builds on a hidden event. `savingTrace` has them.',
  ),
  actionCount: nullable(Type.Integer(), 'The number of joint actions that it names. Null if it covers all.'),
  expiresAt: nullable(instantSchema, 'When the permit ends. Null for coordinators and treasurers.'),
});

export const access = defineField('Query', 'auditAccess', {
  description:
    'How much of the log the viewer may read. Null unless they are a coordinator, a treasurer or an auditor.',
  type: accessShape,
  waitsFor: [],
  async answer(viewer, _args, { incompleteActionIds = [] }: AuditedModels) {
    const scope = findVisibleScope(viewer);
    if (!scope) return null;
    const isRecorded = !viewer.isCoordinatorOrTreasurer;
    const expiresAt = isRecorded ? viewer.permit?.end : null;
    return {
      ...scope,
      // Fields that other features add to this type read `id`, to answer with the rights in the association's book.
      id: associationBook,
      isFull: isFull(scope),
      isRecorded,
      coversLateEntries: scope.coversLateEntries === true,
      incompleteActionIds: incompleteActionIds.filter((id) => scope.actions?.includes(id) ?? true),
      actionCount: scope.actions?.length,
      expiresAt,
    };
  },
});
