// Lists what a proposal changes, as old and new values that the approver is shown.
// Every field of the event that opens a proposal is listed, so a new field can't be forgotten.
// A kind of joint action declares only the exceptions, as `ChangesOf`: fields to hide, further values, and old values.
import type { Static, TSchema } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { enumSchema, isSealed, orThrow, type DataOfType, type DomainEvent, type Instant } from '@jointly/kernel';
import { shareSchema } from './schemas';

/** Values by their field names. They may be lists and objects. What is undefined is left out. */
export type Values = { readonly [field: string]: unknown };

/** How the list of changes differs from the fields of the event. `State` is the present state of the event's stream. */
export interface ChangesOf<Data, State> {
  /** Fields that take no effect, or that `adds` gives in a better form. */
  readonly leftOut?: readonly (keyof Data & string)[];
  /** Further values that follow from the event alone. They replace fields of the same name. */
  readonly adds?: (data: Data) => Values;
  /** Further values that the approval puts into effect or is judged by, such as the agreed sum of an invoice. */
  readonly effects?: (data: Data, state: State, now: Instant) => Values;
  /** The values that the approval replaces, under the same field names. */
  readonly before?: (data: Data, state: State, now: Instant) => Values;
}

export type ChangesByEvent<E extends DomainEvent, State> = {
  readonly [Type in E['type']]?: ChangesOf<DataOfType<E, Type>, State>;
};

/** Stands for a name or a contact, which no state contains. It is looked up for each viewer who may see it. */
export class EntryDetail {
  constructor(
    readonly id: string,
    readonly detail: 'name' | 'phone' | 'email',
  ) {}
}

/** The present telephone number and e-mail address of a person or a supplier. */
export const presentContacts = (id: string) => ({
  phone: new EntryDetail(id, 'phone'),
  email: new EntryDetail(id, 'email'),
});

export const valueTypeSchema = enumSchema('ValueType', 'The type of a value, by which a client formats it.', {
  TEXT: 'Text that somebody wrote, in `text`.',
  CODE: 'A value of an enum or the name of a mutation, in `text`.',
  NUMBER: 'A decimal number, in `text`.',
  SHARE: 'A share from 0 to 1, in `text`: "0.02" is 2 %.',
  FLAG: '"true" or "false", in `text`.',
  TIME: 'A point in time, in `at`.',
  MONEY: 'An amount, in `money`.',
  UNIT_PRICE: 'The price of one unit, in `unitPrice`.',
  QUANTITY: 'A quantity, in `quantity`.',
  REFERENCE: 'A person, a party or another thing, in `subject`. Its name is in `text`, if it has one.',
});
type ValueType = Static<typeof valueTypeSchema>;

export interface TypedValue {
  /** The name of the value's field. For a value in a row, this is the name of its column, and not that of the list. */
  readonly field: string;
  readonly type: ValueType;
  /** Text may be sealed, or an `EntryDetail`. */
  readonly value: unknown;
  /** For an amount that was recorded as a plain number of minor units: that number. */
  readonly text?: string;
}

/** One field, or one row of a field that is a list of rows. */
export interface FieldChange {
  readonly field: string;
  readonly before: readonly TypedValue[];
  readonly after: readonly TypedValue[];
}

/** The schemas of fields by their names. The type of a value without a schema is told from its form. */
export type Schemas = Readonly<Record<string, TSchema | undefined>>;

/** A field as a table. A list of objects has one row for each object, and any other value has one row at most. */
type FieldRows = [field: string, rows: TypedValue[][]];

/** Pairs old and new values by field, and the rows of a list by their index. */
export function listChanges(before: Values, after: Values, schemas: Schemas): FieldChange[] {
  const oldFields = new Map(splitIntoRows(before, schemas));
  const newFields = new Map(splitIntoRows(after, schemas));
  return uniq([...newFields.keys(), ...oldFields.keys()]).flatMap((field) => {
    const oldRows = oldFields.get(field) ?? [];
    const newRows = newFields.get(field) ?? [];
    const length = Math.max(oldRows.length, newRows.length);
    return Array.from({ length }, (_, index) => ({ field, before: oldRows[index] ?? [], after: newRows[index] ?? [] }));
  });
}

/**
 * Converts one field to typed values. Of an object, only the first inner field that has a value is converted. Of a list
 * of rows, only the first row is converted.
 */
export function listValues(field: string, value: unknown, schemas: Schemas): TypedValue[] {
  if (!Array.isArray(value) && !isGroup(value)) return toTypedValues(field, value, schemas[field]);
  const [firstRow = []] = splitIntoRows({ [field]: value }, schemas).flatMap(([, rows]) => rows);
  return firstRow;
}

/** Splits each field into rows. The fields of an inner object get a path, such as "scope.end". */
function splitIntoRows(values: Values, schemas: Schemas, path = ''): FieldRows[] {
  return Object.entries(values).flatMap(([name, value]): FieldRows[] => {
    const field = `${path}${name}`;
    const schema = schemas[name];
    if (isGroup(value)) return splitIntoRows(value, (schema?.properties ?? {}) as Schemas, `${field}.`);
    const isListOfRows = Array.isArray(value) && value.some(isGroup);
    const rows = isListOfRows
      ? value.map((row) => toTypedValues(field, row, schema?.items as TSchema))
      : [toTypedValues(field, value, schema)];
    return [[field, rows.filter((row) => row.length > 0)]];
  });
}

/** Flattens lists and objects into single values, each with its type. */
function toTypedValues(field: string, value: unknown, schema: TSchema | undefined): TypedValue[] {
  if (value === undefined || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => toTypedValues(field, item, schema?.items as TSchema));
  if (isGroup(value)) {
    const innerSchemas = schema?.properties as Schemas | undefined;
    return Object.entries(value).flatMap(([name, inner]) => toTypedValues(name, inner, innerSchemas?.[name]));
  }
  const plain = isReference(value) ? value.id : value;
  return [{ field, type: inferType(plain, schema), value: plain }];
}

/** Whether the value refers to a party or a joint action, in the form `{ kind, id }`. */
const isReference = (value: unknown): value is { readonly id: string } =>
  typeof value === 'object' && value !== null && 'kind' in value && 'id' in value;

/** Whether this is an object with several values, unlike one that is a single value, such as an amount of money. */
const isGroup = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isReference(value) && !findObjectType(value);

/** The objects that are single values, with the names of their only two fields. */
const objectTypes = [
  { type: 'MONEY', fields: ['currency', 'minor'] },
  { type: 'UNIT_PRICE', fields: ['amount', 'currency'] },
  { type: 'QUANTITY', fields: ['unit', 'value'] },
] as const;

function findObjectType(value: object): ValueType | undefined {
  if (isSealed(value) || value instanceof EntryDetail) return 'TEXT';
  const names = Object.keys(value);
  if (names.length !== 2) return undefined;
  return objectTypes.find(({ fields }) => fields.every((field) => names.includes(field)))?.type;
}

const instantPattern = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/;
const decimalPattern = /^-?\d+(\.\d+)?$/;
/** A prefix, an underscore and the rest, such as "person_4f2a". */
const idPattern = /^[a-z][A-Za-z]*_[\w-]+$/;
/** One word that begins with a capital, such as "SetTariff" or "LAST_PAID". */
const capitalisedWordPattern = /^[A-Z]\w+$/;
/** Capitals with underscores, such as "LAST_PAID". */
const enumValuePattern = /^[A-Z]+(_[A-Z\d]+)*$/;

function inferType(value: unknown, schema: TSchema | undefined): ValueType {
  if (typeof value === 'object' && value !== null) return orThrow(findObjectType(value), 'the type of the value');
  if (typeof value !== 'string') return typeof value === 'boolean' ? 'FLAG' : 'NUMBER';
  // Free text has the format `visible`, and personal data is `sealed`.
  if (schema?.format === 'visible' || schema?.sealed) return 'TEXT';
  // Shares with another pattern were released with the type NUMBER, and keep it.
  if (schema?.pattern === shareSchema.pattern) return 'SHARE';
  if (instantPattern.test(value)) return 'TIME';
  if (decimalPattern.test(value)) return 'NUMBER';
  if (idPattern.test(value)) return 'REFERENCE';
  // A schema has `must` (its rule in words) only if people type the value. Such a code, like ETB, is shown as written.
  if (schema?.must) return 'TEXT';
  const codePattern = schema ? capitalisedWordPattern : enumValuePattern;
  return codePattern.test(value) ? 'CODE' : 'TEXT';
}
