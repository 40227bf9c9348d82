// What the read model of proposals stores and the API shows.
import { Type, type Static } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema, proposalKindSchema } from '@jointly/domain';
import {
  moneySchema,
  optional,
  nullable,
  described,
  enumSchema,
  type AssociationId,
  type CommandId,
  type JsonObject,
} from '@jointly/kernel';
import { evidence, id, sealedText, defineDocument, type ListedDocumentOf } from '../document';

const term = defineDocument('ProposalTerm', 'A detail of a proposal.', {
  field: described(Type.String(), 'The field of the mutation that proposed it, such as "quantity".'),
  value: described(Type.String(), 'The value, such as "500 kg".'),
});

export const proposalStatusSchema = enumSchema('ProposalStatus', 'The status of a proposal.', {
  OPEN: 'It waits for another person.',
  ACCEPTED: 'It was approved.',
  REJECTED: 'It was rejected, or its proposer withdrew it. `isWithdrawn` says which.',
  LAPSED: 'Nobody decided in time, or nothing was left to decide.',
});
export type ProposalStatus = Static<typeof proposalStatusSchema>;

export const proposalShape = defineDocument(
  'Proposal',
  'A proposal, which binds nobody until another person has decided on it.',
  {
    id,
    kind: described(proposalKindSchema, 'Its kind. Each value of the enum says what it means.'),
    status: described(proposalStatusSchema, 'How far it has come. Each value of the enum says what it means.'),
    isWithdrawn: described(Type.Boolean(), 'Whether its proposer withdrew it, or replaced it by a corrected one.'),
    isCorrection: described(Type.Boolean(), 'Whether it names an earlier record that it corrects.'),
    mutation: nullable(Type.String(), 'The mutation that entered it. Null if it followed from a deadline.'),
    subjectId: described(
      idSchema,
      'What it is about: the booking, the purchase, the asset, or the party of a payment.',
    ),
    proposedById: described(idSchema, 'The person who proposed it.'),
    proposedAt: described(instantSchema, 'Since when it has waited, or did wait, for a second person.'),
    purchaseId: optional(idSchema, 'The purchase, where it is about one.'),
    roundId: optional(idSchema, 'The order round, where it is about one.'),
    assetId: optional(idSchema, 'The asset, where it is about one.'),
    consortiumId: optional(idSchema, 'The consortium, where it is about one.'),
    saleId: optional(idSchema, 'The sale, where it is about one.'),
    markId: optional(idSchema, 'The quality mark, where it is about one.'),
    campaignId: optional(idSchema, 'The campaign, where it is about one.'),
    recordedActionId: optional(idSchema, 'The recorded action, where it is about one.'),
    enterpriseId: optional(enterpriseIdSchema, 'Whose booking or payment it is.'),
    supplierId: optional(idSchema, 'The supplier who is paid, or pays.'),
    personId: optional(personIdSchema, 'The person who gets the role, the mandate or the login.'),
    networkId: optional(idSchema, 'The network, where it is about one.'),
    amount: nullable(moneySchema, 'Its amount. Null if it has none, or if it is a total that the viewer may not see.'),
    paidAt: optional(instantSchema, 'For a payment: when it was made.'),
    reference: optional(
      sealedText,
      'For a payment: the reference on the bank statement. Null if it was erased. For a part of a split row, also null unless the viewer keeps the book.',
    ),
    contact: nullable(
      sealedText,
      'The new telephone number or e-mail address, while it waits. Only for people with a role who may confirm it.',
    ),
    terms: described(
      Type.Array(term),
      'Further details, for money that is paid out or moved between accounts, a role, a mandate, a quality mark or a signed paper.',
    ),
    reason: optional(
      sealedText,
      'For what was recorded from a signed paper: why another person rejected it. Null if nobody did, or if it was erased.',
    ),
    comparisonEvidence: optional(
      evidence,
      'The paper with the price alone, if both prices are approved together. It is withheld like `evidence`.',
    ),
    costEvidence: optional(Type.Array(evidence), 'The invoices that come with a campaign’s end.'),
    evidence: nullable(
      evidence,
      'The paper that it was recorded from, to compare it with. Null if there is none, or if it also shows other enterprises and the viewer neither keeps the books nor has to compare it.',
    ),
  },
);

export interface ProposalDocument extends ListedDocumentOf<typeof proposalShape> {
  readonly association: AssociationId;
  /** The command that made the proposal. Null if a rule or a process made it. */
  readonly commandId: CommandId | null;
  /** The person whose decision ended it. */
  readonly decidedBy?: string;
  /** Set for a part of a split row of a bank statement. Its `reference` may name other members. */
  readonly isPartOfRow?: boolean;
  /** For an order by phone: when it was decided, or lapsed. */
  readonly endedAt?: string;
  /** The commands that approve, reject and withdraw it, and the data that they need besides a reason. */
  readonly approve: string;
  readonly reject: string;
  readonly withdraw?: string;
  readonly data: JsonObject;
}
