// Tells the person who confirms an auditor what the permit opens, and whether the auditor has interests of their own.
import { uniq } from 'es-toolkit';
import {
  actsFor,
  associationStream,
  enterpriseStream,
  isInForce,
  listChanges,
  type ActiveAssociation,
  type AssociationEvent,
  type EnterpriseState,
  type FieldChange,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { RecordedEvent } from '@jointly/kernel';
import { filterAsync } from '../../core/queries/filter-async';
import { isFull } from '../../core/rights/inspect';

/** Empty for every other proposal. */
export async function auditorInterests(event: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  const { type, data, association } = event as RecordedEvent<AssociationEvent>;
  if (type !== 'RoleGranted' || !data.scope) return [];
  const { personId, scope } = data;
  const now = models.clock.now();
  const mandates = await models.directory.mandatesOfPerson(personId);
  const members = await filterAsync(uniq(mandates.map(({ enterpriseId }) => enterpriseId)), async (id) =>
    actsFor((await models.load<EnterpriseState>(enterpriseStream(association, id))).state, personId, now),
  );
  const { grants } = (await models.load<ActiveAssociation>(associationStream(association))).state;
  const isOfficer = grants.some((one) => one.personId === personId && one.role !== 'AUDITOR' && isInForce(one, now));
  const grounds = [members.length > 0 && 'AUDITOR_ACTS_FOR_MEMBER', isOfficer && 'AUDITOR_HOLDS_OFFICE'].filter(
    Boolean,
  );
  return listChanges({}, { grounds, actsFor: members, isFullPermit: isFull(scope) }, {});
}
