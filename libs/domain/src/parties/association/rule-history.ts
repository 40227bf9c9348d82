// Says which rules an event changed, for histories. The event itself has only the new rules.
import { formatFigure, type DomainEvent } from '@jointly/kernel';
import { changedRules } from './rule-changes';
import { statedRulesOf, type AssociationRules, type SomeRules } from './rules';
import type { ActiveAssociation } from './state';

const inWords = (value: SomeRules[keyof SomeRules]): string => (value === undefined ? 'none' : formatFigure(value));

export const isAboutRules = ({ type }: DomainEvent): boolean => type === 'RulesChanged' || type === 'RulesProposed';

/** For an event about rules: "Changed: costLimit from 1000.00 ETB to 5000.00 ETB." */
export function describeRules({ type, data }: DomainEvent, { formerRules }: ActiveAssociation): string {
  if (type === 'RulesProposed') {
    const proposed = Object.entries(data['rules'] as SomeRules).map(([name, value]) => `${name} ${inWords(value)}`);
    return `Proposed: ${proposed.join(', ')}.`;
  }
  const rules = data['rules'] as AssociationRules;
  const former = formerRules.find((one) => one.rules.version === rules.version - 1)!.rules;
  // The version is no rule, so it is not listed as changed.
  const latter: AssociationRules = { ...rules, version: former.version };
  const [before, after] = [statedRulesOf(former), statedRulesOf(latter)];
  const changes = changedRules(after, before).map(
    (name) => `${name} from ${inWords(before[name])} to ${inWords(after[name])}`,
  );
  return changes.length > 0 ? `Changed: ${changes.join(', ')}.` : 'All rules stayed as they were.';
}
