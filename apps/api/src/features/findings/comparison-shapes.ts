// What the API shows of the review's comparisons.
import { Type } from '@sinclair/typebox';
import { instantSchema, unitPriceSchema } from '@jointly/domain';
import { described, moneySchema, nullable, quantityValueSchema } from '@jointly/kernel';
import { billingMarkSchema, defineDocument, supplyKindSchema } from '@jointly/read-models';
import { subjectShape } from '../audit/log-entry-shapes';

const member = described(subjectShape, 'The enterprise that got it.');
const action = described(subjectShape, 'The joint action, or the run of dues.');
const kind = described(supplyKindSchema, 'Whether it is about goods, uses, stands, dues or proceeds.');

const billingFields = {
  got: described(moneySchema, 'The worth at the agreed prices, or the bill if that is higher.'),
  billed: described(moneySchema, 'The bills after corrections and disputes. In rounds, only the goods count.'),
  unbilled: described(moneySchema, '`got` less `billed`.'),
};

const memberShape = defineDocument('MemberBilling', 'What one enterprise got, beside what it was billed.', {
  member,
  ...billingFields,
});

const totalShape = defineDocument('MemberBillingTotal', 'What one enterprise got, was billed, and has left unpaid.', {
  member,
  ...billingFields,
  overdue: described(
    moneySchema,
    'What is overdue at the period’s end, also of older bills. Disputed bills are left out.',
  ),
  isMarked: described(Type.Boolean(), 'Whether it is an officer’s firm with a bill that is over 30 days overdue.'),
});

const gapShape = defineDocument('BillingGap', 'What was not billed in one joint action or one period of dues.', {
  action,
  kind,
  at: described(instantSchema, 'When members got the first of it.'),
  mark: nullable(billingMarkSchema, 'Null while the bill is not late yet.'),
  ...billingFields,
  members: described(Type.Array(memberShape), 'Whose bills fall short: the 20 with the largest amounts.'),
  memberCount: described(Type.Integer(), 'How many enterprises’ bills fall short.'),
});

const priceShape = defineDocument('OfficerPrice', 'What an officer’s firm paid for a unit, or got for one in a sale.', {
  member,
  action: nullable(subjectShape, 'The joint action, or the run of dues. Null for goods of several actions.'),
  kind,
  article: nullable(
    Type.String(),
    'The name of the goods in rounds and purchases. Null elsewhere, and for a whole basket.',
  ),
  quantity: described(quantityValueSchema, 'How many units the firm got or sold.'),
  unit: nullable(Type.String(), 'Such as kg or h. Null for a stand, for dues and for a whole basket.'),
  price: described(unitPriceSchema, 'The firm’s average price, after disputes and write-offs.'),
  othersPrice: described(unitPriceSchema, 'The median price of members without an officer, in the same actions.'),
  advantage: described(moneySchema, 'What the difference is worth to the firm. Negative if it did worse.'),
  isMarked: described(Type.Boolean(), 'Whether the price is over 10 % better, and no common rule explains that.'),
});

const baselineShape = defineDocument('BaselineCheck', 'Baselines of a joint action, beside what members paid or got.', {
  action,
  kind,
  alone: described(moneySchema, 'What members would have paid or earned alone, by the baselines.'),
  together: described(moneySchema, 'What it cost with grants and without tax, or what members earned.'),
  saving: described(moneySchema, 'The saving or gain that rests on these baselines, hard or estimated.'),
  isMarked: described(Type.Boolean(), 'Whether the two are far apart. Such bills of an action have their own row.'),
});

export const comparisonsShape = defineDocument('ReviewComparisons', 'The comparisons of a period, for all books.', {
  members: described(
    Type.Array(totalShape),
    'Each enterprise that got something or is overdue, the marked ones first.',
  ),
  gaps: described(Type.Array(gapShape), 'Where bills are missing or short, the marked ones first.'),
  officerPrices: described(Type.Array(priceShape), 'The prices of officers’ firms, the marked ones first.'),
  baselines: described(Type.Array(baselineShape), 'The baselines of all kinds of actions, the marked ones first.'),
  markedCount: described(Type.Integer(), 'How many members, gaps, prices and baselines have a mark.'),
  isComplete: described(
    Type.Boolean(),
    'False if a list was cut at 3,000 rows, or if the period has so much that only its latest actions or oldest debts were read.',
  ),
});
