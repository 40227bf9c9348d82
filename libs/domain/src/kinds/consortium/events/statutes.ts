// Events from the first statutes of a consortium to its registration.
import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, described } from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import {
  actionFields,
  amountSchema,
  currencySchema,
  dayCountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  nonEmptyListSchema,
  objectSchema,
  optionalFlag,
  positiveIntegerSchema,
  reasonSchema,
} from '../../../framework/schemas';
import { foreignCurrencySchema } from '../../../parts/exchange';
import { statutesRuleSchema } from '../../../book-owner/schemas';
export const statutesRulesSchema = nonEmptyListSchema(statutesRuleSchema, 100);

const version = positiveIntegerSchema;

const exchange = optional(
  foreignCurrencySchema,
  'The currency of the amounts in its statutes, if it is not the association’s. Its books use the association’s, at this rate.',
);
const shares = integerBetween(1, 1_000_000);

export const consortiumFields = {
  ...actionFields,
  registrationDueAt: described(
    instantSchema,
    'The deadline for its registration. If it is missed, the consortium is given up, and the founders get their money back as credit.',
  ),
  exchange,
};

export const ConsortiumProposed = defineEvent(
  'ConsortiumProposed',
  'A coordinator proposed to found a consortium, under these statutes and this law.',
  {
    consortiumId: idSchema,
    ...consortiumFields,
    currency: currencySchema,
    /** The days that members have to pay for shares, by the association's rules at this time. */
    paymentDueDays: dayCountSchema,
    /** The legal limits. Statutes may be stricter, but never less strict. */
    law: listSchema(statutesRuleSchema, 100),
    rules: statutesRulesSchema,
  },
);

export const StatutesChanged = defineEvent(
  'StatutesChanged',
  'The statutes got a new version. Before the founding, members that signed an earlier one have to sign again, unless it is no disadvantage to them.',
  {
    consortiumId: idSchema,
    version,
    rules: statutesRulesSchema,
    exchange,
    law: optional(listSchema(statutesRuleSchema, 100), 'The limits of another law. Absent if the law stays.'),
    /** Set if nothing changes to a founder's disadvantage. Signatures that counted before still count. */
    keepsSignatures: optionalFlag(),
  },
);

export const signedFields = {
  shares: described(shares, 'The number of shares that it takes.'),
  statutesVersion: described(version, 'The version of the statutes that it agrees to.'),
  sellerId: optional(enterpriseIdSchema, 'The member that sells the shares. Absent for new shares.'),
};

export const StatutesSigned = defineEvent(
  'StatutesSigned',
  'An enterprise agreed to the statutes and signed for shares, as a founder or for a later admission.',
  {
    consortiumId: idSchema,
    enterpriseId: enterpriseIdSchema,
    ...signedFields,
    consent: consentSchema,
  },
);

export const SignatureLapsed = defineEvent(
  'SignatureLapsed',
  'An enterprise left the association before the consortium was founded. It is no founder.',
  { consortiumId: idSchema, enterpriseId: enterpriseIdSchema },
);

export const SignatureWithdrawn = defineEvent(
  'SignatureWithdrawn',
  'An enterprise that was not a member yet withdrew its signature.',
  { consortiumId: idSchema, enterpriseId: enterpriseIdSchema, consent: consentSchema },
);

export const ShareTransferAgreed = defineEvent(
  'ShareTransferAgreed',
  'A member agreed to transfer its shares to the enterprise that signed for them. The consortium has to consent.',
  {
    consortiumId: idSchema,
    enterpriseId: enterpriseIdSchema,
    buyerId: enterpriseIdSchema,
    consent: consentSchema,
  },
);

export const ShareTransferWithdrawn = defineEvent(
  'ShareTransferWithdrawn',
  'A member withdrew its agreement to transfer shares, before the consortium had consented.',
  { consortiumId: idSchema, enterpriseId: enterpriseIdSchema, buyerId: enterpriseIdSchema, consent: consentSchema },
);

export const ConsortiumFounded = defineEvent(
  'ConsortiumFounded',
  'The consortium was founded, because enough members signed. A SharesIssued follows for each founder.',
  { consortiumId: idSchema, members: positiveIntegerSchema },
);

export const registeredFields = {
  registrationNumber: optional(nameSchema, 'Its public registration number.'),
};

export const ConsortiumRegistered = defineEvent(
  'ConsortiumRegistered',
  'The consortium was registered as a legal person, and has a record of its own among the enterprises.',
  {
    consortiumId: idSchema,
    enterpriseId: enterpriseIdSchema,
    /** The money that founders have paid to the association so far. It belongs to the consortium. */
    held: amountSchema,
    ...registeredFields,
    evidence: evidenceAbout('consortiumId'),
  },
);

export const RegistrationCorrected = defineEvent(
  'RegistrationCorrected',
  'The consortium’s public registration number was corrected.',
  { consortiumId: idSchema, registrationNumber: nameSchema, evidence: optional(evidenceAbout('consortiumId')) },
);

export const RegistrationDateMoved = defineEvent(
  'RegistrationDateMoved',
  'The deadline for the registration was moved before the founding, while every signer can still withdraw.',
  { consortiumId: idSchema, registrationDueAt: instantSchema },
);

export const ConsortiumAbandoned = defineEvent(
  'ConsortiumAbandoned',
  'The consortium was given up, because it was not registered in time or its founders decided so. Nobody owes anything for its shares, and what was paid is credit.',
  {
    consortiumId: idSchema,
    charges: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, chargeId: idSchema })),
    book: optional(idSchema, 'The book that has these charges. Absent for the association’s own.'),
    /** Present if a coordinator called it off before it was founded. */
    reason: optional(personal(reasonSchema, 'consortiumId')),
  },
);
