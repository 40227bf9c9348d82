// The offices of a consortium, and the rules of its statutes.
import { Type, type Static } from '@sinclair/typebox';
import { described, enumSchema, named, optional } from '@jointly/kernel';
import { nameSchema, objectSchema } from '../framework/schemas';

export const officeSchema = enumSchema('Office', 'An office in a consortium.', {
  CHAIR: 'Leads the board and the meetings.',
  MANAGER: 'Runs the consortium’s business.',
  TREASURER: 'Keeps its money.',
  BOARD: 'Sits on the board.',
});
export type Office = Static<typeof officeSchema>;

/** The value of a rule in the statutes, or the part of a debt that a guarantee covers. */
export const fractionSchema = Type.String({
  pattern: '^\\d{1,12}(\\.\\d{1,4})?(/[1-9]\\d{0,3})?$',
  must: 'be a number or a fraction, such as "50" or "2/3"',
});

export const subjectSchema = enumSchema('DecisionSubject', 'A kind of decision of a consortium.', {
  ADMIT: 'Admit an enterprise that signed the statutes. It gets the shares that it signed for.',
  TRANSFER: 'Transfer shares from the member that agreed to the enterprise that signed for them.',
  EXCLUDE: 'Exclude a member.',
  ELECT: 'Elect a person to an office.',
  DISMISS: 'Dismiss an officer.',
  CHANGE_STATUTES: 'Replace or add rules of the statutes.',
  APPROVE_ACCOUNTS: 'Approve the accounts. Members that leave are paid by these net assets.',
  CALL_CAPITAL: 'Ask the members for more capital.',
  INVEST: 'Approve an amount for an asset that the consortium owns.',
  AWARD: 'Approve an amount for a purchase in its book. Offers up to this amount can be awarded.',
  SPEND: 'Approve spending for anything other than an asset or a purchase, such as rent, a lawyer or a loss.',
  BORROW: 'Take up a loan. It is owed to the lender once it is paid out.',
  PAY_OUT:
    'Pay an amount to the members, in proportion to their shares, from what the consortium has beyond capital and reserves.',
  GUARANTEE: 'Guarantee a part of a member’s debt.',
  DISSOLVE: 'Dissolve the consortium. What is left is shared once the last accounts are approved.',
  RESOLUTION: 'Answer any other question, given in `text`. The result is recorded, and the system changes nothing.',
  BUDGET:
    'Let officers spend an amount in total until `endsAt`, on expenses and joint actions. It replaces what is left of an earlier budget.',
  APPROVE_COSTS: 'Approve an amount for the costs of a joint sale, a campaign or an order round in its book.',
  APPROVE_EXCESS: 'Approve what the bank took above the officers’ limit. The system adds this item to the next agenda.',
});
export type Subject = Static<typeof subjectSchema>;

const ruleNameSchema = enumSchema('StatutesRuleName', 'The subject of a rule of the statutes.', {
  FEWEST_MEMBERS: 'The minimum number of members at the founding.',
  MOST_MEMBERS: 'The maximum number of members.',
  SHARE_PRICE: 'The price of a share, in the currency of the statutes.',
  LEAST_CAPITAL: 'The minimum price of all shares together at the founding.',
  LARGEST_HOLDING: 'The maximum part of all shares that one member can hold, together with related enterprises.',
  OUTSIDERS_HOLDING: 'The maximum part of all shares that outsiders of one kind can hold together.',
  VOTES_BY_SHARES: '1 if a member has one vote for each paid share, 0 if each member has one vote.',
  NOTICE_DAYS: 'The minimum number of days between calling a meeting and its beginning.',
  QUORUM: 'The part of all votes that has to be present or represented.',
  SECOND_QUORUM:
    'The part of all votes that has to be present or represented at a second call, for items that had no quorum before.',
  MAJORITY: 'The part of the votes cast that has to be in favour. It is always more than half.',
  PROXIES: 'For how many others a member can vote.',
  BOARD_SEATS: 'The maximum number of people on the board. Absent for no limit.',
  OFFICERS_UP_TO:
    'The amount up to which officers decide alone. If it is above 0, they also take decisions that have no amount. Without such a rule, a decision is reserved to a meeting.',
  EXIT_NOTICE_DAYS: 'The notice period for leaving, in days.',
  EXIT_PAID_DAYS: 'The number of days after leaving until shares are paid back.',
  RESERVED_SURPLUS: 'The part of each surplus that goes into reserves that nobody can withdraw.',
  GUARANTEES_UP_TO:
    'The maximum of all guarantees, as a multiple of the fund. The fund is the paid contributions that stay, plus reserves.',
  RESERVES_UP_TO: 'The size at which the reserves that nobody can withdraw are full, as a multiple of the capital.',
});
export type RuleName = Static<typeof ruleNameSchema>;

export const statutesRuleSchema = named(
  'StatutesRule',
  'A rule of a consortium’s statutes, or of the law that they follow.',
  objectSchema({
    rule: described(ruleNameSchema, 'The subject of the rule.'),
    subject: optional(
      subjectSchema,
      'The kind of decision that it applies to. Absent for all kinds without a rule of their own.',
    ),
    value: described(fractionSchema, 'A number or a fraction, such as 50 or 2/3.'),
    clause: described(nameSchema, 'The clause, such as art. 12.'),
  }),
);
export type Rule = Static<typeof statutesRuleSchema>;
