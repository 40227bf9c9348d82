// What the read model of disputes stores and the API shows.
import { Type } from '@sinclair/typebox';
import {
  disputeReasonSchema,
  disputeSideSchema,
  idSchema,
  instantSchema,
  memberIdSchema,
  outcomeFields,
  personIdSchema,
} from '@jointly/domain';
import { moneySchema, nullable, described, enumSchema, type ActionRef } from '@jointly/kernel';
import { evidence, id, sealedText, defineDocument, openedAt, type ListedDocumentOf } from '../document';

const statement = defineDocument('DisputeStatement', 'A statement in a dispute.', {
  saidById: described(personIdSchema, 'The author of the statement. Null if the viewer may not see them.'),
  saidAt: described(instantSchema, 'The time of the event in the log.'),
  statement: described(sealedText, 'In their own words. Null if it was erased.'),
  evidence: nullable(evidence, 'The paper that shows it. Null if there is none.'),
});

const outcome = defineDocument(
  'DisputeOutcome',
  'A proposed outcome of a dispute. With neither an amount nor an excuse, the disputed item stays as it was.',
  {
    id,
    ...outcomeFields,
    grounds: described(sealedText, 'The reasons. Null if they were erased.'),
    status: enumSchema('DisputeOutcomeStatus', 'The status of a mediator’s proposal.', {
      PROPOSED: 'It waits for another person.',
      DECIDED: 'It counts.',
      TURNED_DOWN: 'Another person disagreed, or nobody decided in time.',
      REPLACED: 'It was valid until a later decision replaced it.',
    }),
    proposedById: described(personIdSchema, 'The mediator.'),
    decidedById: nullable(personIdSchema, 'The person who accepted or rejected it.'),
    decidedAt: nullable(instantSchema, 'When the outcome took effect. Null until then.'),
  },
);

export const disputeShape = defineDocument('Dispute', 'A dispute between a member and the association.', {
  id,
  status: enumSchema('DisputeStatus', 'Whether a dispute is still open, and how it ended.', {
    OPENED: 'It waits for a mediator.',
    MEDIATION: 'A mediator has proposed an outcome. Another person has to agree.',
    DECIDED: 'It was decided.',
    WITHDRAWN: 'It was withdrawn.',
    LAPSED: 'Nobody decided in time. The disputed item stays as it was.',
  }),
  actionId: described(idSchema, 'The joint action.'),
  subjectId: described(idSchema, 'The disputed item: an account item, a booking or a sale.'),
  enterpriseId: memberIdSchema,
  side: described(disputeSideSchema, 'Whose claim it is.'),
  reason: described(disputeReasonSchema, 'The kind of objection, chosen from a fixed list.'),
  amount: nullable(moneySchema, 'The amount of the item. Null if the dispute is not about an amount.'),
  openedAt,
  endsAt: described(instantSchema, 'When the dispute ends if nobody decides on it.'),
  statements: described(Type.Array(statement), 'The statements, the earliest first.'),
  outcomes: described(Type.Array(outcome), 'The outcomes that mediators proposed, the latest last.'),
});

export interface DisputeDocument extends ListedDocumentOf<typeof disputeShape> {
  /** The disputed joint action. Commands that decide on the dispute have to name it. */
  readonly action: ActionRef;
}
