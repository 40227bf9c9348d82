// Events about the members of a consortium: their shares, their money, and the officers they elect.
import { defineEvent, defineInertEvent, moneySchema, optional, personal, described, enumSchema } from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import {
  amountSchema,
  countSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
  objectSchema,
} from '../../../framework/schemas';
import { officeSchema } from '../../../book-owner/schemas';
import { motionSchema } from './meeting';
import { outsidersSchema } from './enums';

const memberIds = { consortiumId: idSchema, enterpriseId: enterpriseIdSchema };

/** A user is a shareholder that uses the consortium. The others are outsiders. */
export const relationFields = {
  relatedId: optional(
    enterpriseIdSchema,
    'The enterprise that it belongs together with. Together, the two can hold no more than the statutes allow one member.',
  ),
  outsiders: optional(outsidersSchema, 'The kind of outsider that it is. Absent for a user.'),
};
const shares = integerBetween(1, 1_000_000);

export const OfficerDecisionWithdrawn = defineEvent(
  'OfficerDecisionWithdrawn',
  'An officer withdrew a decision of officers to spend or to borrow. Its bill is cancelled.',
  { consortiumId: idSchema, decisionId: idSchema, motion: motionSchema },
);

export const DecisionTaken = defineEvent(
  'DecisionTaken',
  'A meeting took a decision, or officers did within their limits by the statutes. The system carries it out.',
  {
    consortiumId: idSchema,
    decisionId: idSchema,
    by: described(
      enumSchema('DecidedBy', 'Who took a decision for a consortium.', {
        MEETING: 'Its members, by a vote.',
        OFFICERS: 'An officer, as the statutes allow.',
      }),
      'Who took the decision.',
    ),
    motion: motionSchema,
  },
);

export const SharesIssued = defineEvent(
  'SharesIssued',
  'An enterprise received new shares. If votes go by shares, unpaid ones give no votes.',
  {
    ...memberIds,
    shares: integerBetween(0, 1_000_000),
    chargeId: idSchema,
    /** What the member owes for the shares, and when; absent if a pledge was called for them. */
    amount: optional(amountSchema),
    dueAt: optional(instantSchema),
    /** Set if the association collects the money for the shares, and passes it on after the registration. */
    held: optionalFlag(),
    /**
     * Present if a funding asked the member for the money: the funding, and the part of the amount that is less than a
     * whole share. The member does not owe this part.
     */
    called: optional(objectSchema({ fundingId: idSchema, rest: amountSchema })),
    /** Present if the shares correct the number that the member signed for. */
    consent: optional(consentSchema),
  },
);

export const SharesCorrected = defineEvent(
  'SharesCorrected',
  'A member had signed for too many shares by mistake. One of its bills for shares is lowered.',
  {
    ...memberIds,
    chargeId: idSchema,
    correctionId: idSchema,
    /** The shares that the bill is for from now on, their price, and its unpaid part. */
    shares: integerBetween(0, 1_000_000),
    amount: amountSchema,
    open: amountSchema,
    /** Set if the bill is in the association's book. */
    isHeld: optionalFlag(),
    /** The change of what the association holds for the registered consortium, as in `SharesPaid`. */
    held: optional(objectSchema({ enterpriseId: enterpriseIdSchema, amount: moneySchema })),
    /** Present if the correction was recorded from the member's signed paper. */
    consent: optional(consentSchema),
  },
);

export const VotesOfMemberCorrected = defineEvent(
  'VotesOfMemberCorrected',
  'A member’s shares were corrected during a meeting. It has this number of votes there.',
  { ...memberIds, meetingId: idSchema, votes: countSchema },
);

export const SharesPaid = defineEvent('SharesPaid', 'A payment for shares was received, or bounced.', {
  ...memberIds,
  chargeId: idSchema,
  open: described(amountSchema, 'The unpaid part of their price.'),
  /** The change of what the association holds for the consortium. `enterpriseId` is the consortium's own record. */
  held: optional(objectSchema({ enterpriseId: enterpriseIdSchema, amount: moneySchema })),
});

export const SharesTransferred = defineEvent(
  'SharesTransferred',
  'Shares were transferred from one enterprise to another, with the consortium’s consent.',
  // `enterpriseId` is the buyer.
  { ...memberIds, sellerId: enterpriseIdSchema, shares },
);

export const LeaveAnnounced = defineEvent(
  'LeaveAnnounced',
  'A member gave notice. It leaves when the statutes’ notice period is over.',
  { ...memberIds, leavesAt: instantSchema, consent: consentSchema },
);

export const LeaveWithdrawn = defineEvent('LeaveWithdrawn', 'A member withdrew its notice and stays.', {
  ...memberIds,
  consent: consentSchema,
});

const redemptionCause = enumSchema('RedemptionCause', 'Why a member no longer holds shares.', {
  LEFT: 'It left.',
  EXCLUDED: 'It was excluded.',
  DEFAULTED: 'The consortium had to pay the member’s debt.',
  DISSOLVED: 'The consortium was dissolved.',
});

export const SharesRedeemed = defineEvent(
  'SharesRedeemed',
  'A member gave up its shares. It is owed their value, less its own debts.',
  {
    ...memberIds,
    redemptionId: idSchema,
    cause: redemptionCause,
    unpaid: described(
      listSchema(objectSchema({ chargeId: idSchema, paid: amountSchema }), 1000),
      'The unpaid shares that it still owed the association since the founding, with what it had paid of each. It no longer owes the rest.',
    ),
    amount: described(
      amountSchema,
      'Their total value by the last accounts, as far as they were paid. It is never more than what was paid.',
    ),
    dueAt: instantSchema,
  },
);

export const RedemptionCorrected = defineInertEvent(
  'RedemptionCorrected',
  'The value of a former member’s shares was corrected by accounts that cover the time when it left.',
  {
    ...memberIds,
    redemptionId: idSchema,
    correctionId: idSchema,
    amount: amountSchema,
    /** The change of what the member is owed. If negative, it is owed less. */
    difference: moneySchema,
  },
);

export const AccountsApproved = defineEvent(
  'AccountsApproved',
  'The members approved the accounts, which set the value at which a share is paid back.',
  {
    consortiumId: idSchema,
    netAssets: described(amountSchema, 'What it owns, less what it owes.'),
    reserves: described(amountSchema, 'The reserves that nobody can withdraw.'),
    perShare: described(amountSchema, 'The value at which a share is paid back.'),
  },
);

export const NetAssetsNoted = defineEvent(
  'NetAssetsNoted',
  'The net assets were taken from the consortium’s books, for a meeting. They limit what it can pay out.',
  { consortiumId: idSchema, netAssets: described(moneySchema, 'What it owns, less what it owes.') },
);

export const DividendShared = defineEvent(
  'DividendShared',
  'A member’s part of a surplus that the members decided to pay out. The member is owed it.',
  { ...memberIds, itemId: idSchema, amount: amountSchema, dueAt: optional(instantSchema) },
);

export const LoanReceived = defineEvent(
  'LoanReceived',
  'A lender paid out a loan that the members had decided on. The consortium owes it from then on.',
  {
    consortiumId: idSchema,
    loanId: idSchema,
    /** The lender. */
    supplierId: idSchema,
    amount: amountSchema,
    dueAt: instantSchema,
  },
);

export const RelationRecorded = defineEvent(
  'RelationRecorded',
  'An enterprise was recorded as holding its shares together with another one or as an outsider, or as no longer doing so.',
  { ...memberIds, ...relationFields, evidence: evidenceAbout('consortiumId') },
);

export const OfficerElected = defineEvent(
  'OfficerElected',
  'A person got an office, or the limits of an officer’s own decisions changed.',
  {
    consortiumId: idSchema,
    personId: personIdSchema,
    office: officeSchema,
    electionId: idSchema,
    /** An earlier mandate of the same person that this one replaces. */
    replaces: optional(idSchema),
    /** The consortium's own record among the enterprises, after its registration. The officer has a mandate for it. */
    enterpriseId: optional(enterpriseIdSchema),
    /** The largest amount that officers can spend without a decision of the members. */
    most: amountSchema,
  },
);

export const OfficerDismissed = defineEvent('OfficerDismissed', 'A person’s office ended.', {
  consortiumId: idSchema,
  personId: personIdSchema,
  electionId: idSchema,
  enterpriseId: optional(enterpriseIdSchema),
});

export const ConsortiumDissolved = defineEvent(
  'ConsortiumDissolved',
  'The consortium was dissolved. Either its last accounts are approved and what was left is shared, or it had no shareholder left.',
  {
    consortiumId: idSchema,
    /** Present if a coordinator dissolved it, because it had no shareholder left. */
    reason: optional(personal(reasonSchema, 'consortiumId')),
  },
);
