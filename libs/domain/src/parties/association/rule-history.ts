// Finds which rules an event changed, for histories. The event itself has only the new rules.
import { pick } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { changedRules } from './rule-changes';
import { flattenRuleSettings, type AssociationRules } from '../../party-states/association/rules';
import type { ActiveAssociation } from '../../party-states/association/state';

/** The rules that differ from those of the version before, with their former values. */
export function compareWithFormerRules(rules: AssociationRules, { formerRules }: ActiveAssociation) {
  const earlier = formerRules.find((formerRule) => formerRule.rules.version === rules.version - 1);
  const former = flattenRuleSettings(orThrow(earlier, 'the previous version of the rules').rules);
  const changed = flattenRuleSettings(rules);
  return { rules: pick(changed, changedRules(changed, former)), former };
}
