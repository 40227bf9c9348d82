// What the API shows of an event to somebody who audits it.
import { Type, type Static } from '@sinclair/typebox';
import { evidenceSchema, idSchema, instantSchema, recordedAtSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, type SealedAt } from '@jointly/kernel';
import { defineDocument, eventTopicSchema, historyEntryShape } from '@jointly/read-models';
import { valueShape } from '../proposals/change-shapes';
import { recordedFieldShape } from './recorded-fields';

const sequence = described(Type.Integer(), 'The number of the event in the association’s log.');

export const subjectShape = defineDocument('AuditSubject', 'A name only. Reading it is no look at the thing itself.', {
  id: described(idSchema, 'The id of the joint action, the member or the person.'),
  name: nullable(Type.String(), 'Its name or title. Null if it was erased.'),
});

const decisionShape = defineDocument('DecisionStep', 'What one person did where two or more are needed.', {
  step: described(
    enumSchema('DecisionStepKind', 'A person’s part in a decision.', {
      PROPOSED: 'They entered or proposed it.',
      APPROVED: 'They approved, confirmed or verified it.',
      CHECKED: 'They inspected it. The event says what they found.',
      REJECTED: 'They rejected it, or took it back.',
    }),
    'What they did.',
  ),
  sequence,
  personId: nullable(idSchema, 'Who did it. Null if it followed from time or a rule.'),
  recordedAt: described(instantSchema, 'When they did it.'),
});

export const logEntryShape = defineDocument('LogEntry', 'An event with its figures, its people and its papers.', {
  sequence,
  type: described(Type.String(), 'The type of event, as docs/reference/events.md names it.'),
  topic: described(eventTopicSchema, 'The kind of event.'),
  summary: described(Type.String(), 'What happened, in an English sentence with its parties and main figures.'),
  values: described(Type.Array(valueShape), 'The values in that sentence, with which a client can translate it.'),
  amount: nullable(moneySchema, 'Its main amount, such as the total of an invoice. Null if it has none.'),
  countedAmount: nullable(
    moneySchema,
    'The amount for sums: each entry on an account, invoice and cost has it in one event, unless it still needs approval or was rejected. Below zero if the event takes one back.',
  ),
  moneyMoved: nullable(
    moneySchema,
    'What an entry with a `countedAmount` added to the association’s money in the bank, in cash and on phones. Below zero if money went out.',
  ),
  within: nullable(subjectShape, 'The joint action or cluster that it belongs to. Null if there is none.'),
  recordedAt: recordedAtSchema,
  happenedAt: described(instantSchema, 'The date that it names, such as that of a payment; otherwise `recordedAt`.'),
  recordedById: nullable(idSchema, 'The person who recorded it. Null if it follows from time or a rule.'),
  decisions: described(Type.Array(decisionShape), 'Who proposed it and who decided. Empty if one person was enough.'),
  papers: described(Type.Array(evidenceSchema), 'Its papers, and those of the proposal that it decides on.'),
  details: described(Type.Array(recordedFieldShape), 'Its fields, without contacts and votes; 200 rows at most.'),
  detailCount: described(Type.Integer(), 'The number of all rows, of which `details` may have only the first.'),
  reliedOn: historyEntryShape.properties.reliedOn,
  causedBy: nullable(Type.Integer(), 'The number of the event that it followed from. Null if a person’s command did.'),
});

/** `since` is the event's number again, by which pages are ordered. */
export interface LogEntry extends Omit<Static<typeof logEntryShape>, 'papers'> {
  readonly since: number;
  readonly papers: readonly { readonly uri: SealedAt | null; readonly sha256: string }[];
}

export const underPermit =
  'For coordinators, people who keep the books, and auditors with a permit. Each look by an auditor is recorded and appears in the auditor’s own history.';
