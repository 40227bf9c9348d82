// The permits of auditors, for the officers who give them and the people who confirm them.
import { Type } from '@sinclair/typebox';
import { mapAsync } from 'es-toolkit';
import { associationStream, idSchema, instantSchema, type ActiveAssociation, type Permit } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, nullable, sealedAt, type SealedField } from '@jointly/kernel';
import { defineDocument, sealedText } from '@jointly/read-models';
import { forbidden } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { requireEvent } from './log-entries';
import { waitsFor } from './log.fields';

const permitShape = defineDocument('AuditPermit', 'What an auditor may read, and until when.', {
  personId: described(idSchema, 'The auditor.'),
  purpose: nullable(sealedText, 'What the audit is for. Null if it was erased.'),
  start: nullable(instantSchema, 'It covers records from this time on. Null for all since the founding.'),
  end: nullable(instantSchema, 'It covers records before this time. Null for all until now.'),
  coversLateEntries: described(Type.Boolean(), 'Whether it also covers later entries that belong to its period.'),
  actionIds: described(Type.Array(idSchema), 'The joint actions that it is limited to. Empty if it covers all.'),
  expiresAt: described(instantSchema, 'When the auditor’s access ends or ended.'),
  awaitsConfirmation: described(Type.Boolean(), 'Whether another person still has to confirm it.'),
});

/**
 * Returns the permit's encrypted purpose together with its event, which is needed to decrypt it. The state does not
 * name that event, so the auditor's `RoleGranted` events are searched for the ciphertext.
 */
async function findSealedPurpose({ personId, scope: { purpose } }: Permit, models: ReadModels) {
  const filter = { about: personId, type: ['RoleGranted'] };
  const { entries } = await models.history.events.find(filter, { first: 100, backward: true });
  const grantingEvent = entries
    .map((sequence) => requireEvent(sequence, models))
    .find(({ data }) => JSON.stringify(data).includes((purpose as SealedField).ciphertext));
  return grantingEvent && sealedAt(purpose, grantingEvent);
}

export const permits = defineField('Query', 'auditPermits', {
  description: 'The permits of auditors, also those that wait or have expired. Only for coordinators and treasurers.',
  type: [permitShape],
  cost: 500,
  waitsFor,
  async answer(viewer, _args, models) {
    if (!viewer.isCoordinatorOrTreasurer)
      throw forbidden('Only coordinators and treasurers see the permits of auditors.');
    const { state } = await models.load<ActiveAssociation>(associationStream(models.association));
    const grants = state.grants.filter((grant): grant is Permit => grant.scope !== undefined);
    return mapAsync(grants.toReversed(), async (permit) => {
      const { personId, scope, end: expiresAt, awaits } = permit;
      const { start, end, coversLateEntries = false, actions: actionIds = [] } = scope;
      const limits = { start, end, coversLateEntries, actionIds };
      const purpose = await findSealedPurpose(permit, models);
      return { personId, purpose, ...limits, expiresAt, awaitsConfirmation: awaits !== undefined };
    });
  },
});
