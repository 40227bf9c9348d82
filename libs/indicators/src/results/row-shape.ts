// The shape in which the API shows the three results of joint actions: savings, participation and kept commitments.
// A baseline is what the same things would have cost alone. It is hard if it has independent proof, and otherwise soft.
import { Type, type Static } from '@sinclair/typebox';
import { described, enumSchema, instantSchema, moneySchema, named, nullable } from '@jointly/kernel';
import { count, id, ratioShape } from '../figure';

export const jointActionKindSchema = enumSchema('JointActionKind', 'A kind of joint action that has results.', {
  BULK_PURCHASE: 'Members buy one item together.',
  ORDER_ROUND: 'Members order from a supplier’s price list.',
  SHARED_ASSET: 'Members fund or use a machine.',
  CONSORTIUM: 'Members own a company. Its purchases and machines count under their own kinds.',
  JOINT_SALE: 'Members sell their goods together.',
  CAMPAIGN: 'Members advertise or go to a fair together.',
});
export type JointActionKind = Static<typeof jointActionKindSchema>;

const accountShape = named(
  'ResultAccount',
  'What members’ accounts say, after all corrections. A bill counts on the day of its delivery or use.',
  Type.Object({
    billed: described(
      moneySchema,
      'Bills and contributions to campaigns. Unlike `costTogether`, it includes tax, deposits, prepayments, fees for staying away, and things without a hard baseline.',
    ),
    earned: described(moneySchema, 'Proceeds and advances from sales, and rent for a member’s own machine.'),
    invested: described(moneySchema, 'What was called for machines and shares, less what was returned.'),
    dividends: described(moneySchema, 'Dividends, and parts of a surplus.'),
    dues: described(moneySchema, 'Dues and joining fees, less what was written off. They belong to no joint action.'),
    unpaid: described(moneySchema, 'What members still owe of all these, whether or not it is due.'),
    writtenOff: described(moneySchema, 'What members owed of all these, and will not pay.'),
    paidOutside: described(
      moneySchema,
      'What members paid in recorded actions that were settled outside these books, with tax. It is on no account.',
    ),
    earnedOutside: described(
      moneySchema,
      'What members earned in recorded sales that were settled outside these books.',
    ),
  }),
);

export const resultRowShape = named(
  'ResultRow',
  'Savings, participation and trust: in all, or of one month, quarter, kind, joint action or member.',
  Type.Object({
    startsAt: nullable(
      instantSchema,
      'In `byMonth` and `byQuarter`: the first moment of the month or quarter, or of the period.',
    ),
    endsAt: nullable(
      instantSchema,
      'In `byMonth` and `byQuarter`: the first moment after the month or quarter, or after the period.',
    ),
    kind: nullable(jointActionKindSchema, 'In `byKind` and `byAction`: the kind of joint action.'),
    actionId: nullable(id, 'In `byAction`: the joint action.'),
    enterpriseId: nullable(id, 'In `byMember`: the member.'),
    saved: described(moneySchema, 'The headline figure: `membersSaved` less `borneByAssociation`. It can be negative.'),
    membersSaved: described(
      moneySchema,
      '`costAlone` less `costTogether` and `subsidy`, plus `gained`. Each bill counts once, whereas `Savings` repeats it for each basis.',
    ),
    borneByAssociation: described(
      moneySchema,
      'What the association or a consortium bore: leftovers, excess costs, reductions, write-offs, and the running costs and wear of machines, less fees. Negative if it kept more than it bore. Zero in a member’s figures.',
    ),
    uncounted: described(
      moneySchema,
      'What the association took in that is no saving, and so does not lower `borneByAssociation`: grants for wear and losses, and its gain on things without a hard baseline.',
    ),
    uncompared: described(
      moneySchema,
      'The worth of things without a hard baseline, plus deposits and tax that members paid. Negative for such proceeds. It is no saving, and reconciles the costs with the books.',
    ),
    costAlone: described(moneySchema, 'What the compared things would have cost, each by its lowest hard baseline.'),
    costTogether: described(
      moneySchema,
      'What members’ own bills ask for these things, without tax. It includes what members paid and got nothing for, and the wear and repairs that they funded, less surpluses that they got back. The written-off share of a bill is in neither cost.',
    ),
    subsidy: described(moneySchema, 'What grants paid for these things. It is no saving.'),
    incomeAlone: described(moneySchema, 'What traders would have paid for the goods that members sold together.'),
    incomeTogether: described(moneySchema, 'What members got for these goods, after the costs of selling.'),
    gained: described(moneySchema, '`incomeTogether` less `incomeAlone`.'),
    softSaved: described(
      moneySchema,
      'Savings that have only a soft baseline, or are for booked hours that nobody confirmed or paid. They are in no total.',
    ),
    reportedSales: described(moneySchema, 'What members say that they sold because of campaigns. It is in no total.'),
    participants: described(
      ratioShape,
      'The enterprises that got goods, used or funded a machine, delivered to a sale, joined a campaign, bought a share, voted or have a row in a recorded action, of these and all others that were members at any time in the period.',
    ),
    actions: described(count, 'The joint actions in which these enterprises did so.'),
    kept: described(
      ratioShape,
      'Commitments met in full and on time, by due date. They are judged at the association’s last event, so an overdue bill counts once anything more is recorded, or its days of grace end. `Reliability.expected` weighs them by amount and age.',
    ),
    account: nullable(accountShape, 'What members were billed and credited. Null for a viewer who sees only totals.'),
  }),
);
export type ResultRow = Static<typeof resultRowShape>;
