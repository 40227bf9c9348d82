// The events of fundings. A funding collects members' pledges and grants from outside until a target is reached.
// The pledges are then "called": each member is asked to pay its part of the target.
import { Type } from '@sinclair/typebox';
import {
  defineEvent,
  moneySchema,
  optional,
  personal,
  described,
  enumSchema,
  type EventOf,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { heldField } from '../accounts/settlement/held-amounts';
import { tradeDayField } from '../accounts/settlement/trade-day';
import { partySchema, wholeActionSchema } from '../accounts/events';
import { consentSchema, evidenceAbout } from '../parts/evidence';
import {
  amountSchema,
  dayCountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  oneOfSchema,
  optionalFlag,
  reasonSchema,
  objectSchema,
} from '../framework/schemas';
import { movedDaysField } from '../accounts/settlement/moved-days';

/** A joint action can be funded several times. Each attempt has an id of its own. */
const ofFunding = {
  /** The joint action; `kind` is the category of its stream. */
  action: wholeActionSchema,
  fundingId: described(idSchema, 'The funding that it counts towards.'),
};

const afterReturnFields = {
  isAfterReturn: optionalFlag('Set if what was left of the money had gone back already.'),
  ...tradeDayField,
};

const ofMember = { ...ofFunding, pledgeId: idSchema, enterpriseId: enterpriseIdSchema };

export const FundingOpened = defineEvent(
  'FundingOpened',
  'A coordinator opened the funding of a joint action. Members can pledge until the deadline. Below the target, nobody owes anything.',
  {
    ...ofFunding,
    target: described(amountSchema, 'The amount that pledges and grants have to reach together.'),
    closesAt: described(instantSchema, 'The deadline for pledges.'),
    /** The days from the close of the funding to the due date, by the association's rules at this time. */
    paymentDueDays: dayCountSchema,
    roundsAlike: optionalFlag('A pledge’s id has no effect on which member bears an odd cent.'),
    ...heldField,
    fixedPledge: optional(amountSchema, 'For a fair: the only amount that members can pledge.'),
    minimumMembers: optional(Type.Integer({ minimum: 2 }), 'For a fair: how many have to join.'),
  },
);

export const ContributionPledged = defineEvent(
  'ContributionPledged',
  'A member pledged a contribution, which it owes if the target is reached. A later pledge replaces it.',
  { ...ofMember, amount: amountSchema, consent: consentSchema },
);

export const PledgeWithdrawn = defineEvent('PledgeWithdrawn', 'A member withdrew its pledge before the deadline.', {
  ...ofFunding,
  enterpriseId: enterpriseIdSchema,
  consent: consentSchema,
});

export const PledgeLapsed = defineEvent(
  'PledgeLapsed',
  'A member left the association before the funding closed. Its pledge no longer counts.',
  { ...ofFunding, enterpriseId: enterpriseIdSchema },
);

const grantReturn = enumSchema('GrantReturn', 'The order in which a grant is repaid from what is left in the end.', {
  FIRST: 'Before any member gets money back.',
  ALIKE: 'Together with members, in proportion to what each gave.',
  NEVER: 'Not at all. The grant covers what is spent or lost before anybody else does.',
});

/** Money from outside. It is recorded and shown as such. */
export const grantFields = {
  /** The grantor may be a person, so the name is personal data. */
  grantor: described(personal(nameSchema, 'fundingId'), 'The grantor. Null if it was erased.'),
  amount: described(amountSchema, 'The sum of money, with the decimals of its currency.'),
  goesBack: { ...described(grantReturn, 'The order of repayment, by the grant’s conditions.'), default: 'FIRST' },
};

export const GrantRecorded = defineEvent(
  'GrantRecorded',
  'A grant towards a joint action was recorded, from a donor, a ministry or another outside party.',
  {
    ...ofFunding,
    grantId: idSchema,
    ...grantFields,
    /** The account on which the grant is owed, if the grantor has one. */
    party: optional(partySchema),
    dueAt: optional(instantSchema),
    ...heldField,
    ...afterReturnFields,
    evidence: evidenceAbout('fundingId'),
  },
);

/** The party that advances a grant until its grantor pays, and the item on that party's account. */
const bridge = objectSchema({ party: partySchema, itemId: idSchema });

export const GrantBridged = defineEvent(
  'GrantBridged',
  'A party that advances a grant until it is paid was recorded, replaced or removed.',
  {
    ...ofFunding,
    grantId: idSchema,
    bridge: optional(bridge),
    replaces: optional(bridge),
    amount: amountSchema,
    dueAt: instantSchema,
    evidence: evidenceAbout('fundingId'),
  },
);

export const GrantSettlementRecorded = defineEvent(
  'GrantSettlementRecorded',
  'A grant was paid, written off or is no longer owed. If somebody advanced it, they are owed the advance. Or the grant is open again.',
  {
    ...ofFunding,
    grantId: idSchema,
    settled: Type.Boolean(),
    /** The party that advanced the grant, and the last item that was posted there. */
    bridge: optional(objectSchema({ ...bridge.properties, undoes: idSchema })),
  },
);

export const GrantWithdrawn = defineEvent(
  'GrantWithdrawn',
  'A grant was withdrawn, because it does not come. If somebody advanced it, they are owed the advance.',
  {
    ...ofFunding,
    grantId: idSchema,
    bridge: optional(bridge),
    ...afterReturnFields,
    reason: personal(reasonSchema, 'fundingId'),
  },
);

/** The fields of the events by which a member or a grantor gets back what was not spent or lost. */
const returnFields = {
  itemId: described(idSchema, 'The item on its account.'),
  borne: described(amountSchema, 'Its part of what was spent or lost.'),
  /** The change of what the party owes. If negative, it owes less. */
  difference: moneySchema,
  dueAt: instantSchema,
  ...tradeDayField,
  ...heldField,
};

export const GrantReturned = defineEvent('GrantReturned', 'What is left of a grant is repaid, or no longer owed.', {
  ...ofFunding,
  grantId: idSchema,
  party: optional(partySchema),
  ...returnFields,
});

export const FundingClosed = defineEvent(
  'FundingClosed',
  'Funding ended. If the target was reached, a ContributionCalled follows for each pledge that is needed.',
  {
    ...ofFunding,
    by: oneOfSchema(['COORDINATOR', 'DEADLINE']),
    reached: Type.Boolean(),
    pledged: amountSchema,
    granted: amountSchema,
    held: optional(amountSchema, 'The called contributions, if they are advances until a campaign’s last day.'),
  },
);

export const ContributionCalled = defineEvent(
  'ContributionCalled',
  'A member’s contribution was called: its part of the target less grants, in proportion to its pledge. It is charged to its account.',
  { ...ofMember, chargeId: idSchema, amount: amountSchema, dueAt: instantSchema },
);

export const ContributionSettlementRecorded = defineEvent(
  'ContributionSettlementRecorded',
  'A member’s contribution was paid, written off or taken back, or is open again.',
  { ...ofMember, settled: Type.Boolean() },
);

export const FundingCancelled = defineEvent(
  'FundingCancelled',
  'The funded plan was given up or is over, and what is left of the money goes back. GrantReturned and ContributionReturned follow. A later event of this type corrects the loss.',
  {
    ...ofFunding,
    lost: described(amountSchema, 'The part of the raised money that was spent or lost.'),
    wornGrants: optional(amountSchema, 'The grants that went into a retired asset. Their loss is not among its costs.'),
    /** Set if the money was spent for its purpose, and not lost. */
    isSpent: optionalFlag(),
    released: optional(
      objectSchema({ contributions: amountSchema, grants: amountSchema }),
      'What was an advance until now.',
    ),
    ...tradeDayField,
    ...movedDaysField,
    reason: optional(personal(reasonSchema, 'fundingId')),
  },
);

export const ContributionReturned = defineEvent(
  'ContributionReturned',
  'A member bears only its part of what was spent or lost. The rest of its contribution is repaid, or no longer owed.',
  { ...ofMember, ...returnFields },
);

const correctionFields = { was: described(amountSchema, 'The wrong amount.'), amount: amountSchema };

const postingFields = {
  itemId: described(idSchema, 'The item on its account.'),
  difference: described(moneySchema, 'The change of what it owes. If negative, it owes less.'),
  dueAt: instantSchema,
  ...heldField,
};

export const FundingDeadlineMoved = defineEvent(
  'FundingDeadlineMoved',
  'A coordinator moved the deadline for pledges. Pledges stay, and can be withdrawn until then.',
  { ...ofFunding, closesAt: instantSchema },
);

export const FundingTargetCorrected = defineEvent(
  'FundingTargetCorrected',
  'The target of a funding was corrected. After the call, a ContributionRecalculated follows for each member whose contribution changes.',
  { ...ofFunding, ...correctionFields, ...afterReturnFields },
);

export const PledgeCorrected = defineEvent(
  'PledgeCorrected',
  'Two people corrected, added or withdrew a pledge after the funding had closed. Zero stands for no pledge. A ContributionRecalculated follows for each member whose part changes.',
  {
    ...ofMember,
    ...correctionFields,
    inPlaceOf: optional(enterpriseIdSchema, 'The member for which the pledge was entered by mistake. It has none now.'),
    tookPart: optional(
      Type.Boolean(),
      'For a pledge that is added to an ended campaign: whether the member had what each would have paid for alone.',
    ),
    ...afterReturnFields,
    consent: consentSchema,
  },
);

export const GrantCorrected = defineEvent(
  'GrantCorrected',
  'The amount of a grant, its order of repayment or its grantor’s name was corrected. After the funding has closed, a ContributionRecalculated follows for each member whose part changes.',
  {
    ...ofFunding,
    grantId: idSchema,
    ...correctionFields,
    grantor: optional(personal(nameSchema, 'fundingId')),
    goesBack: grantReturn,
    party: optional(partySchema),
    ...postingFields,
    ...afterReturnFields,
  },
);

export const ContributionRecalculated = defineEvent(
  'ContributionRecalculated',
  'A member’s contribution was calculated again, after a pledge or a grant was corrected or added. If the money had gone back already, the difference is zero, and a ContributionReturned changes what it owes.',
  {
    ...ofMember,
    amount: described(amountSchema, 'Its contribution now.'),
    ...postingFields,
    undoes: optional(idSchema, 'The charge that a reduction is taken off.'),
  },
);

export type FundingEvent = EventOf<typeof import('./events')>;

/** A funding event as the log stores it. */
export type RecordedFundingEvent<Type extends FundingEvent['type']> = RecordedEventOfType<FundingEvent, Type>;
