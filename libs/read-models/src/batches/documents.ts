// What the read model of dues and opening lists stores and the API shows.
import { Type } from '@sinclair/typebox';
import { batchLineKindSchema, duesFields, idSchema, instantSchema, personIdSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, optional } from '@jointly/kernel';
import { bookId, defineDocument, evidence, id, sealedText, type DocumentOf, type ListedDocumentOf } from '../document';

const batchKindSchema = enumSchema('BatchKind', 'The kind of a batch.', {
  DUES: 'A run of dues and joining fees.',
  CHARGES: 'Another charge or a credit for chosen members.',
  OPENING_LIST: 'What a book had, was owed and owed when it began.',
});

export const batchShape = defineDocument(
  'Batch',
  'A run of dues or an opening list: entries that a second person approves as a whole. Only people who keep the book see it.',
  {
    id,
    kind: described(batchKindSchema, 'Its kind. Each value of the enum says what it means.'),
    bookId,
    status: described(
      enumSchema('BatchStatus', 'The status of a batch.', {
        PROPOSED: 'It waits for a second person.',
        APPROVED: 'Its lines count, except those that were taken back.',
        REJECTED: 'It never counted.',
        REVERSED: 'All its lines were taken back.',
      }),
      'Whether it counts.',
    ),
    proposalId: nullable(
      idSchema,
      'What waits for a second person: the batch itself, or a reversal. Null if nothing does.',
    ),
    datedAt: described(instantSchema, 'The accounting date of its lines.'),
    dues: nullable(
      defineDocument('DuesRun', 'The period and the amounts of a run of dues.', duesFields),
      'What was decided about the dues. Other charges and credits have no rates. Null for an opening list.',
    ),
    total: described(
      moneySchema,
      'What it charges, below zero for credits, or what an opening list leaves for the free reserve, without lines that were taken back.',
    ),
    evidence: nullable(evidence, 'The paper behind an opening list. Null if there is none.'),
    proposedById: described(personIdSchema, 'Who entered it.'),
    decidedById: nullable(personIdSchema, 'Who approved or rejected it. Null while it waits.'),
    reason: nullable(sealedText, 'Why it was rejected, or why lines were last taken back. Null if neither happened.'),
  },
);

export interface BatchDocument extends Omit<ListedDocumentOf<typeof batchShape>, 'reason'> {
  /** Undefined after a reversal that was not proposed first, since only its proposal has a reason. */
  readonly reason: DocumentOf<typeof sealedText> | null | undefined;
  /** The reason that was given for a proposed reversal, while that proposal waits for approval. */
  readonly reasonToReverse?: DocumentOf<typeof sealedText> | undefined;
}

export const batchLineShape = defineDocument('BatchLine', 'A line of a run of dues or of an opening list.', {
  kind: described(batchLineKindSchema, 'Its kind. Each value of the enum says what it means.'),
  partyId: nullable(idSchema, 'The member or supplier. Null if the line names none.'),
  itemId: described(idSchema, 'The item that it became. Null until the batch is approved.'),
  amount: described(moneySchema, 'The amount as it was entered.'),
  dueAt: nullable(instantSchema, 'When it is or was due. Null if the line names no date.'),
  document: nullable(Type.String(), 'The number of the invoice or the contract. Null if there is none.'),
  bankAccount: optional(Type.String(), 'One of `bankAccounts`. Null if the line names none.'),
  isReversed: described(Type.Boolean(), 'Whether it was taken back.'),
});
export type BatchLineDocument = DocumentOf<typeof batchLineShape>;
