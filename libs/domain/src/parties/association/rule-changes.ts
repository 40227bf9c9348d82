// Changes of an association's rules. Somebody who could loosen a rule alone could act under it and tighten it again, so
// a change needs a second person unless it is stricter or declared harmless here.
import { pick } from 'es-toolkit';
import {
  accept,
  canonicalJson,
  Decimal,
  defineCommand,
  ifSet,
  defineIdKind,
  optional,
  orThrow,
  type Policy,
} from '@jointly/kernel';
import { officerOrDelegateRefusal, roleRefusal, type EnterpriseLookups, memberIdField } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { requireExisting } from '../../framework/existing';
import { noSuch } from '../../framework/refusals';
import { idSchema, type FieldValues } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import { byCoordinator, lookUpMember } from './officers';
import { isInForce, isLimited, type Role } from '../../party-states/association/roles';
import {
  foreignAmount,
  someRulesSchema,
  flattenRuleSettings,
  withRules,
  type SomeRules,
  type StatedRules,
} from '../../party-states/association/rules';
import type { ActiveAssociation, AssociationState } from '../../party-states/association/state';
import type { AssociationEvent } from '../../party-states/association/events';

type RuleName = keyof StatedRules;
type MayChange<Name extends RuleName> = (to: Required<StatedRules>[Name], from: StatedRules[Name]) => boolean;

/** The changes that one coordinator may make alone. A rule that is not listed always needs a second person. */
const mayChangeAlone: { readonly [Name in RuleName]?: MayChange<Name> } = {
  directAwardLimit: (to, from) => to.minor < from.minor,
  awardApprovals: (to, from) => to > from,
  // Without a limit, or with zero, no purchase needs sealed bids.
  sealedBidsAbove: (to, from) => (to.minor || Infinity) <= (from?.minor || Infinity),
  invoiceTolerance: (to, from) => new Decimal(to).lt(from),
  costLimit: (to, from) => to.minor < from.minor,
  smallDifferenceLimit: (to, from) => to.minor <= (from?.minor ?? 0),
  disclosure: (to) => to === 'BANDED',
  networkNames: (to) => to === 'BOOKKEEPERS',
  // This rule is deprecated and has no effect, so any change is harmless.
  paymentReference: () => true,
};

/** Decimals are compared as numbers, so "0.10" equals "0.1". A fee or a tax that is absent is zero. */
function isSameValue(proposed: StatedRules[RuleName] = '0', present: StatedRules[RuleName] = '0'): boolean {
  const isDecimal = typeof proposed === 'string' && /^\d/.test(proposed);
  return isDecimal ? new Decimal(proposed).eq(present as string) : canonicalJson(proposed) === canonicalJson(present);
}

/** What these optional rules mean while they are not set. */
const impliedRules = { financialYearStartMonth: 1, reliabilityMinimumMonths: 1, networkNames: 'BOOKKEEPERS' } as const;

/** The names of the rules that have other values than the present ones. */
export function changedRules(rules: SomeRules, present: StatedRules): RuleName[] {
  const rulesInEffect = { ...impliedRules, ...present };
  return (Object.keys(rules) as RuleName[]).filter((name) => !isSameValue(rules[name], rulesInEffect[name]));
}

const mayBeChangedAlone = <Name extends RuleName>(name: Name, rules: SomeRules, present: StatedRules): boolean =>
  mayChangeAlone[name]?.(rules[name] as Required<StatedRules>[Name], present[name]) ?? false;

function rulesChangedEvent(
  { rules: before }: ActiveAssociation,
  data: SomeRules,
  { confirmed }: { readonly confirmed?: true } = {},
): AssociationEvent {
  const rules = { ...withRules(before, data), version: before.version + 1 };
  return { type: 'RulesChanged', data: { rules, ...ifSet({ confirmed }) } };
}

const inItsCurrency: Policy<SomeRules, AssociationState, unknown> = ({ data }, association) =>
  foreignAmount(data, requireExisting(association).currency);

export const ChangeRules = defineCommand<SomeRules, AssociationState, Record<never, never>, AssociationEvent>({
  type: 'ChangeRules',
  description:
    'A coordinator changes one or more of the association’s rules. Stricter limits apply at once. All other changes wait for another person. Rules that are left out stay as they are, and earlier decisions keep the version that they used. It takes two people unless it only makes limits stricter.',
  stream: ({ association }) => associationStream(association),
  input: someRulesSchema,
  policies: [byCoordinator, inItsCurrency],
  decide: ({ id, data }, state) => {
    const association = requireExisting(state);
    const present = flattenRuleSettings(association.rules);
    const changed = changedRules(data, present);
    const waiting = changed.filter((name) => !mayBeChangedAlone(name, data, present));
    if (waiting.length === 0) return accept(rulesChangedEvent(association, data));
    const atOnce = changed.filter((name) => !waiting.includes(name));
    const immediateChange = atOnce.length > 0 ? [rulesChangedEvent(association, pick(data, atOnce))] : [];
    // The proposal comes last, because RulesChanged ends the one that waits.
    return accept(...immediateChange, {
      type: 'RulesProposed',
      data: { ruleChangeId: defineIdKind('ruleChange')(id), rules: pick(data, waiting) },
    });
  },
});

const thisChangeFields = { ruleChangeId: optional(idSchema, 'The proposed change.'), ...memberIdField };
type Decision = FieldValues<typeof thisChangeFields>;
type DecisionRule = Policy<Decision, AssociationState, EnterpriseLookups>;

const decidingRoles: readonly Role[] = ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'];

/**
 * People with one of the `decidingRoles` decide. If only the proposer has one, any other officer or a delegate of
 * another member does. A second person is needed even then, since a coordinator could end the roles of all others.
 */
const mayDecide: DecisionRule = (command, association, { enterprise }) => {
  const refused = roleRefusal(association, command, decidingRoles);
  if (!refused || association.status === 'ABSENT' || !association.proposedRules) return refused;
  const { by } = association.proposedRules;
  const isProposerOnlyDecider = !association.grants.some(
    (grant) =>
      grant.personId !== by && decidingRoles.includes(grant.role) && isInForce(grant, command.now) && !isLimited(grant),
  );
  return isProposerOnlyDecider && !officerOrDelegateRefusal(association, enterprise.state, command, by)
    ? undefined
    : refused;
};

/** The proposed rules with this id. Old proposals have no id, and are matched by a command without one. */
const waitingChange = (association: AssociationState, { ruleChangeId }: Decision) => {
  const { proposedRules } = requireExisting(association);
  return proposedRules?.ruleChangeId === ruleChangeId ? proposedRules : undefined;
};

const { approval } = commandsIn<AssociationState, AssociationEvent, EnterpriseLookups, Decision>({
  stream: ({ association }) => associationStream(association),
  lookups: lookUpMember,
  allowed: [mayDecide],
});

export const [ConfirmRules, RejectRules] = approval({
  fields: thisChangeFields,
  findProposal: (association, data) => waitingChange(association, data) ?? noSuch('proposal'),
  approve: {
    type: 'ConfirmRules',
    description: 'Another person confirms proposed rules.',
    decide({ data }, association) {
      const { rules } = orThrow(waitingChange(association, data), 'the proposed rules');
      return accept(rulesChangedEvent(requireExisting(association), rules, { confirmed: true }));
    },
  },
  reject: {
    type: 'RejectRules',
    description: 'Another person rejects proposed rules, or their proposer takes them back. All stay as they are.',
    // A rejection records the present rules again, because RulesChanged removes the proposal.
    decide: (_, association) => accept(rulesChangedEvent(requireExisting(association), {})),
  },
});
