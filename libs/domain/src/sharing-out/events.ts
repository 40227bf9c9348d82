// The events by which a joint action's surplus is calculated and shared.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  moneySchema,
  named,
  optional,
  described,
  enumSchema,
  type EventOf,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { wholeActionSchema, partySchema, takingSchema } from '../accounts/events';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  personIdSchema,
  objectSchema,
  shareSchema,
  type FieldValues,
} from '../framework/schemas';

const ofAction = { action: wholeActionSchema };

const sharingMethodSchema = enumSchema('SharingMethod', 'The measure by which a surplus is shared.', {
  USE: 'In proportion to what each member has paid for use.',
  SHARES: 'In proportion to ownership shares.',
  EQUAL: 'The same amount for each member that has paid for use.',
  KEPT: 'It is not shared and stays in the joint action.',
});
export type SharingMethod = Static<typeof sharingMethodSchema>;

const reserveSchema = named(
  'ReserveRule',
  'A reserve, which is filled before anybody gets a part of a surplus.',
  objectSchema({
    reserve: optional(
      idSchema,
      'Its name, such as legal. Nobody can withdraw money from a reserve with a name. Absent for the free reserve, which may cover costs.',
    ),
    share: described(shareSchema, 'The share of each surplus that it gets: "0.2" is 20 %.'),
    upTo: optional(amountSchema, 'The amount at which it is full. Absent for no limit.'),
  }),
);

/** The order in which a surplus is shared, after earlier losses are covered. */
export const sharingTerms = {
  reserves: described(listSchema(reserveSchema, 10), 'The reserves, which are filled first.'),
  interest: optional(
    shareSchema,
    'The yearly interest on paid-up capital, as far as the surplus allows: "0.05" is 5 %. Absent for none.',
  ),
  rest: described(sharingMethodSchema, 'The method for what is left after the agreed deductions.'),
};
export type SharingTerms = FieldValues<typeof sharingTerms>;

export const SharingAgreed = defineEvent(
  'SharingAgreed',
  'An agreement on how a surplus is shared was recorded. What came in earlier is shared by the earlier agreement.',
  { ...ofAction, ...sharingTerms },
);

export const TakingsCounted = defineEvent(
  'TakingsCounted',
  'The system records what a party has paid for a joint action so far, or is owed for it.',
  {
    ...ofAction,
    party: partySchema,
    /** What the money is for, such as use or capital. */
    of: takingSchema.properties.of,
    /** The total so far, not only since the last distribution. Negative if it is owed or was spent. */
    amount: moneySchema,
  },
);

export const AdvancesReleased = defineEvent(
  'AdvancesReleased',
  'A joint action is over, and what is left of its advances is released. An AdvancesFreed follows for each party that paid or received an advance, also for later ones.',
  { ...ofAction, parties: Type.Array(partySchema) },
);

/** The most parts of a distribution, since all of them are recorded in one append. */
export const mostParts = 500;

export const surplusPartSchema = named(
  'SurplusPart',
  'An enterprise’s part of a surplus.',
  objectSchema({
    enterpriseId: described(enterpriseIdSchema, 'The enterprise, as the register lists it.'),
    weight: described(Type.Integer(), 'Its weight: what it has paid in minor units, its shares, or 1.'),
    interest: described(moneySchema, 'The interest on its paid-up capital.'),
    amount: described(moneySchema, 'The total, which is credited to its account.'),
  }),
);
export type Part = Static<typeof surplusPartSchema>;

const putAsideSchema = named(
  'PutAside',
  'The amount that goes into a reserve.',
  objectSchema({
    reserve: optional(idSchema, 'The name of the reserve. Null for the free reserve.'),
    amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  }),
);

/** The surplus and each party's part. The person who approves a distribution approves these figures. */
export const distributionFields = {
  undoes: optional(idSchema, 'The earlier distribution that this takes back.'),
  countedAt: described(instantSchema, 'The end of the period, which starts after the last distribution.'),
  received: described(moneySchema, 'The money that came in. Unpaid bills don’t count.'),
  spent: described(moneySchema, 'The costs, including depreciation.'),
  carried: described(moneySchema, 'What was left from before. Below zero it is a loss, which is covered first.'),
  surplus: described(moneySchema, 'The amount that is shared out.'),
  method: described(sharingMethodSchema, 'The measure by which it is shared.'),
  putAside: described(listSchema(putAsideSchema, 10), 'The reserves’ parts.'),
};

export const DistributionProposed = defineEvent(
  'DistributionProposed',
  'A treasurer or coordinator proposed to share out a joint action’s surplus, or to take back a distribution.',
  {
    ...ofAction,
    distributionId: idSchema,
    ...distributionFields,
    parts: listSchema(surplusPartSchema, mostParts),
    proposedBy: personIdSchema,
  },
);

export const DistributionApproved = defineEvent(
  'DistributionApproved',
  'A second person approved a distribution. A SurplusShared follows for each enterprise that gets a part.',
  {
    ...ofAction,
    distributionId: idSchema,
    surplus: moneySchema,
    putAside: distributionFields.putAside,
  },
);

export const DistributionRejected = defineEvent(
  'DistributionRejected',
  'A proposed distribution was rejected or withdrawn. Nothing is shared.',
  { ...ofAction, distributionId: idSchema },
);

export const SurplusShared = defineEvent(
  'SurplusShared',
  'An enterprise’s part of a surplus, credited to its account or, below zero, taken back.',
  {
    ...ofAction,
    distributionId: idSchema,
    enterpriseId: enterpriseIdSchema,
    itemId: idSchema,
    /** The credit that is reversed. */
    undoes: optional(idSchema),
    amount: moneySchema,
  },
);

export type SharingOutEvent = EventOf<typeof import('./events')>;

/** One of these events as the log stores it. */
export type RecordedSharingOutEvent<Type extends SharingOutEvent['type']> = RecordedEventOfType<SharingOutEvent, Type>;
