// Gives the fields of an event or of a state the form in which the API shows them.
import { Type, type Static } from '@sinclair/typebox';
import type { FieldChange, TypedValue } from '@jointly/domain';
import { described, isSealed, type SealedField } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { fieldLabel as inWords, showChanges, valueShape, type ValueContent } from '../proposals/change-shapes';
import type { Names } from './names';

export const recordedFieldShape = defineDocument('RecordedField', 'A field of an event, or of what events led to.', {
  field: described(Type.String(), 'Its name, such as "total". A list of rows has one entry for each row.'),
  label: described(Type.String(), 'The field in English words, for clients that have no label of their own.'),
  before: described(Type.Array(valueShape), 'The value that was replaced. Empty if there was none.'),
  after: described(Type.Array(valueShape), 'The value. Several for a list or a row. Empty if it was removed.'),
});
type RecordedField = Static<typeof recordedFieldShape>;

/** The plain text of a sealed value: null if it was erased, and undefined if it is not shown. */
type OpenSealed = (field: string, sealed: SealedField) => string | null | undefined;

/** Turns a field's name into English words. A code in the name, as in "allocation.FREIGHT", is put in lower case. */
function toLabel(field: string): string {
  const withLowerCaseCodes = field.replace(/\b[A-Z_]{2,}\b/g, (code) => code.toLowerCase());
  return inWords(withLowerCaseCodes.replace(/\bminor$/, 'amount'));
}

/** Matches ids of events, and hashes in hexadecimal or in Base64 (43 characters). They say nothing to people. */
const isTechnical = (text: string): boolean => /^[0-9a-f-]{32,64}$|^[\w-]{43}$/.test(text);

/** Returns what is shown of one value, or undefined if the value is left out. A sealed value is an encrypted one. */
function toContent(
  { field, type, value }: TypedValue,
  names: Names,
  openSealed?: OpenSealed,
): ValueContent | undefined {
  if (type === 'REFERENCE') {
    const id = value as string;
    return names.has(id) ? { subjectId: id, text: names.get(id) } : undefined;
  }
  // A state has no schema, so only the field's name shows that "ETB" is a currency and not a code.
  if (/currency$/i.test(field)) return { type: 'TEXT', text: String(value) };
  if (!isSealed(value)) return isTechnical(String(value)) ? undefined : { text: String(value) };
  const text = openSealed?.(field, value);
  return text === undefined ? undefined : { text };
}

/** Converts fields for the API. An id without a known name is left out, and so is a field with no value left. */
export const shownFields = (changes: readonly FieldChange[], names: Names, openSealed?: OpenSealed): RecordedField[] =>
  showChanges(changes, (value) => toContent(value, names, openSealed), toLabel);
