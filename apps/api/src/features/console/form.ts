// Turns a form of the console into the input of a mutation.
import {
  getNamedType,
  getNullableType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isRequiredInputField,
  type GraphQLInputField,
  type GraphQLInputObjectType,
  type GraphQLInputType,
} from 'graphql';
import type { Expected, FieldReader, Unclear } from '@jointly/console-contract';

/** Reads what people type and attach. */
export interface FormReader extends FieldReader {
  /** Stores a document, which can be a photo of each page, and returns the reference to it. */
  keep(files: readonly File[]): Promise<object>;
}

type Filled = string | File | Filled[] | Tree;
interface Tree {
  [name: string]: Filled;
}
/** An object without a prototype, so that a form can send any field name. */
const tree = (): Tree => Object.create(null) as Tree;

/** Reads one form, and collects everything that is unclear in it. */
interface FormReading extends FormReader {
  readonly unclear: (Unclear & { readonly path: string })[];
  /** The path of each row in the form, by its path in the input, from which empty rows are left out. */
  readonly rows: Map<string, string>;
}

/** The position of a field: its path, the fields beside it, and the input type that contains them. */
interface Place {
  readonly path: string;
  readonly beside: Tree;
  readonly within: string;
}

/**
 * Reads the fields of a form by the schema of the mutation, so that no form needs code of its own. A field's name is
 * its path, such as "quantity.value". Empty fields are left out. `findField` returns the field of a path in the input.
 */
export async function readForm(type: GraphQLInputObjectType, form: FormData, reading: FormReader) {
  const unclear: FormReading['unclear'] = [];
  const rows: FormReading['rows'] = new Map();
  const input = await readObject(type, buildTree(form), { ...reading, unclear, rows }, '');
  const findField = (path: string): string =>
    path.split('.').reduce((outer, part) => {
      const inner = outer ? `${outer}.${part}` : part;
      return rows.get(inner) ?? inner;
    }, '');
  return { input, unclear, findField };
}

function buildTree(form: FormData): Tree {
  const all = tree();
  for (const [name, value] of form) {
    if (typeof value === 'string' ? value.trim() === '' : value.size === 0) continue;
    const path = name.split('.');
    const last = path.pop()!;
    const parent = path.reduce((within, part) => (within[part] ??= tree()) as Tree, all);
    const before = parent[last];
    parent[last] = before === undefined ? value : [before, value].flat();
  }
  return all;
}

async function readObject(
  type: GraphQLInputObjectType,
  filled: Tree,
  reading: FormReading,
  path: string,
): Promise<object> {
  const fields = Object.values(type.getFields());
  const locate = (name: string): Place => ({
    path: path ? `${path}.${name}` : name,
    beside: filled,
    within: type.name,
  });
  const values = await Promise.all(
    fields.map((field) => readValue(field, field.type, filled[field.name], reading, locate(field.name))),
  );
  // An undefined field would replace the default value of the schema.
  return Object.fromEntries(
    fields.flatMap(({ name }, index) => (values[index] === undefined ? [] : [[name, values[index]]])),
  );
}

async function readValue(
  field: GraphQLInputField,
  type: GraphQLInputType,
  filled: Filled | undefined,
  reading: FormReading,
  place: Place,
): Promise<unknown> {
  // A required list of which nothing was filled in is empty. The mutation says what that means.
  if (filled === undefined) return isRequiredInputField(field) && isListType(getNullableType(type)) ? [] : undefined;
  if (isNonNullType(type)) return readValue(field, type.ofType, filled, reading, place);
  if (isListType(type)) return readList(field, type.ofType, filled, reading, place);
  const files = [filled].flat();
  if (filled instanceof File && type.name === 'String')
    return Buffer.from(await filled.arrayBuffer()).toString('base64');
  if (files.every((file) => file instanceof File)) return reading.keep(files);
  if (!isInputObjectType(type)) return readScalar(type.name, filled as string | Tree, reading, place);
  const object = await readObject(type, filled as Tree, reading, place.path);
  return isRequiredInputField(field) || !isLeftEmpty(type, object) ? object : undefined;
}

/** Rows that were left empty are left out. */
async function readList(
  field: GraphQLInputField,
  type: GraphQLInputType,
  filled: Filled,
  reading: FormReading,
  place: Place,
) {
  const rows = Object.entries(typeof filled === 'string' || filled instanceof File ? [filled] : filled);
  // A field with a default value is not required, so `readValue` returns undefined for an empty row.
  const row = { ...field, type: type as never, defaultValue: null };
  const values = await Promise.all(
    rows.map(([key, one]) => readValue(row, type, one, reading, { ...place, path: `${place.path}.${key}` })),
  );
  const isFilled = (value: unknown): boolean => value !== undefined && !reading.isBlank(value, getNamedType(type).name);
  const filledRows = rows.filter((_, index) => isFilled(values[index]));
  for (const [index, [key]] of filledRows.entries()) reading.rows.set(`${place.path}.${index}`, `${place.path}.${key}`);
  return values.filter(isFilled);
}

/**
 * If an object expects figures and has none, the person did not fill it in. Other fields, such as a currency, were
 * preset by the page.
 */
function isLeftEmpty(type: GraphQLInputObjectType, object: object): boolean {
  const figures = listFigures(type, object);
  return figures.length > 0 && figures.every((figure) => figure === undefined);
}

const listFigures = (type: GraphQLInputObjectType, object: object): unknown[] =>
  Object.values(type.getFields()).flatMap((field) => {
    const value = (object as Readonly<Record<string, unknown>>)[field.name];
    const of = getNamedType(field.type);
    if (isInputObjectType(of)) return [value ?? []].flat().flatMap((one) => listFigures(of, one));
    return of.name === 'Decimal' ? [value] : [];
  });

function readScalar(type: string, filled: string | Tree, reading: FormReading, place: Place): unknown {
  const noteIfUnclear = (read: string | Unclear): string | undefined => {
    if (typeof read === 'string') return read;
    reading.unclear.push({ ...read, path: place.path });
    return undefined;
  };
  const readDecimal = (text: string, expected: Expected) =>
    noteIfUnclear(reading.decimal(text, expected, place.within));
  // A time is sent as a field such as "closesAt.end", with the day as its value, and a share as "rate.percent".
  if (typeof filled !== 'string') {
    const [edge, day] = Object.entries(filled)[0] as [string, string];
    return edge === 'percent' ? readDecimal(day, { isPercent: true }) : noteIfUnclear(reading.moment(day, edge));
  }
  if (type === 'Boolean') return filled === 'true';
  if (type === 'Int') return Number(readDecimal(filled, { isWhole: true }));
  return type === 'Decimal' ? readDecimal(filled, expectedAt(place)) : filled;
}

const expectedAt = ({ beside: { unit, currency, isSigned } }: Place): Expected => ({
  ...(isSigned !== undefined && { isSigned: true }),
  ...(typeof unit === 'string' && { unit }),
  ...(typeof currency === 'string' && { currency }),
});
