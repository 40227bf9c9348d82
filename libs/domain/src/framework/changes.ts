// What a proposal changes. Every field of the event that opens a proposal is listed, so a new field can't be forgotten.
// A kind declares only the rest: what takes no effect, the old values, and what follows from its state.
import type { Static, TSchema } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { enumSchema, isSealed, type DataOfType, type DomainEvent, type Instant } from '@jointly/kernel';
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
  /** Its own name, which differs from the change's if it is one part of a row. */
  readonly field: string;
  readonly type: ValueType;
  /** Text may be sealed, or an `EntryDetail`. */
  readonly value: unknown;
}

/** One field, or one row of a field that is a list of rows. */
export interface FieldChange {
  readonly field: string;
  readonly before: readonly TypedValue[];
  readonly after: readonly TypedValue[];
}

/** The schemas of fields by their names. The type of a value without a schema is told from its form. */
export type Schemas = Readonly<Record<string, TSchema | undefined>>;

/** Pairs old and new values by field, and the rows of a list by their place. */
export function listChanges(before: Values, after: Values, schemas: Schemas): FieldChange[] {
  const old = new Map(rowsByField(before, schemas));
  const proposed = new Map(rowsByField(after, schemas));
  return uniq([...proposed.keys(), ...old.keys()]).flatMap((field) => {
    const oldRows = old.get(field) ?? [];
    const rows = proposed.get(field) ?? [];
    return Array.from({ length: Math.max(oldRows.length, rows.length) }, (_, place) => {
      return { field, before: oldRows[place] ?? [], after: rows[place] ?? [] };
    });
  });
}

/** The values of one field. Of an object it gives the first field, and of a list of rows the first row. */
export const listValues = (field: string, value: unknown, schemas: Schemas): TypedValue[] =>
  rowsByField({ [field]: value }, schemas).find(([, rows]) => rows.length > 0)?.[1][0] ?? [];

/** The fields of an inner object get a path, such as "scope.end". */
function rowsByField(values: Values, schemas: Schemas, path = ''): [string, TypedValue[][]][] {
  return Object.entries(values).flatMap(([name, value]): [string, TypedValue[][]][] => {
    const field = `${path}${name}`;
    const schema = schemas[name];
    if (isGroup(value)) return rowsByField(value, (schema?.properties ?? {}) as Schemas, `${field}.`);
    const areRows = Array.isArray(value) && value.some(isGroup);
    const rows = areRows
      ? value.map((row) => typedValues(field, row, schema?.items as TSchema))
      : [typedValues(field, value, schema)];
    return [[field, rows.filter((row) => row.length > 0)]];
  });
}

function typedValues(field: string, value: unknown, schema: TSchema | undefined): TypedValue[] {
  if (value === undefined || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((one) => typedValues(field, one, schema?.items as TSchema));
  if (isGroup(value))
    return Object.entries(value).flatMap(([name, one]) =>
      typedValues(name, one, (schema?.properties as Schemas)?.[name]),
    );
  const plain = isReference(value) ? value.id : value;
  return [{ field, type: inferType(plain, schema), value: plain }];
}

/** A party or a joint action, as accounts name them. */
const isReference = (value: unknown): value is { readonly id: string } =>
  typeof value === 'object' && value !== null && 'kind' in value && 'id' in value;

const isGroup = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isReference(value) && !findObjectType(value);

function findObjectType(value: object): ValueType | undefined {
  if (isSealed(value) || value instanceof EntryDetail) return 'TEXT';
  const fields = Object.keys(value).sort().join();
  return ({ 'currency,minor': 'MONEY', 'amount,currency': 'UNIT_PRICE', 'unit,value': 'QUANTITY' } as const)[fields];
}

function inferType(value: unknown, schema: TSchema | undefined): ValueType {
  if (typeof value === 'object') return findObjectType(value!)!;
  if (typeof value !== 'string') return typeof value === 'boolean' ? 'FLAG' : 'NUMBER';
  if (schema?.format === 'visible' || schema?.sealed) return 'TEXT';
  if (schema?.pattern === shareSchema.pattern) return 'SHARE';
  if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value)) return 'TIME';
  if (/^-?\d+(\.\d+)?$/.test(value)) return 'NUMBER';
  if (/^[a-z][A-Za-z]*_[\w-]+$/.test(value)) return 'REFERENCE';
  // Only what people type has a rule in words. Such a code, like MILL or ETB, stays as it is written.
  if (schema?.must) return 'TEXT';
  return (schema ? /^[A-Z]\w+$/ : /^[A-Z]+(_[A-Z\d]+)*$/).test(value) ? 'CODE' : 'TEXT';
}
