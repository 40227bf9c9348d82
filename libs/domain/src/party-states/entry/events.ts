// Corrections and erasures of names and contacts, in the stream of the person, enterprise or supplier.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, optional, personal, enumSchema, type EventOf } from '@jointly/kernel';
import {
  recordedEmailSchema,
  idSchema,
  keyedHashSchema,
  nameSchema,
  phoneSchema,
  textSchema,
} from '../../framework/schemas';
import { stakeholderSchema } from '../../parts/stakeholder';
import { sealedPersonDetails } from '../person/details';

/** A code instead of free text, which could contain personal data again. */
export const erasureReasonSchema = enumSchema('ErasureReason', 'Why personal data is erased.', {
  CONSENT_WITHDRAWN: 'The person withdrew consent.',
  NO_LONGER_NEEDED: 'The data is no longer needed.',
  OBJECTION: 'The person objected.',
  UNLAWFUL: 'The data should not have been kept.',
  LEGAL_OBLIGATION: 'The law requires it.',
});

/** A member number that the association chose, such as "107" or "KC-007". */
export const ownNumberSchema = textSchema(40);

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
    sector: optional(nameSchema),
    memberNumber: optional(ownNumberSchema),
    institution: optional(stakeholderSchema),
    isBuyer: optional(Type.Boolean()),
    /** The corrected login as a keyed hash. It applies once another person has confirmed it. */
    identity: optional(keyedHashSchema),
  },
);

const formerText = optional(textSchema(2000), 'What it said before. Absent if that was not recorded.');

export const TitleCorrected = defineEvent(
  'TitleCorrected',
  'The title of an association, a cluster, a network, a joint action or a quality mark was corrected.',
  { subjectId: idSchema, title: nameSchema, formerText },
);

export const editedTextSchema = enumSchema('EditedText', 'A text that can be edited.', {
  TITLE: 'The title or name.',
  GOODS: 'The name of the goods.',
  SPECIFICATION: 'The required quality of the goods.',
  COLLECTION: 'Where and when members collect the goods.',
  PURPOSE: 'The goal of a campaign.',
  SALES_RULE: 'Which sales count for a campaign.',
  SECTOR: 'The trade of a cluster.',
  TERRITORY: 'The territory of a cluster.',
  QUESTION: 'The question of a resolution on a meeting’s agenda.',
  CODE: 'The code of a supply agreement or of one of its rounds.',
});
export type EditedText = Static<typeof editedTextSchema>;

export const TextEdited = defineEvent(
  'TextEdited',
  'Another text of a joint action, a supply agreement or a cluster was edited, or the title of a meeting, a joint run or maintenance, or a question on an agenda.',
  {
    subjectId: idSchema,
    partId: optional(idSchema, 'The meeting, the run or the maintenance.'),
    itemId: optional(idSchema, 'The item on the meeting’s agenda whose question was edited.'),
    edited: editedTextSchema,
    text: textSchema(2000),
    formerText,
  },
);
export type TitleEvent = EventOf<typeof TitleCorrected | typeof TextEdited>;

export const ClusterCorrected = defineEvent(
  'ClusterCorrected',
  'Two people moved a joint action to another cluster. All its figures count there, also the earlier ones.',
  { actionId: idSchema, clusterId: idSchema, formerClusterId: idSchema },
);

/** The edits that every kind of joint action has. */
export type ActionEditEvent = TitleEvent | EventOf<typeof ClusterCorrected>;

export const EntryErased = defineEvent(
  'EntryErased',
  'The personal data of a person, an enterprise or a supplier was erased by destroying their key. What they did stays, under their id.',
  { subjectId: idSchema, reason: erasureReasonSchema },
);

export const entryEvents = [EntryCorrected, EntryErased];

export type EntryEvent = EventOf<typeof entryEvents>;
