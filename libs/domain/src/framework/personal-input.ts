// Takes the personal texts out of the input of a command that has to wait, and puts them back for its approval.
// The input's schema says which texts are personal, at any depth; see `personalText`.
import type { TObject, TProperties, TSchema } from '@sinclair/typebox';
import { mapValues, omit, pick } from 'es-toolkit';
import { checkOf, ifSet, type JsonObject, type JsonValue } from '@jointly/kernel';
import { erasedText, personalFields, personalInput, type PersonalValue } from './proposed-changes';

/** Where a single value is in an input. */
interface Place {
  /** Such as "/lines/0/note". */
  readonly path: string;
  /** The value's schema. Within a union, there is one for each variant. */
  readonly schemas: readonly TSchema[];
  /** The party of the nearest row or inner object that names one. */
  readonly subjectId?: JsonValue;
}
type Replace = (value: JsonValue, place: Place) => JsonValue;

const listVariants = (schema: TSchema | undefined): TSchema[] =>
  schema ? [schema, ...((schema.anyOf ?? []) as TSchema[]).flatMap(listVariants)] : [];

function placeWithin({ path, schemas, subjectId }: Place, key: string | number, inner: JsonValue): Place {
  const { personId, enterpriseId, supplierId } = (inner ?? {}) as JsonObject;
  return {
    path: `${path}/${key}`,
    schemas: schemas.flatMap((schema) =>
      listVariants((schema.items ?? (schema.properties as TProperties | undefined)?.[key]) as TSchema),
    ),
    ...ifSet({ subjectId: personId ?? enterpriseId ?? supplierId ?? subjectId }),
  };
}

function mapSingleValues(value: JsonValue, place: Place, replace: Replace): JsonValue {
  if (typeof value !== 'object' || value === null) return replace(value, place);
  const mapInner = (inner: JsonValue, key: string | number) =>
    mapSingleValues(inner, placeWithin(place, key, inner), replace);
  return Array.isArray(value) ? value.map(mapInner) : mapValues(value as JsonObject, mapInner);
}

const mapPersonalTexts = (schema: TSchema, input: JsonObject, replace: Replace) =>
  mapSingleValues(input, { path: '', schemas: [schema] }, (value, place) =>
    value !== undefined && place.schemas.some(({ isPersonal }) => isPersonal) ? replace(value, place) : value,
  ) as JsonObject;

const placeholderAt = ({ schemas }: Place): string =>
  (schemas.find(({ whenErased }) => whenErased)?.whenErased as string | undefined) ?? erasedText;

/** Replaces each personal text by a placeholder. */
export const erasePersonalTexts = (schema: TSchema, input: JsonObject): JsonObject =>
  mapPersonalTexts(schema, input, (_text, place) => placeholderAt(place));

/**
 * Splits an input into `said`, which is stored as it is, and the `personal` fields of `ChangeProposed`. That event has
 * its own fields for the most common texts and for the evidence. All other texts go into `personalValues`.
 */
export function splitInput(schema: TObject, input: JsonObject, subjectOfChange: () => JsonValue) {
  const texts: { path: string; subjectId: JsonValue | undefined; text: JsonValue }[] = [];
  const plainInput = mapPersonalTexts(schema, input, (text, { path, subjectId }) => {
    texts.push({ path, subjectId, text });
    return null;
  });
  if (texts.length === 0) return { said: input, personal: {} };

  const isIn = (field: string, path: string) => path.split('/')[1] === field;
  const ownFields = personalInput.filter(
    (field) => texts.some(({ path }) => isIn(field, path)) && checkOf(personalFields[field]).Check(input[field]),
  );
  const subjectId = subjectOfChange();
  const personalValues = texts
    .filter(({ path }) => !ownFields.some((field) => isIn(field, path)))
    .map((value) => ({ ...value, subjectId: value.subjectId ?? subjectId }));
  const personal = { subjectId, ...pick(input, ownFields), ...(personalValues.length > 0 && { personalValues }) };
  // The hash of the evidence stays in `said`, since it tells two entries with equal figures apart.
  const emptiedFields = ownFields.filter((field) => plainInput[field] === null);
  return { said: omit(plainInput, emptiedFields) as JsonObject, personal: personal as JsonObject };
}

/** Puts the personal fields of `ChangeProposed` back into `said`. They may be sealed or decrypted. */
export function joinInput(said: JsonObject, personal: JsonObject): JsonObject {
  const values = (personal['personalValues'] ?? []) as readonly PersonalValue[];
  const texts = new Map(values.map(({ path, text }) => [path, text]));
  const input = mapSingleValues(said, { path: '', schemas: [] }, (value, { path }) => texts.get(path) ?? value);
  return { ...(input as JsonObject), ...pick(personal, personalInput) };
}

/** Rebuilds the input for rules and decisions. A text that `opened` lacks, as after an erasure, gets a placeholder. */
export function restoreInput(schema: TObject, said: JsonObject, opened: JsonObject): JsonObject {
  const requiredTexts = (schema.required ?? []).filter((field) => schema.properties[field]?.isPersonal);
  const input = { ...Object.fromEntries(requiredTexts.map((field) => [field, null])), ...joinInput(said, opened) };
  return mapPersonalTexts(schema, input, (text, place) => text ?? placeholderAt(place));
}
