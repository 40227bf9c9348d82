// Schemas of single fields, which commands and events of all kinds share.
// The option `must` completes the message for an invalid value: the field "must be an e-mail address".
import {
  FormatRegistry,
  Type,
  type TProperties,
  type Static,
  type TObject,
  type TSchema,
  type TString,
} from '@sinclair/typebox';
import {
  described,
  emailPattern,
  instantSchema,
  moneySchema,
  optional,
  type EnterpriseId,
  type PersonId,
} from '@jointly/kernel';

export { instantSchema } from '@jointly/kernel';

/** An object with exactly these fields. Fields that are not declared are never recorded. */
export const objectSchema = <Properties extends TProperties>(properties: Properties) =>
  Type.Object(properties, { additionalProperties: false });

/** The values of an object with these fields, such as the input of a command. */
export type FieldValues<Fields extends TProperties> = Static<TObject<Fields>>;

/** One of these words. */
export const oneOfSchema = <const Words extends readonly string[]>(words: Words) =>
  Type.Unsafe<Words[number]>(Type.String({ pattern: `^(${words.join('|')})$` }));

/** A list with a limit on its length. */
export const listSchema = <Item extends TSchema>(item: Item, maxItems: number) => Type.Array(item, { maxItems });

/** A list with at least one item, and a limit on its length. */
export const nonEmptyListSchema = <Item extends TSchema>(item: Item, maxItems: number) =>
  Type.Array(item, { minItems: 1, maxItems });

/** A whole number within these limits, which are included. */
export const integerBetween = (minimum: number, maximum: number) => Type.Integer({ minimum, maximum });

/** A whole number from 0 on. */
export const countSchema = Type.Integer({ minimum: 0 });

/** A whole number from 1 on, such as a version. */
export const positiveIntegerSchema = Type.Integer({ minimum: 1 });

/** A number of days, up to ten years. */
export const dayCountSchema = integerBetween(0, 3650);

/** A field that is either true or absent. */
export const optionalFlag = (sentence?: string) => optional(Type.Literal(true), sentence);

const idPattern = '^[A-Za-z0-9_-]{1,80}$';

export const idSchema = Type.String({ title: 'ID', pattern: idPattern, must: 'be an id as this API gave it' });
export const personIdSchema = Type.Unsafe<PersonId>({
  ...idSchema,
  description: 'The person, as entered in the association’s register.',
});
export const enterpriseIdSchema = Type.Unsafe<EnterpriseId>({
  ...idSchema,
  description: 'The enterprise, as the register lists it.',
});
export const supplierIdSchema = { ...idSchema, description: 'The supplier, as the register lists it.' };
export const clusterIdSchema = { ...idSchema, description: 'The cluster, as `clusters` lists it.' };

/** The keyed hash that the API derives from a login or a registration number. */
export const keyedHashSchema = Type.String({ pattern: '^[A-Za-z0-9_-]{20,80}$' });

export const currencySchema = Type.String({
  pattern: '^[A-Z]{3}$',
  must: 'be a currency of ISO 4217 in capital letters, such as ETB or EUR',
});

/** Text must contain more than blanks, characters that Unicode says are invisible, and the empty Braille pattern. */
FormatRegistry.Set('visible', (text) => /[^\s\p{Cc}\p{Default_Ignorable_Code_Point}\u2800]/u.test(text));

/** A name or a title, on one line. */
export const nameSchema = Type.String({
  description: 'The name that lists and documents show.',
  minLength: 1,
  maxLength: 200,
  pattern: '^\\S',
  format: 'visible',
  must: 'have 1 to 200 characters and not begin with a space',
});

/** Text that somebody writes and that is not blank. */
export const textSchema = (maxLength: number) =>
  Type.String({
    minLength: 1,
    maxLength,
    format: 'visible',
    must: `have 1 to ${maxLength} characters and not be blank`,
  });

/** Marks a text in a command's input that may name a person. It is stored encrypted while the command waits. */
export const personalText = (schema: TString): TString => ({ ...schema, isPersonal: true });

/** A sentence or a paragraph that somebody writes and that may name a person, such as a reason or a remark. */
export const reasonSchema = personalText(textSchema(1000));

/** The code of a plot in the group's own register. */
export const plotSchema = Type.String({
  pattern: '^[A-Za-z][A-Za-z0-9-]{0,39}$',
  must: 'be the code of a plot, of letters, digits and hyphens, beginning with a letter',
});

/** A telephone number in E.164 form, which can be dialled from any country. */
export const phoneSchema = Type.String({
  pattern: '^\\+[1-9]\\d{6,14}$',
  must: 'be a telephone number in international format, such as +251911223344',
});

export const emailSchema = Type.String({
  maxLength: 254,
  pattern: emailPattern,
  must: 'be one e-mail address, without commas, brackets or spaces',
});

/** An e-mail address in an event. Earlier versions accepted more than `emailSchema` does. */
export const recordedEmailSchema = Type.String({
  maxLength: 254,
  pattern: '^[^\\s@]+@[^\\s@.]+(\\.[^\\s@.]+)+$',
  must: 'be an e-mail address',
});

/** The code of a refusal, as docs/reference/errors.md lists it. */
export const refusalCodeSchema = Type.String({ title: 'UserErrorCode', pattern: '^[A-Z][A-Z0-9_]{1,79}$' });

export const shareSchema = Type.String({
  title: 'Decimal',
  // Forms take a decimal with this mark as a percentage.
  isShare: true,
  pattern: '^(0(\\.\\d{1,6})?|1)$',
  must: 'be a share from 0 to 1 with 6 decimals at most, such as "0.5"',
});

/** An amount of money that can't be negative. */
export const amountSchema = {
  ...moneySchema,
  ...objectSchema({ minor: Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER }), currency: currencySchema }),
};

/** The API takes a minus only for money with this schema. */
export const signedAmountSchema = {
  ...moneySchema,
  properties: { ...moneySchema.properties, minor: Type.Integer({ minimum: -Number.MAX_SAFE_INTEGER }) },
  must: 'be an amount such as "12.50" or "-12.50", with no more decimals than its currency has',
};

// Fields that many commands, events and documents have, each with the same sentence.

export const memberIdSchema = described(enterpriseIdSchema, 'The member enterprise, as the register lists it.');

export const titleSchema = described(nameSchema, 'The short name that lists and messages show.');

/** The reason of somebody who rejects or voids something. */
export const objectionSchema = described(reasonSchema, 'What is wrong with it.');

export const recordedAtSchema = described(instantSchema, 'When it was written to the log, by the server’s clock.');

export const dueAtSchema = described(instantSchema, 'The deadline for paying it.');

/** The fields with which a joint action is opened. */
export const actionFields = {
  clusterId: described(idSchema, 'The cluster in whose figures it counts.'),
  title: titleSchema,
};

export const suggestionField = {
  suggestionId: optional(idSchema, 'The member’s suggestion that it is opened from. This closes the suggestion.'),
};
