// The events of a joint action that was recorded afterwards. Until its approval, a record is a `ChangeProposed` event.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  described,
  enumSchema,
  moneySchema,
  optional,
  personal,
  type DataOfType,
  type EventOf,
} from '@jointly/kernel';
import { partySchema } from '../../accounts/events/schemas';
import { changeFields, personalFields, personalValueSchema } from '../../framework/proposed-changes';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  objectSchema,
  oneOfSchema,
  optionalFlag,
  personIdSchema,
  positiveIntegerSchema,
  reasonSchema,
} from '../../framework/schemas';
import { consentSchema, evidenceAbout } from '../../parts/evidence';
import { recordShareFields } from './shares';
import { maxRecordRows, recordStatementFields, splitStatementFields } from './statement';
import { transferPurposes } from './transfers';

export const recordAnswerFields = {
  answer: enumSchema('RecordAnswer', 'What a member has said about its part in a recorded action.', {
    NONE: 'It has said nothing.',
    CONFIRMED: 'It has confirmed it.',
    OBJECTED: 'It has objected. Its part is left out of the results.',
    UPHELD: 'It had objected, and two officers upheld the record.',
  }),
  objectionEndsAt: described(instantSchema, 'Until when it may object.'),
};

const partSchema = objectSchema({
  ...recordShareFields,
  ...recordAnswerFields,
  confirmed: optional(
    objectSchema({ cost: Type.Integer(), isBilled: Type.Boolean() }),
    'What the member had confirmed, if this version asks no more of it. The cost is in minor units, and negative for proceeds.',
  ),
});
/** A member's share with its answer. */
export type RecordPart = Static<typeof partSchema>;

const postingSchema = objectSchema({
  itemId: idSchema,
  party: partySchema,
  amount: moneySchema,
  datedAt: instantSchema,
  document: recordStatementFields.reference,
  isOutlay: optionalFlag('It is for what the member paid to the supplier, and not for its share.'),
  isErased: optionalFlag('The party was erased, so this goes to the book’s own account.'),
});
/** A change of what a party owes. It is negative if the party owes less, or is owed more. */
export type RecordPosting = Static<typeof postingSchema>;

const transferSchema = objectSchema({
  itemId: idSchema,
  purpose: oneOfSchema(transferPurposes),
  amount: moneySchema,
  datedAt: instantSchema,
});

const decisionFields = {
  recordId: idSchema,
  enteredBy: personIdSchema,
  approvedBy: Type.Array(personIdSchema),
  postings: Type.Array(postingSchema),
  transfers: optional(Type.Array(transferSchema)),
  /** The parties that have items of an earlier version. */
  accountsToUpdate: Type.Array(partySchema),
  dueAt: instantSchema,
};

export const JointActionRecorded = defineEvent(
  'JointActionRecorded',
  'Two officers stated that a joint action has happened, or a member’s split took effect. A later event of this type replaces the earlier one.',
  {
    ...decisionFields,
    ...recordStatementFields,
    version: positiveIntegerSchema,
    total: moneySchema,
    isHard: Type.Boolean(),
    parts: Type.Array(partSchema),
    evidence: optional(evidenceAbout('recordId')),
    comparisonEvidence: optional(evidenceAbout('recordId')),
    ...splitStatementFields,
    isStartedByMember: optionalFlag('Set in a split’s first version if its author held no role at the approval.'),
    receipt: optional(evidenceAbout('splitBy')),
    isCorrectedByOfficers: optionalFlag('Set if this version of a split is not as its author typed it.'),
    checksNeeded: optional(
      positiveIntegerSchema,
      'Set if nobody approved this split. It counts after one officer’s check, and its saving after this many.',
    ),
  },
);

export const SplitEntered = defineEvent(
  'SplitEntered',
  'A member entered or corrected a split that needs no approval. The next event states its shares.',
  {
    recordId: idSchema,
    // What the member typed, stored like the input of a proposal.
    said: changeFields.said,
    subjectId: idSchema,
    evidence: personalFields.evidence,
    personalValues: listSchema(personalValueSchema, 5),
  },
);

export const SplitChecked = defineEvent(
  'SplitChecked',
  'An officer said whether a split may count in the results. This replaces that officer’s earlier check.',
  { recordId: idSchema, version: positiveIntegerSchema, mayCount: Type.Boolean() },
);

export const RecordedActionWithdrawn = defineEvent(
  'RecordedActionWithdrawn',
  'Two officers withdrew a record, or a member its own split. It no longer counts, and its bills are taken back.',
  {
    ...decisionFields,
    reason: personal(reasonSchema, 'recordId'),
    splitBy: optional(enterpriseIdSchema, 'The author of the split, if it withdrew it alone.'),
  },
);

export const RecordPartlyApproved = defineEvent(
  'RecordPartlyApproved',
  'Somebody approved a record, its correction or its withdrawal. It waits for a further approval.',
  { recordId: idSchema, changeId: idSchema },
);

const answerFields = { recordId: idSchema, enterpriseId: enterpriseIdSchema, consent: consentSchema };

export const RecordedActionObjectedTo = defineEvent(
  'RecordedActionObjectedTo',
  'A member objected to its part in a record. That part is left out of the results.',
  {
    ...answerFields,
    reason: personal(reasonSchema, 'enterpriseId'),
    isForPayer: optional(Type.Boolean(), 'Whether the author of the split reads the reason.'),
  },
);

export const RecordedActionConfirmed = defineEvent(
  'RecordedActionConfirmed',
  'A member confirmed its part in a record. This takes back its objection.',
  {
    ...answerFields,
    linkedFirms: optional(
      listSchema(enterpriseIdSchema, maxRecordRows),
      'In a split: its firms that have a delegate in common with this member.',
    ),
  },
);

export const RepaymentMarked = defineEvent(
  'RepaymentMarked',
  'A member stated all that it has received from another member for a record. This replaces its earlier mark.',
  { ...answerFields, debtorId: enterpriseIdSchema, total: moneySchema },
);

export const DebtGivenUp = defineEvent(
  'DebtGivenUp',
  'A member stated how much of another member’s debt for a record it no longer expects. Zero claims it again.',
  { ...answerFields, debtorId: enterpriseIdSchema, total: moneySchema },
);

export type RecordedActionEvent = EventOf<typeof import('./events')>;

/** The fields of a version from which its results follow. A version that waits has them too. */
export type CountedVersion = Pick<
  RecordVersion,
  | 'recordId'
  | 'kind'
  | 'happenedAt'
  | 'settlement'
  | 'rows'
  | 'total'
  | 'tax'
  | 'costs'
  | 'commission'
  | 'isHard'
  | 'isOwnMachine'
  | 'parts'
>;

/** An approved version of a record. */
export type RecordVersion = DataOfType<RecordedActionEvent, 'JointActionRecorded'>;
