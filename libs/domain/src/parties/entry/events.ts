// Corrections and erasures of names and contacts, in the stream of the person, enterprise or supplier.
import { defineEvent, optional, personal, enumSchema, type EventOf } from '@jointly/kernel';
import { recordedEmailSchema, idSchema, keyedHashSchema, nameSchema, phoneSchema } from '../../framework/schemas';
import { sealedPersonDetails } from '../person/details';

/** A code instead of free text, which could contain personal data again. */
export const erasureReasonSchema = enumSchema('ErasureReason', 'Why personal data is erased.', {
  CONSENT_WITHDRAWN: 'The person withdrew consent.',
  NO_LONGER_NEEDED: 'The data is no longer needed.',
  OBJECTION: 'The person objected.',
  UNLAWFUL: 'The data should not have been kept.',
  LEGAL_OBLIGATION: 'The law requires it.',
});

export const EntryCorrected = defineEvent(
  'EntryCorrected',
  'A wrong name or contact was corrected. The old value stays on record.',
  {
    subjectId: idSchema,
    name: optional(personal(nameSchema, 'subjectId')),
    phone: optional(personal(phoneSchema, 'subjectId')),
    email: optional(personal(recordedEmailSchema, 'subjectId')),
    ...sealedPersonDetails('subjectId'),
    village: optional(personal(nameSchema, 'subjectId')),
    /** The corrected login as a keyed hash. It applies once another person has confirmed it. */
    identity: optional(keyedHashSchema),
  },
);

export const TitleCorrected = defineEvent(
  'TitleCorrected',
  'The title of an association, a cluster, a network or a joint action was corrected.',
  { subjectId: idSchema, title: nameSchema },
);
export type TitleEvent = EventOf<typeof TitleCorrected>;

export const EntryErased = defineEvent(
  'EntryErased',
  'The personal data of a person, an enterprise or a supplier was erased by destroying their key. What they did stays, under their id.',
  { subjectId: idSchema, reason: erasureReasonSchema },
);

export const entryEvents = [EntryCorrected, EntryErased];

export type EntryEvent = EventOf<typeof entryEvents>;
