// Unusual patterns in the log, as auditors and officers are shown them.
import { Type, type Static } from '@sinclair/typebox';
import { idSchema, instantSchema, recordedAtSchema, unitPriceSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, optional, quantitySchema } from '@jointly/kernel';
import { defineDocument, id, sealedText, type DocumentOf } from '../document';

export const findingRuleSchema = enumSchema('FindingRule', 'A pattern that is worth a look. None is an accusation.', {
  SPLIT_PURCHASES: 'Purchases or rounds of like goods, close in time, pass a limit that each stays below.',
  HIGH_BASELINE: 'A baseline is far above earlier baselines, or above prices paid for the same goods.',
  LATE_BASELINE: 'A baseline was corrected when an offer was known already.',
  SINGLE_OFFER: 'Awards were proposed with an offer of only one supplier. One finding has all of that supplier.',
  NOT_CHEAPEST: 'An award was proposed for an offer that was not the cheapest.',
  CORRECTED_OFFER: 'An award was proposed after an offer was corrected, and several suppliers had made offers.',
  IDENTICAL_PRICES: 'Two suppliers offered the same price.',
  SHORT_BIDDING: 'Suppliers had very little time to bid.',
  DOMINANT_SUPPLIER: 'One supplier won nearly all purchases.',
  LATE_PAYMENTS: 'Payments are dated long before their entry.',
  RULE_PUT_BACK: 'A rule of the association was loosened and soon made stricter again.',
  CHANGE_BEFORE_PAYMENT: 'The account that members pay to, or a contact, changed shortly before money moved.',
  PAY_TO_CHANGED: 'The account that members pay to was replaced by another.',
  UNBOOKED_USE: 'The meter of an asset ran while nobody had booked it, so nobody was billed.',
  RELIEF_FOR_ONE_MEMBER: 'Write-offs and excuses gather on one member.',
  PAPER_REUSED: 'The same paper is the evidence for different things.',
  UNUSUAL_RECORDS: 'Joint actions were recorded afterwards in a closed year, or above the limit for sealed bids.',
  WITHOUT_THIRD_OFFICER: 'An officer had an interest in a decision, and there was no third officer to take it.',
  SAME_APPROVERS: 'The same two people are behind nearly all approvals, although there are more officers.',
});
export type FindingRule = Static<typeof findingRuleSchema>;

const partShape = defineDocument(
  'FindingPart',
  'A purchase, an order round, an asset or a record that a finding is about.',
  {
    actionId: described(idSchema, 'The joint action.'),
    title: described(Type.String(), 'The title with which it was opened.'),
    recordedAt: described(instantSchema, 'When the step was recorded that the finding is about.'),
    amount: optional(moneySchema, 'Its value. Null if the rule compares no values.'),
  },
);

const noteShape = defineDocument('FindingNote', 'An officer’s answer to a finding.', {
  writtenById: described(idSchema, 'The officer.'),
  writtenAt: recordedAtSchema,
  text: described(sealedText, 'The answer. Null if its author was erased.'),
});

const figure = (description: string) => optional(Type.Integer(), `${description} Null for other rules.`);

export const findingShape = defineDocument('Finding', 'An unusual pattern in the log. It may have a good reason.', {
  id,
  rule: described(findingRuleSchema, 'The rule that found it.'),
  variant: optional(
    enumSchema('FindingVariant', 'Which case of its rule a finding is.', {
      SEALED_BIDS: 'The limit is the one above which sealed bids are needed.',
      INTERESTED_OFFICER: 'The officer with the interest was one of the two people.',
      DELEGATE: 'The delegate of another member was the second person.',
      APPROVALS: 'The limit is the one above which several approvals are needed.',
      ABOVE_BASELINES: 'The baseline is compared with earlier baselines.',
      ABOVE_PRICES_PAID: 'The baseline is compared with prices that were paid.',
      CLOSED_YEAR: 'The records change the results of a closed year.',
      WITH_PAPER: 'The payments have a paper.',
      WITHOUT_PAPER: 'The payments have no paper.',
      PAY_TO_ACCOUNT: 'The account that members pay to changed.',
      CONTACT: 'A telephone number or an e-mail address changed.',
    }),
    'The case. Null for rules with only one.',
  ),
  firstAt: described(instantSchema, 'When the first of its events was recorded.'),
  lastAt: described(instantSchema, 'When the last of its events was recorded.'),
  sequences: described(Type.Array(Type.Integer()), 'The numbers of its events in the log, in order, 51 at most.'),
  parts: described(Type.Array(partShape), 'The purchases, rounds or assets that it is about, 50 at most.'),
  subject: optional(Type.String(), 'The goods, or the name of the association’s rule. Null for other rules.'),
  amount: optional(moneySchema, 'The total. For NOT_CHEAPEST, how much more the offer costs. Null if there is none.'),
  limit: optional(moneySchema, 'The limit that split purchases pass together. Null for other rules.'),
  price: optional(
    unitPriceSchema,
    'The highest price per unit of a high or corrected baseline, or the price of identical offers or a corrected one. Null for other rules.',
  ),
  usualPrice: optional(unitPriceSchema, 'The price per unit that it is compared with. Null for other rules.'),
  quantity: optional(quantitySchema, 'How far a meter ran between uses. Null for other rules.'),
  count: figure(
    'The number of purchases, records, payments, write-offs and excuses, uses of a paper, gaps between uses, or approvals.',
  ),
  outOf: figure('The number of all purchases, write-offs and excuses, or approvals in the same period.'),
  hours: figure('The hours that suppliers had to bid, or for which a rule was loosened.'),
  days: figure('The most days by which one of the late payments is dated before its entry.'),
  valueBefore: optional(
    Type.String(),
    'The rule’s value before it was loosened, as a number or a word, or the account that was replaced. Null for other rules, and for no limit.',
  ),
  valueAfter: optional(
    Type.String(),
    'Its value while it was loosened, or the new account. Null for other rules, and for no limit.',
  ),
  supplierId: optional(idSchema, 'The supplier that it is about. Null if there is no single one.'),
  enterpriseId: optional(idSchema, 'The member that it is about. Null if there is no single one.'),
  personIds: described(
    Type.Array(idSchema),
    'The people who proposed and approved, or the person whose contact changed.',
  ),
  reason: optional(sealedText, 'The reason given for an award. Null for other rules, or if it was erased.'),
  notes: described(Type.Array(noteShape), 'The officers’ answers, the oldest first, the last 50 at most.'),
  isStillFound: described(Type.Boolean(), 'False if it stays only for its notes, as it was at the last of them.'),
  isAnswered: described(Type.Boolean(), 'Whether a note was written after its last event.'),
});

/** A shortened finding, for people who approve a proposal. They may have no right to read the log or the notes. */
export const warningShape = defineDocument(
  'ApprovalWarning',
  'An unusual pattern that a proposal is part of. It may have a good reason.',
  Type.Pick(findingShape, ['rule', 'variant', 'parts', 'subject', 'amount', 'limit', 'price', 'usualPrice', 'count'])
    .properties,
);

/** A finding can combine several smaller ones. `formerIds` has their ids, which links and notes may still name. */
export type Finding = DocumentOf<typeof findingShape> & { readonly formerIds: readonly string[] };

export const hasId = ({ id, formerIds }: Finding, wantedId: string): boolean =>
  id === wantedId || formerIds.includes(wantedId);
