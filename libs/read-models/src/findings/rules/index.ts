import { orThrow, partId } from '@jointly/kernel';
import type { Finding, FindingRule } from '../documents';
import { mostSteps, type Found, type Observed } from '../observed';
import { highBaseline, lateBaseline } from './baselines';
import { dominantSupplier, foundAtAward, shortBidding, singleOffer } from './competition';
import { rulePutBack, sameApprovers } from './controls';
import { unbookedUse } from './meters';
import { paperReused } from './papers';
import { unusualRecords } from './records';
import { reliefForOneMember } from './relief';
import { inOrder, tallied, type Rule } from './rule';
import { splitPurchases } from './split';

/**
 * All rules that look for unusual patterns, in the order in which findings are listed. The texts `findings.rule.*` and
 * docs/reference/findings.md state their thresholds. Several names share a function: `foundAtAward` returns what was
 * stored when an award was proposed, and `tallied` returns what was counted event by event.
 */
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
  UNUSUAL_RECORDS: unusualRecords,
  WITHOUT_THIRD_OFFICER: tallied,
  SAME_APPROVERS: sameApprovers,
};

export const allRules = Object.keys(rules) as FindingRule[];

/** Applies the named rules to the stored observations, and returns their findings. Officers' notes are added later. */
export const applyRules = (names: readonly FindingRule[], observed: Observed): Finding[] =>
  names.flatMap((name) => {
    const applyRule = rules[name];
    const results = applyRule(observed, name);
    // An id names one finding. So a key that is still in use is nobody's former key.
    const keys = new Set(results.map(({ key }) => key));
    return results.map(({ formerKeys = [], ...result }) =>
      toFinding(name, { ...result, formerKeys: formerKeys.filter((key) => !keys.has(key)) }),
    );
  });

/** Completes the result of a rule with its id, its times and the numbers of its events. */
function toFinding(rule: FindingRule, { key, formerKeys = [], steps, parts = [], ...details }: Found): Finding {
  const toId = (findingKey: Found['key']) => partId('finding', rule, String(findingKey));
  const orderedSteps = inOrder(steps);
  const latestSteps = orderedSteps.slice(-(mostSteps + 1));
  return {
    id: toId(key),
    formerIds: formerKeys.map(toId),
    rule,
    personIds: [],
    firstAt: orThrow(orderedSteps[0], 'the first event of a finding').at,
    lastAt: orThrow(orderedSteps.at(-1), 'the last event of a finding').at,
    ...details,
    parts: parts.slice(-mostSteps),
    sequences: latestSteps.map(({ sequence }) => sequence),
    notes: [],
    isAnswered: false,
    isStillFound: true,
  };
}
