// The events of an association: its rules, its officers and its account for payments.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, described, type EventOf } from '@jointly/kernel';
import {
  currencySchema,
  idSchema,
  instantSchema,
  integerBetween,
  nameSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
  type FieldValues,
} from '../../framework/schemas';
import type { TitleEvent } from '../entry/events';
import type { LeavingEvent } from './leaving';
import { grantedScopeSchema, limitFields, roleSchema } from './roles';
import { rulesSchema, someRulesSchema } from './rules';

export const localeSchema = Type.String({ minLength: 2, maxLength: 35 });

export const AssociationFounded = defineEvent(
  'AssociationFounded',
  'An operator created an association with its currency, time zone and first rules.',
  {
    name: nameSchema,
    currency: currencySchema,
    /** The number of decimals of the currency, so that readers of the log need no list of currencies. */
    currencyDigits: integerBetween(0, 4),
    timeZone: Type.String({ minLength: 1, maxLength: 64 }),
    locale: optional(localeSchema),
    rules: rulesSchema,
  },
);

export const LanguageChanged = defineEvent('LanguageChanged', 'A coordinator changed the association’s language.', {
  locale: localeSchema,
});

export const RulesChanged = defineEvent('RulesChanged', 'A coordinator changed the association’s rules.', {
  rules: rulesSchema,
  confirmed: optionalFlag('Set if another person confirmed the change.'),
});

export const RulesProposed = defineEvent(
  'RulesProposed',
  'A coordinator proposed other rules. They take effect once another person has confirmed them.',
  { ruleChangeId: optional(idSchema, 'Absent in events of earlier versions.'), rules: someRulesSchema },
);

export const RoleGranted = defineEvent(
  'RoleGranted',
  'A person was given a role in the association; an auditor with a scope and an end date. After the founding, each role takes a second person.',
  {
    personId: personIdSchema,
    role: roleSchema,
    scope: optional(grantedScopeSchema),
    end: optional(instantSchema),
    ...limitFields,
    predecessorId: optional(personIdSchema, 'Whose same role ends when this one takes effect.'),
    /** Set if another person has to confirm the role before it takes effect. */
    awaitsConfirmation: optionalFlag(),
  },
);

export const RoleConfirmed = defineEvent(
  'RoleConfirmed',
  'Another person confirmed a role. It takes effect and replaces the same role given earlier.',
  { personId: personIdSchema, role: roleSchema },
);

export const onlyProposed = optionalFlag(
  'An unconfirmed role was rejected. A role that was confirmed before stays as it was.',
);

export const RoleRevoked = defineEvent('RoleRevoked', 'A person lost a role in the association.', {
  personId: personIdSchema,
  role: roleSchema,
  onlyProposed,
  reason: optional(personal(reasonSchema, 'personId')),
});

/** The account belongs to the association and to no person, so it is not encrypted. Members are shown it. */
export const paymentAccountFields = {
  provider: described(nameSchema, 'The bank or the mobile money service.'),
  number: described(nameSchema, 'The number of the account, or the telephone number.'),
  holder: described(nameSchema, 'In whose name it is.'),
};

export type AccountDetails = FieldValues<typeof paymentAccountFields>;

export const PaymentAccountProposed = defineEvent(
  'PaymentAccountProposed',
  'A coordinator or treasurer proposed the account to which members pay. Another person has to confirm it.',
  { paymentAccountId: idSchema, ...paymentAccountFields },
);

export const PaymentAccountConfirmed = defineEvent(
  'PaymentAccountConfirmed',
  'Another person confirmed the account to which members pay. It replaces the previous one.',
  { paymentAccountId: idSchema },
);

export const PaymentAccountRejected = defineEvent(
  'PaymentAccountRejected',
  'Another person rejected a proposed account for members’ payments.',
  { paymentAccountId: idSchema },
);

export type AssociationEvent = EventOf<typeof import('./events')> | TitleEvent | LeavingEvent;
