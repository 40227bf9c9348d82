// Turns a form of the console into the input of a mutation.
import { orThrow } from '@jointly/kernel';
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

/** What was filled in under one name. Names with dots, such as "quantity.value", form a tree. */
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
  const findField = (inputPath: string): string => toFormPath(inputPath, rows);
  return { input, unclear, findField };
}

/** If the first row of a form was left empty, "lines.0.amount" in the input is "lines.1.amount" in the form. */
function toFormPath(inputPath: string, rows: FormReading['rows']): string {
  let formPath = '';
  for (const segment of inputPath.split('.')) {
    const path = formPath ? `${formPath}.${segment}` : segment;
    formPath = rows.get(path) ?? path;
  }
  return formPath;
}

function buildTree(form: FormData): Tree {
  const root = tree();
  for (const [name, value] of form) {
    const isEmpty = typeof value === 'string' ? value.trim() === '' : value.size === 0;
    if (isEmpty) continue;
    const segments = name.split('.');
    const key = orThrow(segments.pop(), 'the last segment of a name');
    let parent = root;
    for (const segment of segments) {
      parent[segment] ??= tree();
      parent = parent[segment] as Tree;
    }
    // A name that is sent several times becomes a list.
    const earlierValue = parent[key];
    parent[key] = earlierValue === undefined ? value : [earlierValue, value].flat();
  }
  return root;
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
  const object: Record<string, unknown> = {};
  for (const [index, { name }] of fields.entries()) {
    // An undefined field would replace the default value of the schema.
    if (values[index] !== undefined) object[name] = values[index];
  }
  return object;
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
  // A file for a text field, such as a spreadsheet to import, is sent as Base64. Other files are stored as documents.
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
  const isSingleValue = typeof filled === 'string' || filled instanceof File;
  const rows = Object.entries(isSingleValue ? [filled] : filled);
  // A field with a default value is not required, so `readValue` returns undefined for an empty row.
  const rowField = { ...field, type: type as never, defaultValue: null };
  const values = await Promise.all(
    rows.map(([key, filledRow]) =>
      readValue(rowField, type, filledRow, reading, { ...place, path: `${place.path}.${key}` }),
    ),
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

/** Lists the values of all decimal fields of an object, at any depth. A field that was left empty is undefined. */
function listFigures(type: GraphQLInputObjectType, object: object): unknown[] {
  return Object.values(type.getFields()).flatMap((field) => {
    const value = (object as Readonly<Record<string, unknown>>)[field.name];
    const fieldType = getNamedType(field.type);
    if (!isInputObjectType(fieldType)) return fieldType.name === 'Decimal' ? [value] : [];
    const nestedObjects = [value ?? []].flat();
    return nestedObjects.flatMap((nested) => listFigures(fieldType, nested));
  });
}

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
    const [suffix, text] = Object.entries(filled)[0] as [string, string];
    if (suffix === 'percent') return readDecimal(text, { isPercent: true });
    return noteIfUnclear(reading.moment(text, suffix));
  }
  if (type === 'Boolean') return filled === 'true';
  if (type === 'Int') return Number(readDecimal(filled, { isWhole: true }));
  return type === 'Decimal' ? readDecimal(filled, expectedAt(place)) : filled;
}

/** What kind of figure is expected follows from the fields beside it. */
const expectedAt = ({ beside: { unit, currency, isSigned } }: Place): Expected => ({
  ...(isSigned !== undefined && { isSigned: true }),
  ...(typeof unit === 'string' && { unit }),
  ...(typeof currency === 'string' && { currency }),
});
