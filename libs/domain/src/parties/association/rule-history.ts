// Finds which rules an event changed, for histories. The event itself has only the new rules.
import { pick } from 'es-toolkit';
import { changedRules } from './rule-changes';
import { statedRulesOf, type AssociationRules } from '../../party-states/association/rules';
import type { ActiveAssociation } from '../../party-states/association/state';

/** The rules that differ from those of the version before, with their former values. */
export function compareWithFormerRules(rules: AssociationRules, { formerRules }: ActiveAssociation) {
  const earlier = formerRules.find((formerRule) => formerRule.rules.version === rules.version - 1)!.rules;
  const former = statedRulesOf(earlier);
  const latter = statedRulesOf(rules);
  return { rules: pick(latter, changedRules(latter, former)), former };
}
