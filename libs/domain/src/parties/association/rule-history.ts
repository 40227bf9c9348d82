// Finds which rules an event changed, for histories. The event itself has only the new rules.
import { pick } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { changedRules } from './rule-changes';
import { flattenRuleSettings, type AssociationRules } from '../../party-states/association/rules';
import type { ActiveAssociation } from '../../party-states/association/state';

/**
 * Compares a version of the rules with the version before it. It returns the rules that changed, with their new values,
 * and in `former` all values of the version before.
 */
export function compareWithFormerRules(rules: AssociationRules, { formerRules }: ActiveAssociation) {
  const previousVersion = formerRules.find((formerRule) => formerRule.rules.version === rules.version - 1);
  const former = flattenRuleSettings(orThrow(previousVersion, 'the previous version of the rules').rules);
  const newValues = flattenRuleSettings(rules);
  return { rules: pick(newValues, changedRules(newValues, former)), former };
}
