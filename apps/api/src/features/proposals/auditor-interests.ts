// Tells the person who confirms an auditor what the permit opens, and whether the auditor has interests of their own.
import { compact } from 'es-toolkit';
import { listChanges, type AssociationEvent, type FieldChange } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { RecordedEvent } from '@jointly/kernel';
import { isFull } from '../../core/rights/inspect';
import { Viewer } from '../../core/rights/viewer';

/**
 * Returns extra rows for the proposal of an auditor's permit: the auditor's conflicts of interest, the members for
 * which the auditor acts, and whether the permit is unlimited. A permit is a role that is granted with a `scope`. For
 * any other event, the list is empty.
 */
export async function auditorInterests(event: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  const { type, data } = event as RecordedEvent<AssociationEvent>;
  if (type !== 'RoleGranted' || !data.scope) return [];
  const { personId, scope } = data;
  const auditor = await Viewer.of(personId, models);
  const members = await auditor.ownEnterprises();
  const isOfficer = auditor.roles.some((role) => role !== 'AUDITOR');
  // These are the grounds on which the auditor may have a conflict of interest.
  const grounds = compact([members.length > 0 && 'AUDITOR_ACTS_FOR_MEMBER', isOfficer && 'AUDITOR_HOLDS_OFFICE']);
  // The figures are shown as changes that have new values and no old ones.
  const newValues = { grounds, actsFor: members, isFullPermit: isFull(scope) };
  return listChanges({}, newValues, {});
}
