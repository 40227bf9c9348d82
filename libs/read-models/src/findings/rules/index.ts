import type { FindingRule } from '../documents';
import { highBaseline } from './baselines';
import { dominantSupplier, identicalPrices, notCheapest, shortBidding, singleOffer } from './competition';
import { rulePutBack, sameApprovers, withoutThirdOfficer } from './controls';
import { changeBeforePayment, latePayments, reliefForOneMember } from './money';
import { paperReused } from './papers';
import type { Rule } from './rule';
import { splitPurchases } from './split';

/** In the order in which findings are listed. The texts `findings.rule.*` and docs/findings.md state the thresholds of all rules. */
export const rules: Readonly<Record<FindingRule, Rule>> = {
  SPLIT_PURCHASES: splitPurchases,
  HIGH_BASELINE: highBaseline,
  SINGLE_OFFER: singleOffer,
  NOT_CHEAPEST: notCheapest,
  IDENTICAL_PRICES: identicalPrices,
  SHORT_BIDDING: shortBidding,
  DOMINANT_SUPPLIER: dominantSupplier,
  LATE_PAYMENTS: latePayments,
  RULE_PUT_BACK: rulePutBack,
  CHANGE_BEFORE_PAYMENT: changeBeforePayment,
  RELIEF_FOR_ONE_MEMBER: reliefForOneMember,
  PAPER_REUSED: paperReused,
  WITHOUT_THIRD_OFFICER: withoutThirdOfficer,
  SAME_APPROVERS: sameApprovers,
};
