import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, defineInertEvent, named, optional, described } from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  nameSchema,
  nonEmptyListSchema,
  optionalFlag,
  personIdSchema,
  objectSchema,
  type FieldValues,
} from '../../../framework/schemas';
import { fractionSchema, officeSchema, subjectSchema } from '../../../book-owner/schemas';
import { statutesRulesSchema } from './statutes';
import { choiceSchema, outcomeSchema } from './enums';

/** Each subject needs other fields. `rules/motions.ts` lists them. */
export const motionSchema = named(
  'Motion',
  'A decision to vote on. If it passes, the system carries it out.',
  objectSchema({
    subject: described(subjectSchema, 'The kind of decision.'),
    enterpriseId: optional(
      enterpriseIdSchema,
      'ADMIT, TRANSFER: the enterprise that signed for the shares. EXCLUDE: the member that has to leave. GUARANTEE: the member that has the debt.',
    ),
    personId: optional(personIdSchema, 'ELECT, DISMISS: the person.'),
    office: optional(officeSchema, 'ELECT: the office.'),
    rules: optional(statutesRulesSchema, 'CHANGE_STATUTES: the rules that change. All others stay.'),
    amount: optional(
      amountSchema,
      'APPROVE_ACCOUNTS: the net assets, including capital and reserves; leave it out for those in the books. CALL_CAPITAL, INVEST, AWARD, SPEND, BORROW, PAY_OUT, BUDGET, APPROVE_COSTS, APPROVE_EXCESS: the amount. GUARANTEE: the debt.',
    ),
    assetId: optional(idSchema, 'INVEST: the asset, which has to be in the consortium’s book.'),
    purchaseId: optional(idSchema, 'AWARD: the purchase, which has to be in the consortium’s book.'),
    supplierId: optional(
      idSchema,
      'GUARANTEE: the creditor, which is a bank or another supplier. Absent for the association itself. SPEND: the supplier who is paid. Absent for anybody else, who is paid through the consortium’s own account. BORROW: the lender.',
    ),
    part: optional(fractionSchema, 'GUARANTEE: the part of the outstanding debt that is covered, such as "7/10".'),
    dueAt: optional(
      instantSchema,
      'BORROW: when the loan is paid back. SPEND: when the bill is due; absent for at once.',
    ),
    closesAt: optional(instantSchema, 'CALL_CAPITAL: the deadline for pledges.'),
    text: optional(nameSchema, 'RESOLUTION: the question, to be answered with yes or no. It can’t be erased.'),
    purpose: optional(
      nameSchema,
      'SPEND: what the money is for. It needs `supplierId` or `payee`, and can’t be erased.',
    ),
    payee: optional(nameSchema, 'SPEND: who is paid, if that is no registered supplier. It can’t be erased.'),
    actionId: optional(
      idSchema,
      'APPROVE_COSTS: the sale, campaign or round, which has to be in the consortium’s book.',
    ),
    endsAt: optional(instantSchema, 'BUDGET: when it ends, usually with the financial year.'),
  }),
);
export type Motion = Static<typeof motionSchema>;

const meetingIds = { consortiumId: idSchema, meetingId: idSchema };
const count = integerBetween(0, Number.MAX_SAFE_INTEGER);

export const calledFields = {
  title: described(nameSchema, 'The kind of the meeting, and its location.'),
  startsAt: described(instantSchema, 'When it begins. At that moment it is fixed who can vote, and by which rules.'),
  endsAt: described(instantSchema, 'When ballots are counted.'),
  byTellers: optionalFlag(
    'Set if tellers count the votes in the room and report them, instead of ballots that are cast here.',
  ),
  canEndEarly: optionalFlag(
    'Set if the ballots may be counted as soon as all members have voted. It can’t be set after the meeting is called.',
  ),
};

const agendaItems = nonEmptyListSchema(objectSchema({ itemId: idSchema, motion: motionSchema }), 51);

export const MeetingCalled = defineEvent('MeetingCalled', 'The members were called to a meeting, with its agenda.', {
  ...meetingIds,
  ...calledFields,
  /** The earlier meeting that lacked a quorum for these items. */
  secondCallOf: optional(idSchema),
  items: agendaItems,
});

export const AgendaChanged = defineEvent(
  'AgendaChanged',
  'An item on the agenda of a meeting was corrected, withdrawn or added before the meeting began. The event has the whole new agenda.',
  {
    ...meetingIds,
    items: agendaItems,
    endsProxies: optionalFlag('Set if the proxies end, since they were given for another agenda.'),
  },
);

export const MeetingCancelled = defineEvent('MeetingCancelled', 'A meeting was cancelled.', meetingIds);

export const MeetingMoved = defineEvent(
  'MeetingMoved',
  'A meeting got another time or place. Its agenda and the proxies stay.',
  { ...meetingIds, title: nameSchema, startsAt: instantSchema, endsAt: instantSchema },
);

export const MeetingOpened = defineEvent(
  'MeetingOpened',
  'A meeting began. It is now fixed who can vote, with how many votes, and by which rules.',
  {
    ...meetingIds,
    electorate: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, votes: count })),
  },
);

export const ProxyGiven = defineEvent(
  'ProxyGiven',
  'A member gave another one its proxy for a meeting, or withdrew it.',
  {
    ...meetingIds,
    enterpriseId: enterpriseIdSchema,
    holderId: optional(enterpriseIdSchema, 'The member that votes for it. Absent if it votes itself.'),
    consent: consentSchema,
  },
);

export const BallotCast = defineEvent(
  'BallotCast',
  'A member voted. A later ballot of the same member replaces this one.',
  {
    ...meetingIds,
    itemId: idSchema,
    enterpriseId: enterpriseIdSchema,
    choice: described(choiceSchema, 'The vote.'),
    consent: consentSchema,
  },
);

export const VotingEnded = defineEvent(
  'VotingEnded',
  'All members had voted, so the meeting ended early. The counts follow.',
  { ...meetingIds, endsAt: instantSchema },
);

export const countFields = {
  votesFor: described(count, 'The number of votes that said yes.'),
  votesAgainst: described(count, 'The number of votes that said no.'),
  abstained: described(count, 'The votes of members that were present and abstained.'),
};

export type Count = Readonly<FieldValues<typeof countFields>>;

export const VotesReported = defineEvent(
  'VotesReported',
  'Tellers counted the votes in the room. Another person has to compare the count with the signed list.',
  {
    ...meetingIds,
    itemId: idSchema,
    reportId: idSchema,
    ...countFields,
    evidence: evidenceAbout('consortiumId'),
  },
);

export const ReportRejected = defineEvent(
  'ReportRejected',
  'The tellers’ count did not match the signed list. They have to report again.',
  { ...meetingIds, itemId: idSchema, reportId: idSchema },
);

export const ReportConfirmed = defineEvent(
  'ReportConfirmed',
  'Another person confirmed the tellers’ count for a candidate. The outcome follows once the counts for all candidates for the office are confirmed.',
  { ...meetingIds, itemId: idSchema, reportId: idSchema },
);

const ruleThatCounted = named(
  'RuleThatCounted',
  'A rule for a vote, as it was when the meeting began.',
  objectSchema({
    value: described(nameSchema, 'The required part, such as 2/3.'),
    clause: described(nameSchema, 'The place in the statutes or the law where the rule stands.'),
    votes: described(count, 'The required number of votes.'),
  }),
);

/** The result of a vote, and the rules that it was decided by. */
export const resultFields = {
  outcome: described(outcomeSchema, 'Whether the motion passed.'),
  electorate: described(count, 'The number of possible votes, without those of members that the item is about.'),
  present: described(count, 'The votes that were present or represented.'),
  ...countFields,
  quorum: described(ruleThatCounted, 'The part of the electorate that had to be present.'),
  majority: described(ruleThatCounted, 'The part of the votes cast that had to be in favour.'),
};

const resultSchema = objectSchema(resultFields);
export type Result = Static<typeof resultSchema>;

export const VotesCounted = defineEvent(
  'VotesCounted',
  'A vote was counted. The event has the result and the rules that applied. A DecisionTaken follows if it passed.',
  {
    ...meetingIds,
    itemId: idSchema,
    /** The tellers' report that this confirms; absent if members voted one by one, or after `ReportConfirmed`. */
    reportId: optional(idSchema),
    ...resultFields,
  },
);

export const MinutesRecorded = defineInertEvent('MinutesRecorded', 'The signed minutes of a meeting were added.', {
  ...meetingIds,
  evidence: evidenceAbout('consortiumId'),
});
