// The duties of partners of a cluster, as events store them.
import type { TSchema } from '@sinclair/typebox';
import { defineEvent, optional, personal, described, enumSchema } from '@jointly/kernel';
import { evidenceAbout } from '../../parts/evidence';
import { idSchema, instantSchema, optionalFlag, reasonSchema, supplierIdSchema } from '../../framework/schemas';

export const dutyOutcomeSchema = enumSchema('DutyOutcome', 'What became of a partner’s duty.', {
  OPEN: 'It is still to be done.',
  KEPT: 'The partner did it.',
  MISSED: 'The partner did not do it in time.',
  WITHDRAWN: 'The partner no longer has to do it.',
});

/** Builds the fields of a duty. `text` is the schema of the task, which events encrypt since it may name a person. */
export const dutyWith = <Text extends TSchema>(text: Text) => ({
  supplierId: described(supplierIdSchema, 'The partner, such as a municipality, from the register of suppliers.'),
  task: described(text, 'What it has to do, such as to pave a road.'),
  dueAt: described(instantSchema, 'By when, exclusive.'),
});
export const dutyFields = dutyWith(reasonSchema);

const dutyIds = { clusterId: idSchema, dutyId: idSchema };

export const ClusterDutyAgreed = defineEvent('ClusterDutyAgreed', 'A partner of a cluster took on a duty.', {
  ...dutyIds,
  ...dutyWith(personal(reasonSchema, 'clusterId')),
  evidence: evidenceAbout('clusterId'),
  /** Set if it takes the place of the duty with this id, whose outcome stays. */
  isEdit: optionalFlag(),
});

export const ClusterDutySettled = defineEvent(
  'ClusterDutySettled',
  'It was recorded what became of a partner’s duty. It replaces what was recorded before.',
  { ...dutyIds, outcome: dutyOutcomeSchema, evidence: optional(evidenceAbout('clusterId')) },
);
