// Finds a rule in a consortium's statutes, and reads its value. A rule has a name, such as QUORUM. It can be limited
// to a "subject", which is a kind of decision, such as ELECT.
import { Decimal, orThrow, roundMoney, type Money } from '@jointly/kernel';
import { toBookCurrency } from '../parts/exchange';
import type { Rule, RuleName, Subject } from './schemas';
import type { BookOwner, Statutes } from './state';

/** Makes a test for the rule with this name and subject. Without a subject, that is the rule for all subjects. */
export function isOn(name: RuleName, subject?: Subject): (candidate: Rule) => boolean {
  return (candidate) => candidate.rule === name && candidate.subject === subject;
}

/**
 * Finds the rule that applies to a subject. The statutes come before the law. In each of them, a rule for this subject
 * comes before a rule for all subjects.
 */
export function ruleOn({ rules, law }: Statutes, name: RuleName, subject?: Subject): Rule | undefined {
  const findRule = (source: readonly Rule[]) => source.find(isOn(name, subject)) ?? source.find(isOn(name));
  return findRule(rules) ?? findRule(law);
}

/** Parses the value of a rule, which is a number or a fraction: "20000" gives [20000, 1], and "2/3" gives [2, 3]. */
export const toFraction = ({ value }: Pick<Rule, 'value'>): readonly [numerator: Decimal, denominator: Decimal] => {
  const [numerator, denominator = '1'] = value.split('/');
  return [new Decimal(orThrow(numerator, 'the numerator of a rule’s value')), new Decimal(denominator)];
};

/** Amounts in rules are capped at this many major units, so that calculations with them stay exact. */
const largestAmount = 1e12;

/** Statutes, and what is needed to convert the amounts in them. */
export type Priced = Statutes & Pick<BookOwner, 'currency'> & { readonly exchange?: BookOwner['exchange'] | undefined };

/** The amount in a rule, in major units of the books' currency. Amounts in the law are in that currency already. */
export const inMajor = (rule: Rule, { law, currency, exchange }: Priced): Decimal => {
  const isInBookCurrency = law.includes(rule) || exchange?.currency === currency;
  const [numerator, denominator] = toFraction(rule);
  return toBookCurrency(numerator.div(denominator), isInBookCurrency ? undefined : exchange);
};

/** The amount in a rule, in the books' currency. */
export const calculateRuleAmount = (rule: Rule, statutes: Priced): Money =>
  roundMoney(Decimal.min(inMajor(rule, statutes), largestAmount), statutes.currency);
