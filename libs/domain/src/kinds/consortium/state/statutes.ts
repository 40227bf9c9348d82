// Applies the rules of statutes, and compares them with the law.
import { money, orThrow, type Money, type Refusal } from '@jointly/kernel';
import { refusal } from '../refusals';
import type { Subject, Rule, RuleName } from '../../../book-owner/schemas';
import type { Statutes } from '../../../book-owner/state';
import { calculateRuleAmount, inMajor, isOn, ruleOn, toFraction, type Priced } from '../../../book-owner/statutes';
import type { Consortium } from './consortium';

/** A rule that statutes must contain before anybody signs them. */
export const requireStatutesRule = (statutes: Statutes, rule: RuleName, subject?: Subject): Rule =>
  orThrow(ruleOn(statutes, rule, subject), 'a required rule of the statutes');

/** The rule's fraction of `whole`. */
function applyFraction(whole: number, rule: Pick<Rule, 'value'>) {
  const [numerator, denominator] = toFraction(rule);
  return numerator.times(whole).div(denominator);
}

export const ruleValue = (rule: Pick<Rule, 'value'>): number => applyFraction(1, rule).toNumber();

/**
 * Compares `part` with the rule's fraction of `whole` exactly: 20 of 30 are two thirds. The result is negative if
 * `part` is smaller.
 */
export function compareWithRule(part: number, whole: number, rule: Pick<Rule, 'value'>): number {
  const [numerator, denominator] = toFraction(rule);
  return denominator.times(part).cmp(numerator.times(whole));
}

/** The smallest number that reaches the rule's fraction of `whole`: two thirds of 30 are 20, and of 31 they are 21. */
export const fewestThatReach = (whole: number, rule: Rule): number => applyFraction(whole, rule).ceil().toNumber();

/** The rule's fraction of an amount, rounded down. */
export const fractionOfAmount = ({ minor, currency }: Money, rule: Pick<Rule, 'value'>): Money =>
  money(applyFraction(minor, rule).floor().toNumber(), currency);

/** `shares` can be a fraction, since a founder's shares count only as far as they are paid. */
export const multiplyMoney = ({ minor, currency }: Money, shares: number): Money =>
  money(Math.round(minor * shares), currency);

export const sharePrice = (consortium: Consortium): Money =>
  calculateRuleAmount(requireStatutesRule(consortium, 'SHARE_PRICE'), consortium);

/**
 * Without these rules no vote could be held, and nobody could join or leave. Such statutes could never be corrected.
 */
const requiredRules: readonly RuleName[] = [
  'FEWEST_MEMBERS',
  'SHARE_PRICE',
  'VOTES_BY_SHARES',
  'NOTICE_DAYS',
  'QUORUM',
  'SECOND_QUORUM',
  'MAJORITY',
  'PROXIES',
  'EXIT_NOTICE_DAYS',
  'EXIT_PAID_DAYS',
];

export function incompleteRefusal(statutes: Statutes): Refusal | undefined {
  const missing = requiredRules.filter((rule) => !ruleOn(statutes, rule));
  return missing.length > 0 ? refusal('STATUTES_INCOMPLETE', { rules: missing.join(', ') }) : undefined;
}

/** The rules for which the law sets a maximum. For all others it sets a minimum. */
const limitedByMaximum: readonly RuleName[] = [
  'MOST_MEMBERS',
  'LARGEST_HOLDING',
  'OUTSIDERS_HOLDING',
  'VOTES_BY_SHARES',
  'PROXIES',
  'OFFICERS_UP_TO',
  'EXIT_NOTICE_DAYS',
  'EXIT_PAID_DAYS',
];

/** The rules whose value is an amount of money. */
const rulesWithAmounts: readonly RuleName[] = ['SHARE_PRICE', 'LEAST_CAPITAL', 'OFFICERS_UP_TO'];

/** The result is negative if the rule's value is below the law's, and positive if it is above. */
function compareWithLaw(rule: Rule, lawRule: Rule, statutes: Priced): number {
  if (rulesWithAmounts.includes(rule.rule)) return inMajor(rule, statutes).cmp(inMajor(lawRule, statutes));
  const [numerator, denominator] = toFraction(rule);
  const [lawNumerator, lawDenominator] = toFraction(lawRule);
  // Two fractions are compared by multiplying each numerator with the other's denominator.
  return numerator.times(lawDenominator).cmp(lawNumerator.times(denominator));
}

function isLooser(rule: Rule, lawRule: Rule, statutes: Priced): boolean {
  const order = compareWithLaw(rule, lawRule, statutes);
  return limitedByMaximum.includes(rule.rule) ? order > 0 : order < 0;
}

/** The refusal if statutes are less strict than the law. */
export function lawRefusal(statutes: Priced): Refusal | undefined {
  const { law, rules } = statutes;
  for (const rule of rules) {
    const bound = ruleOn({ rules: [], law }, rule.rule, rule.subject);
    if (bound && isLooser(rule, bound, statutes)) return refusal('LOOSER_THAN_LAW', { ...bound });
  }
  return undefined;
}

/** The rules for which a smaller value asks less of a founder, and those for which a larger one gives it more. */
const betterIfSmaller: readonly RuleName[] = ['SHARE_PRICE', 'EXIT_NOTICE_DAYS', 'EXIT_PAID_DAYS', 'OFFICERS_UP_TO'];
const betterIfLarger: readonly RuleName[] = ['FEWEST_MEMBERS', 'LEAST_CAPITAL', 'NOTICE_DAYS'];

/** A rule's value as a decimal. An amount of money is in major units of the association's currency. */
const toComparableValue = (statutes: Priced, rule: Rule) =>
  rulesWithAmounts.includes(rule.rule) ? inMajor(rule, statutes) : applyFraction(1, rule);

/** Whether a founder can lose by the new statutes. Any change of a rule such as the majority can be a loss to somebody. */
export const isDisadvantage = (before: Priced, after: Priced): boolean =>
  after.rules.some((rule) => {
    const former = ruleOn(before, rule.rule, rule.subject);
    if (!former) return true;
    const order = toComparableValue(after, rule).cmp(toComparableValue(before, former));
    if (order === 0) return false;
    const harmlessRules = order < 0 ? betterIfSmaller : betterIfLarger;
    return !harmlessRules.includes(rule.rule);
  });

/** The rules with some of them replaced. */
export const amendedRules = (rules: readonly Rule[], changed: readonly Rule[]): Rule[] => [
  ...rules.filter(({ rule, subject }) => !changed.some(isOn(rule, subject))),
  ...changed,
];
