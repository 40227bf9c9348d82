// Creates an association, and changes the rules that it sets for itself.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  currencyDigits,
  defineCommand,
  InvalidMoney,
  newIdOf,
  optional,
  platform,
  described,
  type Aggregate,
  type StreamState,
  type Policy,
  type Refusal,
  type StreamId,
} from '@jointly/kernel';
import {
  personIsKnown,
  requiresOperator,
  roleRefusal,
  type PersonLookups,
  type PlatformLookups,
} from '../../authority';
import { requireExisting } from '../../framework/existing';
import { decisionRefusal } from '../../parts/another-person';
import { refusal, noSuch } from '../../framework/refusals';
import { currencySchema, idSchema, nameSchema, personIdSchema, objectSchema } from '../../framework/schemas';
import { associationStream, personStream, platformStream } from '../../framework/streams';
import { timeZoneRefusal } from '../../parts/time-zone';
import type { PersonState } from '../person/state';
import { byCoordinator, ConfirmRole, GrantRole, RevokeRole } from './officers';
import { ConfirmPaymentAccount, ProposePaymentAccount, RejectPaymentAccount } from './payment-account';
import { roleSchema } from './roles';
import { defaultRules, foreignAmount, needsFewerBids, someRulesSchema, withRules, type SomeRules } from './rules';
import { evolveAssociation, noAssociation, type AssociationEvent, type AssociationState } from './state';

const createAssociationInput = objectSchema({
  name: nameSchema,
  currency: described(currencySchema, 'The currency it keeps its books in, ISO 4217: ETB, XOF.'),
  timeZone: described(
    Type.String({ minLength: 1, maxLength: 64 }),
    'Its time zone, as IANA names it: Africa/Addis_Ababa.',
  ),
  locale: optional(Type.String({ minLength: 2, maxLength: 35 }), 'Its language, as a tag of BCP 47: am-ET, fr-SN.'),
  personId: described(personIdSchema, 'Its first coordinator.'),
  officers: described(
    Type.Array(objectSchema({ personId: personIdSchema, role: described(roleSchema, 'The role.') }), {
      minItems: 1,
      maxItems: 20,
    }),
    'The other officers from the first day. At least one is needed, because every later role takes two people.',
  ),
  rules: optional(someRulesSchema, 'Its rules. Rules that are left out get their default values.'),
});
type CreateAssociationInput = Static<typeof createAssociationInput>;
type Lookups = PlatformLookups & PersonLookups & Readonly<Record<`officer:${string}`, StreamState<PersonState>>>;
type CreateAssociationRule = Policy<CreateAssociationInput, AssociationState, Lookups>;

const idIsFree: CreateAssociationRule = ({ association }, { status }) =>
  status === 'ACTIVE' || association === platform ? refusal('ASSOCIATION_EXISTS') : undefined;

/** The refusal if the currency, time zone or language does not exist, or if a rule is in another currency. */
const profileRefusal = ({
  currency,
  timeZone,
  locale = 'en',
  rules,
}: Omit<CreateAssociationInput, 'personId' | 'officers'>): Refusal | undefined =>
  (succeeds(() => currencyDigits(currency), InvalidMoney) ? undefined : refusal('UNKNOWN_CURRENCY')) ??
  timeZoneRefusal(timeZone) ??
  (succeeds(() => Intl.getCanonicalLocales(locale), RangeError) ? undefined : refusal('UNKNOWN_LOCALE')) ??
  (rules && foreignAmount(rules, currency, 'rules.'));

function succeeds(attempt: () => unknown, expected: new (message: string) => Error): boolean {
  try {
    attempt();
    return true;
  } catch (error) {
    if (error instanceof expected) return false;
    throw error;
  }
}

const officersAreKnown: CreateAssociationRule = ({ data }, _state, known) => {
  const unknownIndex = data.officers.findIndex(
    ({ personId }) => known[`officer:${personId}`]!.state.status !== 'REGISTERED',
  );
  return unknownIndex < 0 ? undefined : noSuch('person', `officers.${unknownIndex}`);
};

/**
 * Two different people are needed, since one person could not control themselves. An auditor's role must have an end,
 * which can't be given here.
 */
const officersCheck: CreateAssociationRule = ({ data: { personId, officers } }) => {
  if (officers.some(({ role }) => role === 'AUDITOR')) return refusal('AUDIT_NOT_BOUNDED', { field: 'officers' });
  return officers.some((officer) => officer.personId === personId)
    ? refusal('SAME_PERSON', { field: 'officers' })
    : undefined;
};

/** The operator who founds the association has no rights in it afterwards. */
export const CreateAssociation = defineCommand<CreateAssociationInput, AssociationState, Lookups, AssociationEvent>({
  type: 'CreateAssociation',
  description: 'An operator creates an association and names its first coordinator.',
  stream: ({ association }) => associationStream(association),
  lookups: ({ association, data }): { readonly [Name in keyof Lookups]: StreamId } => ({
    platform: platformStream(),
    person: personStream(association, data.personId),
    ...Object.fromEntries(data.officers.map(({ personId: id }) => [`officer:${id}`, personStream(association, id)])),
  }),
  input: createAssociationInput,
  policies: [
    requiresOperator,
    idIsFree,
    ({ data }) => profileRefusal(data),
    personIsKnown,
    officersAreKnown,
    officersCheck,
  ],
  decide: ({ data: { personId, officers, rules, ...profile } }) =>
    accept<AssociationEvent>(
      {
        type: 'AssociationFounded',
        data: {
          ...profile,
          currencyDigits: currencyDigits(profile.currency),
          rules: { ...withRules(defaultRules(profile.currency), rules ?? {}), version: 1 },
        },
      },
      { type: 'RoleGranted', data: { personId, role: 'COORDINATOR' } },
      ...officers.map((data) => ({ type: 'RoleGranted' as const, data })),
    ),
});

const inItsCurrency: Policy<SomeRules, AssociationState, Record<never, never>> = ({ data }, association) =>
  foreignAmount(data, requireExisting(association).currency);

export const ChangeRules = defineCommand<SomeRules, AssociationState, Record<never, never>, AssociationEvent>({
  type: 'ChangeRules',
  description:
    'A coordinator changes one or more of the association’s rules. Rules that are left out stay as they are, and earlier decisions keep the version that they used.',
  stream: ({ association }) => associationStream(association),
  input: someRulesSchema,
  policies: [byCoordinator, inItsCurrency],
  decide: ({ id, data }, association) => {
    const removesControl = 'sealedBidsAbove' in data && needsFewerBids(requireExisting(association).rules, data);
    return removesControl
      ? accept({ type: 'RulesProposed', data: { ruleChangeId: newIdOf('ruleChange')(id), rules: data } })
      : accept(rulesChangedEvent(association, data));
  },
});

function rulesChangedEvent(association: AssociationState, data: SomeRules, confirmed?: true) {
  const { rules: before } = requireExisting(association);
  const rules = { ...withRules(before, data), version: before.version + 1 };
  return { type: 'RulesChanged' as const, data: { rules, ...(confirmed && { confirmed }) } };
}

const thisChange = objectSchema({ ruleChangeId: optional(idSchema, 'The proposed change.') });
type Decision = Static<typeof thisChange>;

const deciderIsNotProposer: Policy<Decision, AssociationState, unknown> = (command, association) => {
  const refusal = roleRefusal(association, command, ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE']);
  if (refusal) return refusal;
  const { proposedRules } = requireExisting(association);
  // Neither has an id if the rules were proposed in an earlier version of Jointly.
  const isThisOne = proposedRules?.ruleChangeId === command.data.ruleChangeId;
  return decisionRefusal(command.actor, isThisOne ? proposedRules : undefined, noSuch('proposal'));
};

/** Defines the command that confirms proposed rules or, without `confirmed`, rejects them. */
const onProposedRules = (type: string, description: string, confirmed?: true) =>
  defineCommand<Decision, AssociationState, Record<never, never>, AssociationEvent>({
    type,
    description,
    stream: ({ association }) => associationStream(association),
    input: thisChange,
    policies: [deciderIsNotProposer],
    decide: (_, association) => {
      // A rejection records the present rules again, because RulesChanged removes the proposal.
      const newRules = confirmed ? requireExisting(association).proposedRules!.rules : {};
      return accept(rulesChangedEvent(association, newRules, confirmed));
    },
  });

export const ConfirmRules = onProposedRules(
  'ConfirmRules',
  'Another person confirms rules that remove a control.',
  true,
);
export const RejectRules = onProposedRules(
  'RejectRules',
  'Another person rejects proposed rules. All stay as they are.',
);

export const association: Aggregate<AssociationState, AssociationEvent> = {
  category: 'association',
  initial: noAssociation,
  evolve: evolveAssociation,
  commands: [
    ...[CreateAssociation, ChangeRules, GrantRole, ConfirmRole, RevokeRole],
    ...[ProposePaymentAccount, ConfirmPaymentAccount, RejectPaymentAccount, ConfirmRules, RejectRules],
  ],
};
