// Creates an association.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  currencyDigits,
  InvalidMoney,
  optional,
  platform,
  described,
  type Aggregate,
  type StreamState,
  type Policy,
  type Refusal,
  type StreamId,
} from '@jointly/kernel';
import { personIsKnown, requiresOperator, type PersonLookups, type PlatformLookups } from '../../authority';
import { refusal, noSuch } from '../../framework/refusals';
import { currencySchema, nameSchema, personIdSchema, objectSchema } from '../../framework/schemas';
import { personStream, platformStream } from '../../framework/streams';
import { timeZoneRefusal } from '../../parts/time-zone';
import type { PersonState } from '../person/state';
import { ChangeLanguage, localeRefusal } from './language';
import { ConfirmRole, GrantRole, RevokeRole } from './officers';
import { ConfirmPaymentAccount, ProposePaymentAccount, RejectPaymentAccount } from './payment-account';
import { roleField } from './roles';
import { ChangeRules, ConfirmRules, RejectRules } from './rule-changes';
import { foundingRules, foreignAmount, someRulesSchema } from './rules';
import { evolveAssociation, noAssociation, type AssociationState } from './state';
import type { AssociationEvent } from './events';
import { associationCommand } from './define';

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
    Type.Array(objectSchema({ personId: personIdSchema, role: roleField }), { minItems: 1, maxItems: 20 }),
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
  currencyRefusal(currency) ??
  timeZoneRefusal(timeZone) ??
  localeRefusal(locale) ??
  (rules && foreignAmount(rules, currency, 'rules.'));

function currencyRefusal(currency: string): Refusal | undefined {
  try {
    currencyDigits(currency);
    return undefined;
  } catch (error) {
    if (error instanceof InvalidMoney) return refusal('UNKNOWN_CURRENCY');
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
 * The first coordinator can't be one of the other officers, since nobody can check their own work. None of them can be
 * an auditor: that role must have an end, which can't be given here.
 */
const officersAreSeparatePeople: CreateAssociationRule = ({ data: { personId, officers } }) => {
  if (officers.some(({ role }) => role === 'AUDITOR')) return refusal('AUDIT_NOT_BOUNDED', { field: 'officers' });
  return officers.some((officer) => officer.personId === personId)
    ? refusal('SAME_PERSON', { field: 'officers' })
    : undefined;
};

/** The operator who founds the association has no rights in it afterwards. */
export const CreateAssociation = associationCommand({
  type: 'CreateAssociation',
  description:
    'An operator creates an association and names its first coordinator. One person is enough: operators have no rights in an association.',
  lookups: ({ association, data }): { readonly [Name in keyof Lookups]: StreamId } => ({
    platform: platformStream(),
    person: personStream(association, data.personId),
    ...Object.fromEntries(data.officers.map(({ personId: id }) => [`officer:${id}`, personStream(association, id)])),
  }),
  fields: createAssociationInput.properties,
  rules: [
    requiresOperator,
    idIsFree,
    ({ data }) => profileRefusal(data),
    personIsKnown,
    officersAreKnown,
    officersAreSeparatePeople,
  ],
  decide: ({ data: { personId, officers, rules, ...profile } }) =>
    accept<AssociationEvent>(
      {
        type: 'AssociationFounded',
        data: {
          ...profile,
          currencyDigits: currencyDigits(profile.currency),
          rules: { ...foundingRules(profile.currency, rules), version: 1 },
        },
      },
      { type: 'RoleGranted', data: { personId, role: 'COORDINATOR' } },
      ...officers.map((data) => ({ type: 'RoleGranted' as const, data })),
    ),
});

export const association: Aggregate<AssociationState, AssociationEvent> = {
  category: 'association',
  initial: noAssociation,
  evolve: evolveAssociation,
  commands: [
    CreateAssociation,
    ChangeRules,
    ChangeLanguage,
    GrantRole,
    ConfirmRole,
    RevokeRole,
    ProposePaymentAccount,
    ConfirmPaymentAccount,
    RejectPaymentAccount,
    ConfirmRules,
    RejectRules,
  ],
};
