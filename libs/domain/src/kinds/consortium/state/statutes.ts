// Applies the rules of statutes, and compares them with the law. A rule has a name, such as QUORUM, and a value that is
// a number or a fraction, such as "15" or "2/3". It can be limited to one `subject`, which is a kind of motion.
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

/** Multiplies an amount by a number of shares, and rounds. A founder's partly paid shares count as a fraction. */
export const multiplyMoney = ({ minor, currency }: Money, shares: number): Money =>
  money(Math.round(minor * shares), currency);

export const sharePrice = (consortium: Consortium): Money =>
  calculateRuleAmount(requireStatutesRule(consortium, 'SHARE_PRICE'), consortium);

/**
 * The rules that all statutes must have. Without them no vote could be held, and nobody could join or leave. Such
 * statutes could never be corrected.
 */
export const requiredRules: readonly RuleName[] = [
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
  const missingRules = requiredRules.filter((rule) => !ruleOn(statutes, rule));
  return missingRules.length > 0 ? refusal('STATUTES_INCOMPLETE', { rules: missingRules.join(', ') }) : undefined;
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
  const comparison = compareWithLaw(rule, lawRule, statutes);
  return limitedByMaximum.includes(rule.rule) ? comparison > 0 : comparison < 0;
}

/** The refusal if statutes are less strict than the law. */
export function lawRefusal(statutes: Priced): Refusal | undefined {
  const { law, rules } = statutes;
  for (const rule of rules) {
    const lawRule = ruleOn({ rules: [], law }, rule.rule, rule.subject);
    if (lawRule && isLooser(rule, lawRule, statutes)) return refusal('LOOSER_THAN_LAW', { ...lawRule });
  }
  return undefined;
}

/** A founder loses nothing if a rule of the first list falls, or if a rule of the second list rises. */
const betterIfSmaller: readonly RuleName[] = ['SHARE_PRICE', 'EXIT_NOTICE_DAYS', 'EXIT_PAID_DAYS', 'OFFICERS_UP_TO'];
const betterIfLarger: readonly RuleName[] = ['FEWEST_MEMBERS', 'LEAST_CAPITAL', 'NOTICE_DAYS'];

/** A rule's value as a decimal. An amount of money is in major units of the association's currency. */
const toComparableValue = (statutes: Priced, rule: Rule) =>
  rulesWithAmounts.includes(rule.rule) ? inMajor(rule, statutes) : applyFraction(1, rule);

/** Whether a founder can lose by the new statutes. Every change counts as a loss, except those in the lists above. */
export const isDisadvantage = (before: Priced, after: Priced): boolean =>
  after.rules.some((rule) => {
    const formerRule = ruleOn(before, rule.rule, rule.subject);
    if (!formerRule) return true;
    const comparison = toComparableValue(after, rule).cmp(toComparableValue(before, formerRule));
    if (comparison === 0) return false;
    const harmlessRules = comparison < 0 ? betterIfSmaller : betterIfLarger;
    return !harmlessRules.includes(rule.rule);
  });

/** The rules with some of them replaced. */
export const amendedRules = (rules: readonly Rule[], changedRules: readonly Rule[]): Rule[] => [
  ...rules.filter(({ rule, subject }) => !changedRules.some(isOn(rule, subject))),
  ...changedRules,
];
