// What the read model of consortia stores and the API shows: consortia, their shares and their meetings.
// Owners, officers, coordinators and treasurers see all entries of a list that is marked `perEnterprise`. Others see
// only those of the enterprises that they act for.
import { Type } from '@sinclair/typebox';
import {
  AccountsApproved,
  calledFields,
  choiceSchema,
  consortiumPhases,
  enterpriseIdSchema,
  guaranteeFields,
  idSchema,
  memberIdSchema,
  motionSchema,
  officeSchema,
  packFields,
  personIdSchema,
  consortiumFields,
  registeredFields,
  relationFields,
  resultFields,
  statutesRulesSchema,
} from '@jointly/domain';
import { moneySchema, perEnterprise, optional, nullable, described, type Instant } from '@jointly/kernel';
import { evidence, id, defineDocument, type DocumentOf, type ListedDocumentOf } from '../document';

const count = Type.Integer();
const { netAssets, reserves, perShare } = AccountsApproved.schema.properties;

const officer = defineDocument('Officer', 'A person who holds an office in a consortium.', {
  personId: described(personIdSchema, 'The holder of the office.'),
  office: described(officeSchema, 'The post in the consortium, which decides what its holder may do.'),
});

const signature = defineDocument(
  'Signature',
  'An enterprise that signed the statutes and has no shares for this yet.',
  {
    enterpriseId: enterpriseIdSchema,
    shares: described(count, 'The number of shares that it signed for.'),
    sellerId: optional(enterpriseIdSchema, 'The member that sells the shares.'),
    isAgreed: described(Type.Boolean(), 'Whether that member has agreed to the transfer.'),
    isOutdated: described(
      Type.Boolean(),
      'Whether the statutes have changed to a founder’s disadvantage since. It then has to sign again before the founding.',
    ),
  },
);

export const holdingShape = defineDocument('Holding', 'An enterprise’s shares in a consortium.', {
  enterpriseId: enterpriseIdSchema,
  shares: described(count, 'The number of shares.'),
});
export type HoldingDocument = DocumentOf<typeof holdingShape>;

const guarantee = defineDocument('Guarantee', 'A consortium’s guarantee for a part of a member’s debt.', {
  id,
  ...guaranteeFields,
  claimed: nullable(
    moneySchema,
    'What the member still owes the consortium after it paid for the member. Null before that.',
  ),
  isClaimWithdrawable: described(Type.Boolean(), 'Whether it was called, and that claim can still be withdrawn.'),
  earlierDebt: nullable(
    moneySchema,
    'The debt before it was last recorded, which limits a correction. Null if it never was.',
  ),
});

const officerDecision = defineDocument(
  'OfficerDecision',
  'A decision of a consortium’s officers to spend or to borrow.',
  {
    id,
    subject: motionSchema.properties.subject,
    amount: described(moneySchema, 'What is spent or borrowed.'),
    supplierId: optional(idSchema, 'The supplier who is paid, or the lender.'),
    purpose: optional(Type.String(), 'What the money is for.'),
    payee: optional(Type.String(), 'Who is paid, if that is no registered supplier.'),
  },
);

export const consortiumShape = defineDocument('Consortium', 'A consortium, which enterprises found and own together.', {
  id,
  ...consortiumFields,
  phase: consortiumPhases,
  currency: described(Type.String(), 'The currency of its shares, ISO 4217.'),
  statutesVersion: described(count, 'The version of its statutes, which members sign.'),
  rules: described(statutesRulesSchema, 'Its statutes, rule by rule.'),
  law: described(
    statutesRulesSchema,
    'The rules of the law. They apply where the statutes have no rule, and limit the statutes’ own rules.',
  ),
  enterpriseId: nullable(enterpriseIdSchema, 'Its own record among the enterprises. Null until it is a legal person.'),
  ...registeredFields,
  officers: described(Type.Array(officer), 'The people who were elected to its offices.'),
  members: described(count, 'The number of shareholders.'),
  shares: described(count, 'The number of shares.'),
  accounts: nullable(
    defineDocument('ConsortiumAccounts', 'The net assets of a consortium by its last approved accounts.', {
      netAssets,
      reserves,
      perShare,
    }),
    'The last approved accounts, by which leaving members are paid. Null before the first.',
  ),
  guarantees: perEnterprise(Type.Array(guarantee), 'Its guarantees, including those that it had to pay.'),
  repaidGuarantees: perEnterprise(
    Type.Array(guarantee),
    'The guarantees that ended because their debt was recorded as zero.',
  ),
  withdrawableDecisions: described(
    Type.Array(officerDecision),
    'The decisions that an officer can still withdraw, newest first.',
  ),
  relations: perEnterprise(
    Type.Array(
      defineDocument('Relation', 'The relation of a shareholder to another one, or its status as an outsider.', {
        enterpriseId: enterpriseIdSchema,
        ...relationFields,
      }),
    ),
    'The enterprises that count together for the statutes’ limit per member, and outsiders.',
  ),
  signatures: perEnterprise(Type.Array(signature), 'Enterprises that signed and have no shares for it yet.'),
  correctableShares: perEnterprise(
    Type.Array(holdingShape),
    'The holdings whose number of shares can still be corrected.',
  ),
});
export interface ConsortiumDocument extends ListedDocumentOf<typeof consortiumShape> {
  /** When a coordinator called it off. */
  readonly calledOffAt?: Instant;
  /** When the deadline for its registration was last moved. */
  readonly movedAt?: Instant;
  /** When its statutes were last edited before the founding, after members had signed. */
  readonly draftedAt?: Instant;
  /** When the shares of each member were last corrected. */
  readonly sharesCorrectedAt?: Readonly<Record<string, Instant>>;
}

const { electorate, present, quorum, majority } = resultFields;

const ballot = defineDocument('Ballot', 'A member’s vote on an item of the agenda.', {
  enterpriseId: memberIdSchema,
  votes: described(count, 'The number of votes that the member has.'),
  choice: nullable(
    choiceSchema,
    'The vote. Null until the member has voted. For other members, null until the votes are counted.',
  ),
  hasVoted: described(Type.Boolean(), 'Whether the member itself has voted. This is known before the count.'),
  proxyId: optional(enterpriseIdSchema, 'The member that votes for it, unless it votes itself.'),
});

const item = defineDocument('AgendaItem', 'An item of a meeting’s agenda.', {
  id,
  motion: described(motionSchema, 'The decision.'),
  reportId: nullable(idSchema, 'The tellers’ count, while it waits for another person’s confirmation.'),
  signedList: nullable(
    evidence,
    'The list with the tellers’ count and the signatures of everybody present. Null if tellers did not count.',
  ),
  ballots: perEnterprise(
    Type.Array(ballot),
    'The members that can vote on it, with their votes. Empty before the meeting has begun.',
  ),
  standing: nullable(
    defineDocument('VoteStanding', 'The presence at a vote, and the quorum.', {
      electorate,
      present,
      quorum,
      majority,
    }),
    'The presence while voting is open. Null before and after that.',
  ),
  result: nullable(
    defineDocument('VoteResult', 'The result of a vote, with the rules that applied.', resultFields),
    'Null until it is decided.',
  ),
});

export const meetingShape = defineDocument('Meeting', 'A meeting of a consortium’s members.', {
  id,
  consortiumId: described(idSchema, 'The consortium, as `consortia` lists it.'),
  ...calledFields,
  isReadyToCount: optional(
    Type.Boolean(),
    'Whether all have voted, so that `countVotes` can end it. Null without `canEndEarly`.',
  ),
  isCountedEarly: optional(Type.Boolean(), 'True if `countVotes` ended it before its planned end. Otherwise null.'),
  isSecondCall: described(Type.Boolean(), 'Whether it is a second call, for items that had no quorum before.'),
  isCalledAgain: described(Type.Boolean(), 'Whether there is a second call for its items that had no quorum.'),
  items: described(Type.Array(item), 'Its agenda, in order.'),
  proxies: perEnterprise(
    Type.Array(
      defineDocument('Proxy', 'A proxy: a member lets another one vote for it at a meeting, unless it votes itself.', {
        enterpriseId: described(enterpriseIdSchema, 'The member that gave the proxy.'),
        proxyId: described(enterpriseIdSchema, 'The member that votes for it.'),
      }),
    ),
    'The proxies, including those given before it begins.',
  ),
  isCancelled: described(Type.Boolean(), 'True if the meeting was called off.'),
  minutes: nullable(evidence, 'Its signed minutes, once they are added.'),
});
export interface MeetingDocument extends ListedDocumentOf<typeof meetingShape> {
  /** The meeting whose items without a quorum are called a second time at this one. */
  readonly secondCallOf?: string;
  /** When its time or place last changed. */
  readonly movedAt?: Instant;
  /** When its agenda last changed, and the members whose proxies ended by a change. */
  readonly changedAgenda?: { readonly at: Instant; readonly endedProxies: readonly string[] };
  /** The latest edit of a question on its agenda. */
  readonly editedQuestion?: { readonly at: Instant; readonly text: string };
}

export const rulePackShape = defineDocument(
  'RulePack',
  'The rules of a law for statutes, with article, source and validity.',
  {
    id,
    ...packFields,
  },
);
export type RulePackDocument = DocumentOf<typeof rulePackShape>;
