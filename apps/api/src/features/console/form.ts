// Turns a form of the console into the input of a mutation. The mutation's GraphQL input type says how each field is
// read, so no form needs code of its own. The name of a form field is its path in the input. For example, the fields
// "quantity.value" and "quantity.unit" become `{ quantity: { value, unit } }`.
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
const emptyTree = (): Tree => Object.create(null) as Tree;

/** A reader together with what it collects while it reads one form. */
interface FormReading extends FormReader {
  /** The figures and days that could not be understood, each with the path of its field. */
  readonly unclear: (Unclear & { readonly path: string })[];
  /** Maps a row's path in the input to its path in the form. The paths differ, since the input has no empty rows. */
  readonly rows: Map<string, string>;
}

/** The position of a field: its path, the fields beside it, and the input type that contains them. */
interface FieldPosition {
  readonly path: string;
  readonly siblings: Tree;
  readonly parentTypeName: string;
}

/**
 * Reads a form, and leaves out its empty fields. Returns the mutation's `input`, the `unclear` texts, and the function
 * `findField`, which turns a path in the input into the name of the form's field.
 */
export async function readForm(type: GraphQLInputObjectType, form: FormData, reading: FormReader) {
  const unclear: FormReading['unclear'] = listEmptyFiles(form);
  const rows: FormReading['rows'] = new Map();
  const rootPath = '';
  const input = await readObject(type, buildTree(form), { ...reading, unclear, rows }, rootPath);
  const findField = (inputPath: string): string => toFormPath(inputPath, rows);
  return { input, unclear, findField };
}

/** A browser sends an empty file without a name if none was chosen. One with a name must not be dropped in silence. */
function listEmptyFiles(form: FormData): FormReading['unclear'] {
  return [...form].flatMap(([path, file]) => {
    if (typeof file === 'string' || file.size > 0 || !file.name) return [];
    return { code: 'FILE_EMPTY', message: 'The file is empty.', values: [{ name: 'name', text: file.name }], path };
  });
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
  const root = emptyTree();
  for (const [name, value] of form) {
    const isEmpty = typeof value === 'string' ? value.trim() === '' : value.size === 0;
    if (isEmpty) continue;
    const segments = name.split('.');
    const key = orThrow(segments.pop(), 'the last segment of a name');
    let parent = root;
    for (const segment of segments) {
      parent[segment] ??= emptyTree();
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
  const positionOf = (name: string): FieldPosition => ({
    path: path ? `${path}.${name}` : name,
    siblings: filled,
    parentTypeName: type.name,
  });
  const values = await Promise.all(
    fields.map((field) => readValue(field, field.type, filled[field.name], reading, positionOf(field.name))),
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
  position: FieldPosition,
): Promise<unknown> {
  if (filled === undefined) {
    // A person can correct a cell of an imported list by emptying it.
    if (position.parentTypeName === 'CellCorrectionInput' && field.name === 'text') return '';
    // A required list that was not filled in is sent as an empty list. The mutation decides whether that is allowed.
    const isRequiredList = isRequiredInputField(field) && isListType(getNullableType(type));
    return isRequiredList ? [] : undefined;
  }
  if (isNonNullType(type)) return readValue(field, type.ofType, filled, reading, position);
  if (isListType(type)) return readList(field, type.ofType, filled, reading, position);
  // A file for a text field, such as a spreadsheet to import, is sent as Base64. Other files are stored as documents.
  const files = [filled].flat();
  if (filled instanceof File && type.name === 'String')
    return Buffer.from(await filled.arrayBuffer()).toString('base64');
  if (files.every((file) => file instanceof File)) return reading.keep(files);
  if (!isInputObjectType(type)) return readScalar(type.name, filled as string | Tree, reading, position);
  const object = await readObject(type, filled as Tree, reading, position.path);
  if (isRequiredInputField(field)) return object;
  return isLeftEmpty(type, object) ? undefined : object;
}

/** Reads the rows of a list, and leaves out the empty rows. */
async function readList(
  field: GraphQLInputField,
  type: GraphQLInputType,
  filled: Filled,
  reading: FormReading,
  position: FieldPosition,
) {
  const isSingleValue = typeof filled === 'string' || filled instanceof File;
  const rows = Object.entries(isSingleValue ? [filled] : filled);
  // Each row is read as if it were a field. The default value makes that field optional, so that `readValue` returns
  // undefined for an empty row.
  const rowField = { ...field, type: type as never, defaultValue: null };
  const values = await Promise.all(
    rows.map(([key, filledRow]) =>
      readValue(rowField, type, filledRow, reading, { ...position, path: `${position.path}.${key}` }),
    ),
  );
  const isFilled = (value: unknown): boolean => value !== undefined && !reading.isBlank(value, getNamedType(type).name);
  const filledRows = rows.filter((_, index) => isFilled(values[index]));
  for (const [indexInInput, [keyInForm]] of filledRows.entries()) {
    const inputPath = `${position.path}.${indexInInput}`;
    const formPath = `${position.path}.${keyInForm}`;
    reading.rows.set(inputPath, formPath);
  }
  return values.filter(isFilled);
}

/**
 * Whether the person left an object empty: its type has decimal fields, and none was filled in. Other fields, such as a
 * currency, do not count, since the page presets them. In a row of a logbook, meter readings are optional and
 * nothing is preset.
 */
function isLeftEmpty(type: GraphQLInputObjectType, object: object): boolean {
  if (type.name === 'PastUseInput') return Object.keys(object).length === 0;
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

function readScalar(type: string, filled: string | Tree, reading: FormReading, position: FieldPosition): unknown {
  const noteIfUnclear = (read: string | Unclear): string | undefined => {
    if (typeof read === 'string') return read;
    reading.unclear.push({ ...read, path: position.path });
    return undefined;
  };
  const readDecimal = (text: string, expected: Expected) =>
    noteIfUnclear(reading.decimal(text, expected, position.parentTypeName));
  // A time is sent as a field such as "closesAt.end", with the day as its value, and a share as "rate.percent".
  if (typeof filled !== 'string') {
    const [suffix, text] = Object.entries(filled)[0] as [string, string];
    if (suffix === 'percent') return readDecimal(text, { isPercent: true });
    return noteIfUnclear(reading.moment(text, suffix));
  }
  if (type === 'Boolean') return filled === 'true';
  if (type === 'Int') return Number(readDecimal(filled, { isWhole: true }));
  return type === 'Decimal' ? readDecimal(filled, expectedFigureAt(position)) : filled;
}

/** Describes the figure that a decimal field expects, from the sibling fields `unit`, `currency` and `isSigned`. */
const expectedFigureAt = ({ siblings: { unit, currency, isSigned } }: FieldPosition): Expected => ({
  ...(isSigned !== undefined && { isSigned: true }),
  ...(typeof unit === 'string' && { unit }),
  ...(typeof currency === 'string' && { currency }),
});
