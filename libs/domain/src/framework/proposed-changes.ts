// Commands that wait for a second person. Such a command is kept in the stream that it is meant for, and is decided
// only when it is approved. `needsSecondPerson` makes any command wait in this way.
import { Type, type Static } from '@sinclair/typebox';
import { mapValues, omit, pick } from 'es-toolkit';
import {
  defineEvent,
  ifSet,
  moneySchema,
  optional,
  orThrow,
  personal,
  type DomainEvent,
  type EventOf,
  type JsonObject,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { erasedUri, evidenceAbout } from './evidence';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  objectSchema,
  optionalFlag,
  reasonSchema,
} from './schemas';

/** The fields that name a change. `said` is the command's input without the fields that may name a person. */
export const changeFields = {
  changeId: idSchema,
  said: Type.Unsafe<JsonObject>(Type.Object({}, { additionalProperties: true })),
};

export const commandNameSchema = Type.String({ pattern: '^[A-Z][A-Za-z]{1,79}$' });

/** The most common personal fields of inputs. They are stored outside `said`, sealed with the subject's key. */
export const personalFields = {
  reason: optional(personal(reasonSchema, 'subjectId')),
  note: optional(personal(reasonSchema, 'subjectId')),
  remark: optional(personal(reasonSchema, 'subjectId')),
  summary: optional(personal(nameSchema, 'subjectId')),
  purpose: optional(personal(nameSchema, 'subjectId')),
  grantor: optional(personal(nameSchema, 'subjectId')),
  evidence: optional(evidenceAbout('subjectId')),
};
export const personalInput = Object.keys(personalFields) as (keyof typeof personalFields)[];

/** Any other personal text of an input. `said` has null at its `path`, such as "/lines/0/note". */
export const personalValueSchema = objectSchema({
  path: Type.String(),
  subjectId: idSchema,
  text: personal(Type.String(), 'subjectId'),
});
export type PersonalValue = Static<typeof personalValueSchema>;

export const erasedText = 'This was erased.';

const hasText = ({ data }: DomainEvent): boolean => personalInput.some((field) => field in data);

/**
 * Finds the "subject" of the personal text in these events: the person or firm whose key would seal (encrypt) the text.
 * A waiting change seals its text with the same key, so that erasing that party erases the proposal's text too.
 */
export function findSubjectOfText(events: readonly DomainEvent[]): string | undefined {
  const data = events.findLast(hasText)?.data ?? {};
  const supplierFields = 'purchaseId' in data || 'roundId' in data ? ['supplierId'] : [];
  // The first of these fields that the event has names the subject.
  const fields = ['voidedBy', 'correctedBy', 'reportedBy', 'doneBy', 'enterpriseId', 'buyerId', ...supplierFields];
  return [...fields, 'recordId'].map((field) => data[field]).find((id) => typeof id === 'string');
}

export const mostAccountsShown = 300;

const accountSchema = objectSchema({
  enterpriseId: enterpriseIdSchema,
  owesLess: optional(moneySchema),
  owesMore: optional(moneySchema),
});

/** For a change that waits because it favours its proposer's firm. */
const ownFirmFields = {
  ownFirmId: optional(enterpriseIdSchema),
  /** By how much that firm would have owed less, or been owed more, when the change was proposed. */
  ownFirmGain: optional(moneySchema),
  /** Set if a missed commitment of that firm would no longer count. */
  clearsRecord: optionalFlag(),
  /** How many members the change concerns. */
  memberCount: optional(Type.Integer({ minimum: 1 })),
  /** How members' accounts would change, the largest differences first. */
  accounts: optional(Type.Array(accountSchema, { maxItems: mostAccountsShown })),
  /** A hash of the differences on all accounts. The change can be approved only while they stay the same. */
  accountsDigest: optional(idSchema),
  /** When the recorded thing happened. Set only for a command that may name an earlier time. */
  happenedAt: optional(instantSchema),
};

export const changeEvents = [
  defineEvent('ChangeProposed', 'Somebody proposed a change that takes effect once another person has approved it.', {
    ...changeFields,
    /** The name of the command, such as SetTariff. */
    command: commandNameSchema,
    /** The person or the enterprise that the reason is about. */
    subjectId: optional(idSchema),
    ...personalFields,
    personalValues: optional(Type.Array(personalValueSchema)),
    ...ownFirmFields,
  }),
  defineEvent('ChangeApproved', 'Another person approved a change. The next events carry it out.', changeFields),
  defineEvent('ChangeRejected', 'A proposed change was rejected or taken back. It never took effect.', {
    ...changeFields,
    /** Only some rejections keep their reason; see `keepingReason`. */
    subjectId: optional(idSchema),
    reason: personalFields.reason,
  }),
];
export type ChangeEvent = EventOf<typeof changeEvents>;

type Proposed = RecordedEventOfType<ChangeEvent, 'ChangeProposed'>;

/**
 * Builds a placeholder for each personal field of a proposal. Rules can't decrypt these fields, and see the
 * placeholders. If the fields are erased before the approval, the placeholders are recorded in their place.
 */
const placeholdersFor = (data: Proposed['data']): JsonObject =>
  mapValues(pick(data, personalInput), (_value, field) =>
    field === 'evidence' ? { uri: erasedUri, sha256: data.evidence?.sha256 ?? '' } : erasedText,
  );

/** A change that waits, with the sender, the time and the id of its command. */
const toWaiting = ({ data, metadata: { actor, commandId }, recordedAt }: Proposed) => ({
  command: data.command,
  said: data.said,
  // Only a change that favours its proposer's firm keeps the placeholders, as `withheld`.
  ...ifSet({ withheld: data.ownFirmId && placeholdersFor(data) }),
  ...pick(data, ['accountsDigest', 'happenedAt']),
  by: actor,
  at: recordedAt,
  id: commandId,
});

export interface HasChanges {
  readonly changes?: Readonly<Record<string, ReturnType<typeof toWaiting>>>;
}

/** The waiting change with this id, after a rule has checked that it exists. */
export const requireWaitingChange = ({ changes }: HasChanges, changeId: string) =>
  orThrow(changes?.[changeId], 'the waiting change');

const withoutChange = (state: HasChanges, { data }: ChangeEvent) => ({
  ...state,
  changes: omit({ ...state.changes }, [data.changeId]),
});

/** Part of every table of folds, since a change can wait in any stream. */
export const changeFolds = {
  ChangeProposed: (state: HasChanges, event: Proposed) => ({
    ...state,
    changes: { ...state.changes, [event.data.changeId]: toWaiting(event) },
  }),
  ChangeApproved: withoutChange,
  ChangeRejected: withoutChange,
};

/** Whether the event proposes, approves or rejects a change. Of all that people see, it affects only the proposals. */
export const isAboutChange = ({ type }: DomainEvent): boolean => type in changeFolds;
