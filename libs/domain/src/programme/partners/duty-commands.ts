// Records what partners of a cluster have to do, and whether they did.
import { accept, defineIdKind, optional, described, recordAs } from '@jointly/kernel';
import { supplierIsActive, type AssociationLookups, type SupplierLookups } from '../../authority';
import { evidenceSchema } from '../../parts/evidence';
import { withSupplier } from '../../framework/lookups';
import { idSchema } from '../../framework/schemas';
import { clusterCommand, isRecorded } from '../commands';
import { dutyFields, dutyOutcomeSchema } from './duty-events';
import { plannersOnly, requiresPlanner } from '../plan/commands';

/** The id of the duty that this command records. */
export const newDutyId = defineIdKind('duty');

const agreementFields = {
  ...dutyFields,
  evidence: described(evidenceSchema, 'The agreement.'),
  dutyId: optional(idSchema, 'The duty that is edited. Its outcome stays. Absent for a new one.'),
};

export const AgreeOnDuty = clusterCommand<AssociationLookups & SupplierLookups, typeof agreementFields>({
  type: 'AgreeOnDuty',
  description:
    'A partner of a cluster, such as a municipality or a bank, takes on a duty with a date. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: agreementFields,
  // The partner is entered in the register of suppliers.
  lookups: withSupplier,
  allowed: [requiresPlanner, supplierIsActive],
  rules: [(cluster, { data: { dutyId } }) => (dutyId ? isRecorded('duty')(cluster, { data: { dutyId } }) : undefined)],
  // For an edit, the `dutyId` in `data` overrides the new id.
  decide: ({ id, data }) =>
    accept({
      type: 'ClusterDutyAgreed',
      data: { dutyId: newDutyId(id), ...data, ...(data.dutyId && { isEdit: true as const }) },
    }),
});

export const SettleDuty = clusterCommand({
  type: 'SettleDuty',
  description:
    'A partner kept or missed its duty, or no longer has it. A wrong record is replaced by another one. One person is enough: it moves no money and gives no right, and earlier records stay in the log.',
  fields: {
    dutyId: described(idSchema, 'The duty, by the id that it got when it was agreed.'),
    outcome: described(dutyOutcomeSchema, 'What became of it.'),
    evidence: optional(evidenceSchema, 'What shows it, such as a photo.'),
  },
  allowed: plannersOnly,
  rules: [isRecorded('duty')],
  decide: recordAs('ClusterDutySettled'),
});
