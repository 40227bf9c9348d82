import { partId } from '@jointly/kernel';
import type { Finding, FindingRule } from '../documents';
import { mostSteps, type Observed } from '../observed';
import { highBaseline, lateBaseline } from './baselines';
import { dominantSupplier, foundAtAward, shortBidding, singleOffer } from './competition';
import { rulePutBack, sameApprovers } from './controls';
import { unbookedUse } from './meters';
import { paperReused } from './papers';
import { reliefForOneMember } from './relief';
import { inOrder, tallied, type Rule } from './rule';
import { splitPurchases } from './split';

/** In the order in which findings are listed. The texts `findings.rule.*` and docs/reference/findings.md state the thresholds of all rules. */
const rules: Readonly<Record<FindingRule, Rule>> = {
  SPLIT_PURCHASES: splitPurchases,
  HIGH_BASELINE: highBaseline,
  LATE_BASELINE: lateBaseline,
  SINGLE_OFFER: singleOffer,
  NOT_CHEAPEST: foundAtAward,
  CORRECTED_OFFER: foundAtAward,
  IDENTICAL_PRICES: foundAtAward,
  SHORT_BIDDING: shortBidding,
  DOMINANT_SUPPLIER: dominantSupplier,
  LATE_PAYMENTS: tallied,
  RULE_PUT_BACK: rulePutBack,
  PAY_TO_CHANGED: tallied,
  CHANGE_BEFORE_PAYMENT: tallied,
  UNBOOKED_USE: unbookedUse,
  RELIEF_FOR_ONE_MEMBER: reliefForOneMember,
  PAPER_REUSED: paperReused,
  WITHOUT_THIRD_OFFICER: tallied,
  SAME_APPROVERS: sameApprovers,
};

export const allRules = Object.keys(rules) as FindingRule[];

/** What these rules find, without notes. */
export const applyRules = (names: readonly FindingRule[], observed: Observed): Finding[] =>
  names.flatMap((rule) =>
    rules[rule](observed, rule).map(({ key, formerKeys = [], steps, parts = [], ...details }) => {
      const [id, ...formerIds] = [key, ...formerKeys].map((one) => partId('finding', rule, String(one)));
      const ordered = inOrder(steps);
      const times = { firstAt: ordered[0]!.at, lastAt: ordered.at(-1)!.at };
      const sequences = ordered.slice(-mostSteps - 1).map(({ sequence }) => sequence);
      const status = { notes: [], isAnswered: false, isStillFound: true };
      return {
        id: id!,
        formerIds,
        rule,
        personIds: [],
        ...times,
        ...details,
        parts: parts.slice(-mostSteps),
        sequences,
        ...status,
      };
    }),
  );
