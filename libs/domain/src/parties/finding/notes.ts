// Officers' notes on the unusual patterns that auditors are shown. Each finding with a note has one stream.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, defineEvent, described, personal, type Aggregate, type EventOf } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../authority';
import { unchanged } from '../../framework/fold-table';
import { withAssociation } from '../../framework/lookups';
import { idSchema, objectSchema, personIdSchema, reasonSchema } from '../../framework/schemas';
import { findingStream } from '../../framework/streams';

export const FindingAnswered = defineEvent(
  'FindingAnswered',
  'An officer answered an unusual pattern in the log with a note.',
  { findingId: idSchema, personId: personIdSchema, note: personal(reasonSchema, 'personId') },
);
export type FindingEvent = EventOf<typeof FindingAnswered>;

/** No decision depends on earlier notes. */
export type FindingState = Record<never, never>;

const input = objectSchema({
  findingId: described(idSchema, 'The finding, as `findings` lists it.'),
  note: described(reasonSchema, 'The explanation. Every auditor who sees the finding reads it.'),
});

export const AnswerFinding = defineCommand<Static<typeof input>, FindingState, AssociationLookups, FindingEvent>({
  type: 'AnswerFinding',
  description:
    'A coordinator or treasurer answers a finding with a note. The finding and the note stay on record. A later note can correct an earlier one. One person is enough: it only adds a note.',
  stream: ({ association, data }) => findingStream(association, data.findingId),
  lookups: withAssociation,
  input,
  policies: [requiresRole('COORDINATOR', 'TREASURER')],
  decide: ({ actor, data }) => accept({ type: 'FindingAnswered', data: { ...data, personId: actor } }),
});

export const finding: Aggregate<FindingState, FindingEvent> = {
  category: 'finding',
  initial: {},
  evolve: unchanged,
  commands: [AnswerFinding],
};
