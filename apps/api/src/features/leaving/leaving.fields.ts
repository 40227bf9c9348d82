import { Type } from '@sinclair/typebox';
import { calculateErasureTime, enterpriseIdSchema, instantSchema, isArchiveWithOthers } from '@jointly/domain';
import { described, moneySchema, nullable } from '@jointly/kernel';
import { associationShape, defineDocument, recordedActions } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { forbidden } from '../../core/http/fault';
import { loadLeaving } from '../../core/queries/states';
import { closingObstacles, obstacleSchema } from './obstacles.queries';
import { listOpenMemberDebts } from '../parties/open-debts.queries';

export const closing = defineField(associationShape, 'closing', {
  description: 'Null unless the association is closed. People can then read, but nothing is recorded in its books.',
  type: defineDocument('AssociationClosing', 'The closing of an association.', {
    at: described(instantSchema, 'When it was closed. Debts are judged as they stood then.'),
    erasableAt: nullable(instantSchema, 'From when the operator may erase it. Null until two officers allow that.'),
    isArchiveWithOthers: described(
      Type.Boolean(),
      'Whether somebody who decided on neither closing nor erasure has downloaded the archive since. The erasure needs that.',
    ),
  }),
  nullable: true,
  waitsFor: [],
  async answer(_viewer, _args, models) {
    const { closed } = await loadLeaving(models);
    if (!closed) return null;
    const erasableAt = closed.erasureAllowedBy ? calculateErasureTime(closed) : null;
    return { at: closed.at, erasableAt, isArchiveWithOthers: isArchiveWithOthers(closed) };
  },
});

const debtShape = defineDocument('OpenMemberDebt', 'All that one member owes another, outside the books.', {
  debtorId: described(enterpriseIdSchema, 'Who owes it.'),
  creditorId: described(enterpriseIdSchema, 'Who is owed it.'),
  amount: described(moneySchema, 'What is confirmed and open, after debts in the other direction are offset.'),
});

/** @throws Fault FORBIDDEN */
export const leaving = defineField('Query', 'leaving', {
  description: 'Whether the archive is available, and what prevents a closing. For coordinators and treasurers.',
  type: defineDocument('Leaving', 'What an association has to do before it can close.', {
    isArchiveAllowed: described(Type.Boolean(), 'Whether officers and auditors can download the archive.'),
    obstacles: described(Type.Array(obstacleSchema), 'What prevents a closing. Empty if nothing does.'),
    memberDebts: described(Type.Array(debtShape), 'What members owe each other. They can settle it after the closing.'),
  }),
  cost: 300,
  waitsFor: [...closingObstacles.waitsFor, recordedActions],
  async answer(viewer, args, models) {
    if (!viewer.isCoordinatorOrTreasurer) throw forbidden('Only coordinators and treasurers see this.');
    const { archiveAllowedAt } = await loadLeaving(models);
    return {
      isArchiveAllowed: Boolean(archiveAllowedAt),
      obstacles: await closingObstacles.answer(viewer, args, models),
      memberDebts: await listOpenMemberDebts(await models.recordedActions.openDebts(), models),
    };
  },
});
