// What the directory stores and the API shows: associations, enterprises, mandates, suppliers and people.
import { Type, type Static, type TObject } from '@sinclair/typebox';
import {
  contactSchema,
  enterpriseIdSchema,
  enterpriseKindSchema,
  enterpriseSizeSchema,
  idSchema,
  instantSchema,
  mandateScopeSchema,
  nameSchema,
  paymentAccountFields,
  personIdSchema,
  roleSchema,
  stakeholderSchema,
  statedRulesSchema,
  type RoleGrant,
} from '@jointly/domain';
import {
  nullable,
  optional,
  described,
  enumSchema,
  type AssociationId,
  type Instant,
  type PersonId,
  type SealedAt,
} from '@jointly/kernel';
import { sealedText, defineDocument, type DocumentOf, id, type ListedDocumentOf } from '../document';
import type { WithCorrections } from './corrections';
import { consentFields } from '../consent';

const itsName = nullable(sealedText, 'Its name. Null if it was erased.');
const end = nullable(instantSchema, 'Its end, exclusive. Null for none.');

const rulesShape = defineDocument('AssociationRules', 'An association’s rules in one version.', {
  version: described(
    Type.Integer(),
    'The version, which rises with every change. Earlier decisions keep the version that they used.',
  ),
  ...statedRulesSchema.properties,
});

const paymentAccountShape = defineDocument(
  'PaymentAccount',
  'The account that members pay to, as two people confirmed it.',
  {
    ...paymentAccountFields,
    confirmedAt: described(instantSchema, 'When the second person confirmed it.'),
    before: nullable(nameSchema, 'The number of the previous account. Null for the first one.'),
  },
);

export const associationShape = defineDocument('Association', 'An association. Every record belongs to exactly one.', {
  id: described(Type.Unsafe<AssociationId>(idSchema), 'An opaque id that never changes.'),
  name: nameSchema,
  currency: described(nameSchema, 'The currency it keeps its books in, ISO 4217.'),
  timeZone: described(nameSchema, 'Its IANA time zone, in which its days are counted.'),
  locale: nullable(nameSchema, 'Its language, as a tag of BCP 47.'),
  foundedAt: described(instantSchema, 'When the association was created on this server.'),
  rules: described(rulesShape, 'Its rules now.'),
  paymentAccount: nullable(paymentAccountShape, 'The account that members pay to. Null until one is confirmed.'),
});

/**
 * A person's term of office as a development agent. The grant's `end` is exclusive. `endedAt` is when the grant was
 * removed or replaced.
 */
export type AgentTerm = RoleGrant & { readonly start: Instant; readonly endedAt?: Instant };

export interface AssociationDocument extends DocumentOf<typeof associationShape> {
  readonly association: AssociationId;
  /** Includes roles that have ended, but not those that were revoked. */
  readonly grants: readonly RoleGrant[];
  /** Each time that somebody was or is a development agent. */
  readonly agents: readonly AgentTerm[];
  /** Everybody whose phone was ever reported lost. The log says what became of the report. */
  readonly lostPhoneIds?: readonly PersonId[];
  /** A proposed account, which a second person has to confirm. */
  readonly proposedAccount?:
    | (Static<TObject<typeof paymentAccountFields>> & { readonly paymentAccountId: string })
    | null;
}

export const roleGrantShape = defineDocument('RoleGrant', 'A role that a person was given.', {
  personId: personIdSchema,
  role: described(roleSchema, 'The office, which decides what its holder may see and do.'),
  end,
  clusterIds: described(Type.Array(idSchema), 'The clusters that it is limited to. Empty if there is no such limit.'),
  actionIds: described(
    Type.Array(idSchema),
    'The joint actions that it is limited to. Empty if there is no such limit.',
  ),
  awaits: described(Type.Boolean(), 'It has no effect yet. Another person has to confirm it.'),
});

export const membershipSchema = enumSchema('Membership', 'Whether an enterprise is a member.', {
  NONE: 'It never was.',
  MEMBER: 'It is.',
  FORMER: 'It was a member, and can be admitted again.',
});

interface MembershipSpan {
  readonly start: Instant;
  readonly end: Instant | null;
}

const duplicateFields = {
  originalId: optional(idSchema, 'The entry that this duplicate was joined to. Null for all other entries.'),
  duplicateIds: optional(Type.Array(idSchema), 'The second entries that were joined to this one. They are in no list.'),
};

export const enterpriseShape = defineDocument('Enterprise', 'A firm, an artisan or a producer family.', {
  id: described(enterpriseIdSchema, 'An opaque id that never changes.'),
  name: itsName,
  kind: described(enterpriseKindSchema, 'Its kind. Each value of the enum says what it means.'),
  size: described(enterpriseSizeSchema, 'Its class by the number of people who work there.'),
  clusterId: described(idSchema, 'The cluster that it belongs to.'),
  sector: described(nameSchema, 'What it does.'),
  village: nullable(sealedText, 'Its village or town. Null if it is unknown.'),
  memberNumber: nullable(
    nameSchema,
    'The number that the association gave it. Null if it has only a registration number.',
  ),
  membership: described(membershipSchema, 'Whether it is a member.'),
  ...duplicateFields,
});

export const plotShape = defineDocument('Plot', 'A plot where an enterprise’s harvest grows.', {
  plot: described(nameSchema, 'Its code, as deliveries name it.'),
  latitude: nullable(sealedText, 'Its latitude in degrees. Null if it was erased.'),
  longitude: nullable(sealedText, 'Its longitude in degrees. Null if it was erased.'),
});
export type PlotDocument = DocumentOf<typeof plotShape>;

export interface EnterpriseDocument extends ListedDocumentOf<typeof enterpriseShape>, WithCorrections {
  /** Set if a person chose the member number, and not Jointly. */
  readonly hasOwnNumber?: boolean;
  /** Absent if no plot was ever located. */
  readonly plots?: readonly PlotDocument[];
  readonly association: AssociationId;
  /** In the order of time. The last one has no end while the membership lasts. */
  readonly memberships: readonly MembershipSpan[];
  readonly registeredAt: Instant;
}

export const mandateShape = defineDocument('Mandate', 'A mandate of a person to act for an enterprise.', {
  id,
  enterpriseId: enterpriseIdSchema,
  personId: personIdSchema,
  scopes: described(Type.Array(mandateScopeSchema), 'What the person may do for it.'),
  start: described(instantSchema, 'From when.'),
  end,
  ...consentFields,
  isByRequest: optional(Type.Boolean(), 'True if the person asked for it by the association’s link.'),
  endedAt: nullable(instantSchema, 'When it was ended before its end date.'),
});
export type MandateDocument = DocumentOf<typeof mandateShape>;

export const supplierShape = defineDocument(
  'Supplier',
  'A supplier of the association, or an institution that supports clusters.',
  {
    id,
    name: itsName,
    isBuyer: optional(Type.Boolean(), 'True for a buyer of members’ goods.'),
    institution: nullable(stakeholderSchema, 'The kind of a support institution. Null for others.'),
    status: described(
      enumSchema('SupplierStatus', 'Whether a supplier is active.', {
        ACTIVE: 'It is.',
        INACTIVE: 'It was deactivated.',
      }),
      'Whether it is active.',
    ),
  },
);
/** How to reach a supplier. Members could use it to buy without the others. */
export const supplierContactsShape = defineDocument('Supplier', 'How to reach a supplier.', {
  phone: nullable(sealedText, 'Its telephone number. Null if it is unknown. For coordinators and treasurers.'),
  email: nullable(sealedText, 'Its e-mail address. Null if it is unknown. For coordinators and treasurers.'),
});

export interface SupplierDocument extends ListedDocumentOf<typeof supplierShape>, WithCorrections {
  /** Only for officers who invite it, since members could use them to buy without the others. */
  readonly phone?: SealedAt;
  readonly email?: SealedAt;
}

export const personShape = defineDocument(
  'Person',
  'A person who acts for a party. Name and contact details can be erased.',
  {
    id: described(personIdSchema, 'Their id. It stays after an erasure and reveals nothing about them.'),
    name: nullable(sealedText, 'Their name. Null if it was erased.'),
    ...duplicateFields,
    phone: nullable(
      sealedText,
      'Their telephone number. Null if it is unknown. For coordinators, treasurers and the person. Development agents also see that of people with a role.',
    ),
    email: nullable(sealedText, 'Their e-mail address. Null if it is unknown. For those who see `phone`.'),
    newPhone: nullable(
      sealedText,
      'A telephone number that a coordinator entered and that another person has not confirmed yet. `phone` stays until then. For coordinators, treasurers and the person.',
    ),
    newEmail: nullable(
      sealedText,
      'An e-mail address that a coordinator entered and that another person has not confirmed yet. `email` stays until then. For coordinators, treasurers and the person.',
    ),
    confirmedContacts: described(
      Type.Array(contactSchema),
      'Which of `phone` and `email` another person has confirmed. What one person entered alone is not among them.',
    ),
    otherPhones: nullable(
      sealedText,
      'Further telephone numbers, separated by blanks. For coordinators, treasurers and the person.',
    ),
    sex: nullable(sealedText, 'FEMALE or MALE. Null if it is unknown. For coordinators, treasurers and the person.'),
    yearOfBirth: nullable(
      sealedText,
      'The year in which they were born. Null if it is unknown. For coordinators, treasurers and the person.',
    ),
    erasedAt: nullable(instantSchema, 'When their name and contact details were erased.'),
  },
);
export type PersonDocument = DocumentOf<typeof personShape> & WithCorrections;

/** A one-time code with which somebody has signed in. It is found by its sheet and the person. */
export interface UsedCodeDocument {
  readonly sheetId: string;
  readonly personId: PersonId;
}
