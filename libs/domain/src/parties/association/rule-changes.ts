// Changes of an association's rules. Somebody who could loosen a rule alone could act under it and tighten it again, so
// a change needs a second person unless it is stricter or declared harmless here.
import { omit, pick } from 'es-toolkit';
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
  foreignCurrencyInRulesRefusal,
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

/** Returns the amount above which a purchase needs sealed bids. Without a limit, or with zero, none needs them. */
function sealedBidsThreshold(limit: StatedRules['sealedBidsAbove']): number {
  const hasLimit = limit !== undefined && limit.minor !== 0;
  return hasLimit ? limit.minor : Infinity;
}

/** The changes that one coordinator may make alone. A rule that is not listed always needs a second person. */
const changesAllowedAlone: { readonly [Name in RuleName]?: MayChange<Name> } = {
  directAwardLimit: (to, from) => to.minor < from.minor,
  awardApprovals: (to, from) => to > from,
  sealedBidsAbove: (to, from) => sealedBidsThreshold(to) <= sealedBidsThreshold(from),
  invoiceTolerance: (to, from) => new Decimal(to).lt(from),
  costLimit: (to, from) => to.minor < from.minor,
  smallDifferenceLimit: (to, from) => to.minor <= (from?.minor ?? 0),
  disclosure: (to) => to === 'BANDED',
  networkNames: (to) => to === 'BOOKKEEPERS',
  membersMayStart: (to) => !to,
  splitsAtOnce: (to) => !to,
  // This rule is deprecated and has no effect, so any change is harmless.
  paymentReference: () => true,
};

/** Decimals are compared as numbers, so "0.10" equals "0.1". A fee or a tax that is absent is zero. */
function isSameValue(proposedValue: StatedRules[RuleName] = '0', presentValue: StatedRules[RuleName] = '0'): boolean {
  const isDecimal = typeof proposedValue === 'string' && /^\d/.test(proposedValue);
  return isDecimal
    ? new Decimal(proposedValue).eq(presentValue as string)
    : canonicalJson(proposedValue) === canonicalJson(presentValue);
}

/** What these optional rules mean while they are not set. */
const impliedRules = {
  financialYearStartMonth: 1,
  reliabilityMinimumMonths: 1,
  networkNames: 'BOOKKEEPERS',
  membersMayStart: false,
  splitsAtOnce: false,
} as const;

/** Returns the names of the rules whose values in `rules` differ from the present values. */
export function changedRules(rules: SomeRules, presentRules: StatedRules): RuleName[] {
  const rulesInEffect = { ...impliedRules, ...presentRules };
  return (Object.keys(rules) as RuleName[]).filter((name) => !isSameValue(rules[name], rulesInEffect[name]));
}

function mayBeChangedAlone<Name extends RuleName>(name: Name, rules: SomeRules, presentRules: StatedRules): boolean {
  const isAllowedChange = changesAllowedAlone[name];
  if (!isAllowedChange) return false;
  const proposedValue = rules[name] as Required<StatedRules>[Name];
  return isAllowedChange(proposedValue, presentRules[name]);
}

function rulesChangedEvent(
  { rules: formerRules }: ActiveAssociation,
  data: SomeRules,
  { confirmed }: { readonly confirmed?: true } = {},
): AssociationEvent {
  // The form sends every rule. These stay absent until they are turned on, since older servers would fail on them.
  const stayOff = (['membersMayStart', 'splitsAtOnce'] as const).filter((name) => !formerRules[name] && !data[name]);
  const changes = omit(data, stayOff);
  const rules = { ...withRules(formerRules, changes), version: formerRules.version + 1 };
  return { type: 'RulesChanged', data: { rules, ...ifSet({ confirmed }) } };
}

const amountsAreInOwnCurrency: Policy<SomeRules, AssociationState, unknown> = ({ data }, association) =>
  foreignCurrencyInRulesRefusal(data, requireExisting(association).currency);

export const ChangeRules = defineCommand<SomeRules, AssociationState, Record<never, never>, AssociationEvent>({
  type: 'ChangeRules',
  description:
    'A coordinator changes one or more of the association’s rules. Stricter limits apply at once. All other changes wait for another person. Rules that are left out stay as they are, and earlier decisions keep the version that they used. It takes two people unless it only makes limits stricter.',
  stream: ({ association }) => associationStream(association),
  input: someRulesSchema,
  policies: [byCoordinator, amountsAreInOwnCurrency],
  decide: ({ id, data }, state) => {
    const association = requireExisting(state);
    const presentRules = flattenRuleSettings(association.rules);
    const changedNames = changedRules(data, presentRules);
    const namesToConfirm = changedNames.filter((name) => !mayBeChangedAlone(name, data, presentRules));
    if (namesToConfirm.length === 0) return accept(rulesChangedEvent(association, data));
    const namesChangedAtOnce = changedNames.filter((name) => !namesToConfirm.includes(name));
    const immediateChange =
      namesChangedAtOnce.length > 0 ? [rulesChangedEvent(association, pick(data, namesChangedAtOnce))] : [];
    // The proposal comes last, because a RulesChanged event ends any proposal that waits.
    return accept(...immediateChange, {
      type: 'RulesProposed',
      data: { ruleChangeId: defineIdKind('ruleChange')(id), rules: pick(data, namesToConfirm) },
    });
  },
});

const thisChangeFields = { ruleChangeId: optional(idSchema, 'The proposed change.'), ...memberIdField };
type Decision = FieldValues<typeof thisChangeFields>;
type DecisionRule = Policy<Decision, AssociationState, EnterpriseLookups>;

const decidingRoles: readonly Role[] = ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'];

/**
 * A person with one of the `decidingRoles` may decide on proposed rules. If only the proposer has such a role, any
 * other officer or a delegate of another member may decide. A second person is needed even then, since a coordinator
 * could otherwise end the roles of all others and decide alone.
 */
const mayDecide: DecisionRule = (command, association, { enterprise }) => {
  const missingRoleRefusal = roleRefusal(association, command, decidingRoles);
  if (!missingRoleRefusal) return undefined;
  if (association.status === 'ABSENT' || !association.proposedRules) return missingRoleRefusal;

  const { by: proposer } = association.proposedRules;
  const hasOtherDecider = association.grants.some((grant) => {
    const isDecidingRoleOfAnother = grant.personId !== proposer && decidingRoles.includes(grant.role);
    return isDecidingRoleOfAnother && isInForce(grant, command.now) && !isLimited(grant);
  });
  if (hasOtherDecider) return missingRoleRefusal;

  const isOfficerOrDelegate = officerOrDelegateRefusal(association, enterprise.state, command, proposer) === undefined;
  return isOfficerOrDelegate ? undefined : missingRoleRefusal;
};

/** Returns the proposed rules if they have this id. Old proposals have no id, and match a command without one. */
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
