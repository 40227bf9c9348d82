// The command that creates an association, and the association's aggregate with the list of all its commands.
import { Type } from '@sinclair/typebox';
import {
  accept,
  currencyDigits,
  described,
  isCurrency,
  optional,
  orThrow,
  platform,
  type Aggregate,
  type Policy,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import { personIsKnown, requiresOperator, type PersonLookups, type PlatformLookups } from '../../authority';
import { collectCommands } from '../../framework/collect';
import { refusal, noSuch } from '../../framework/refusals';
import {
  currencySchema,
  nameSchema,
  nonEmptyListSchema,
  personIdSchema,
  objectSchema,
  type FieldValues,
} from '../../framework/schemas';
import { personStream, platformStream } from '../../framework/streams';
import { timeZoneRefusal } from '../../parts/time-zone';
import type { PersonState } from '../../party-states/person/state';
import { ChangeLanguage, localeRefusal } from './language';
import * as leaving from './leaving';
import { ConfirmRole, GrantRole, RevokeRole } from './officers';
import { ConfirmPaymentAccount, ProposePaymentAccount, RejectPaymentAccount } from './payment-account';
import { roleField } from '../../party-states/association/roles';
import { ChangeRules, ConfirmRules, RejectRules } from './rule-changes';
import { foundingRules, foreignCurrencyInRulesRefusal, someRulesSchema } from '../../party-states/association/rules';
import { evolveAssociation, type AssociationState } from '../../party-states/association/state';
import { localeSchema, type AssociationEvent } from '../../party-states/association/events';
import { associationCommand } from './define';

const createAssociationFields = {
  name: nameSchema,
  currency: described(currencySchema, 'The currency it keeps its books in, ISO 4217: ETB, XOF.'),
  timeZone: described(
    Type.String({ minLength: 1, maxLength: 64 }),
    'Its time zone, as IANA names it: Africa/Addis_Ababa.',
  ),
  locale: optional(localeSchema, 'Its language, as a tag of BCP 47: am-ET, fr-SN.'),
  personId: described(personIdSchema, 'Its first coordinator.'),
  officers: described(
    nonEmptyListSchema(objectSchema({ personId: personIdSchema, role: roleField }), 20),
    'The other officers from the first day. At least one is needed, because every later role takes two people.',
  ),
  rules: optional(someRulesSchema, 'Its rules. Rules that are left out get their default values.'),
};
type Lookups = PlatformLookups & PersonLookups & Readonly<Record<`officer:${string}`, StreamState<PersonState>>>;
type CreateAssociationRule = Policy<FieldValues<typeof createAssociationFields>, AssociationState, Lookups>;

/** No association may have this id yet. The id `platform` is reserved. */
const idIsFree: CreateAssociationRule = ({ association }, { status }) =>
  status === 'ACTIVE' || association === platform ? refusal('ASSOCIATION_EXISTS') : undefined;

/** The currency, time zone and language must exist, and no rule may be in another currency. */
const profileIsValid: CreateAssociationRule = ({ data: { currency, timeZone, locale = 'en', rules } }) => {
  if (!isCurrency(currency)) return refusal('UNKNOWN_CURRENCY');
  const settingRefusal = timeZoneRefusal(timeZone) ?? localeRefusal(locale);
  if (settingRefusal) return settingRefusal;
  return rules && foreignCurrencyInRulesRefusal(rules, currency, 'rules.');
};

const officersAreKnown: CreateAssociationRule = ({ data }, _state, known) => {
  const unknownIndex = data.officers.findIndex(({ personId }) => {
    const officer = orThrow(known[`officer:${personId}`], 'the lookup of an officer');
    return officer.state.status !== 'REGISTERED';
  });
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
  fields: createAssociationFields,
  rules: [requiresOperator, idIsFree, profileIsValid, personIsKnown, officersAreKnown, officersAreSeparatePeople],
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
  initial: { status: 'ABSENT' },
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
    ...collectCommands(leaving),
  ],
};
