// Records each look of an auditor at the log. Every auditor has one such stream.
import { defineEvent, optional, described, enumSchema, type EventOf } from '@jointly/kernel';
import { idSchema, personIdSchema } from '../../framework/schemas';

export const auditViewSchema = enumSchema('AuditView', 'The way in which an auditor looks at a part of the log.', {
  REPLAY: 'As it was at an earlier moment.',
  TRACE: 'From a saving down to its papers.',
  FINDINGS: 'The unusual patterns in it.',
  EXPORT: 'As a file to verify elsewhere.',
  REPORT: 'As a report to print.',
});

/** The fields of a request by an auditor, in the command and in its event. */
export const lookFields = {
  at: described(
    enumSchema('AuditedPart', 'The part of an association’s log that an auditor looks at.', {
      HISTORY: 'What happened to a thing or a person, event by event.',
      FIGURES: 'A calculated figure, and the events that it follows from.',
      RECORDS: 'A joint action or the books as they are now, with every member’s part.',
      CHECKPOINT: 'The number of events and the root of their hash tree.',
    }),
    'The part of the log.',
  ),
  about: optional(idSchema, 'The thing or person that it is about. Absent for the association as a whole.'),
  view: optional(auditViewSchema, 'The way of looking. Absent for the part itself, as it is now.'),
};

export const LogInspected = defineEvent('LogInspected', 'An auditor looked at the log under a permit.', {
  personId: personIdSchema,
  ...lookFields,
});

export const auditPermitEvents = [LogInspected];

export type AuditPermitEvent = EventOf<typeof auditPermitEvents>;

/** The permit itself is in the association's stream. This stream only records its use. */
export type AuditPermitState = Record<never, never>;
