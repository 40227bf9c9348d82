// A person or a firm is edited in one form. Each name, number and address that the API gets needs its own approval, so
// the form sends only the fields that were changed.
import { isEqual, partition, uniq } from 'es-toolkit';
import type { Mutation } from '../../api/mutations';
import type { Check } from '../../forms/define-form';
import { readFirstValues } from '../../forms/first-values';
import { readText } from '../../forms/form-text';
import { toForm } from '../../forms/requests';

/** A form with these `values` sends only its changes. */
export const changesOnly = { changesOnly: 'true' };

/** The part of a form that another mutation saves. It is sent as a whole if one of its fields was changed. */
interface Part {
  readonly mutation: Mutation;
  readonly fields: readonly string[];
}

type Field = readonly [name: string, value: FormDataEntryValue];

const listFilled = (values: readonly unknown[]): string[] =>
  values.map((value) => (typeof value === 'string' ? value.trim() : '')).filter(Boolean);

/** Splits the names of the visible fields into changed and unchanged. With `resends.phone`, `phone` counts as changed. */
function partitionByChange(form: FormData) {
  const fields = readFirstValues(form).filter(
    ({ kind, name }) => kind === 'tick' || (kind === 'typed' && form.has(name)),
  );
  return partition(uniq(fields.map(({ name }) => name)), (name) => {
    const firstValues = fields.filter((field) => field.name === name).map(({ value }) => value);
    return form.has(`resends.${name}`) || !isEqual(listFilled(form.getAll(name)), listFilled(firstValues));
  });
}

/** Returns what is sent for a changed field. An emptied phone number or e-mail address is removed. */
function toChange(form: FormData, name: string): Field {
  const text = readText(form, name).trim();
  const isRemoved = text === '' && (name === 'phone' || name === 'email');
  return isRemoved ? ['removes', name.toUpperCase()] : [name, text];
}

/** Names the fields as a row that is a request of its own. See forms/requests.ts. */
const asRequest = (row: number, mutation: string, fields: readonly Field[]): Field[] => [
  [`each..${row}.`, `do=${mutation}`],
  ...fields.map(([name, value]): Field => [`each..${row}.${name}`, value]),
];

export const sendChanges =
  (part: Part): Check =>
  (form) => {
    if (!form.has('changesOnly')) return form;
    const [changedNames, unchangedNames] = partitionByChange(form);
    const [changedInPart, changedOutside] = partition(changedNames, (name) => part.fields.includes(name));
    const changes = changedOutside.map((name) => toChange(form, name));
    const [fieldsOfPart, otherFields] = partition([...form], ([name]) => part.fields.includes(name));
    const shared = otherFields.filter(([name]) => !changedNames.includes(name) && !unchangedNames.includes(name));
    if (changedInPart.length === 0) return toForm([...shared, ...changes]);
    // If only one request is refused, the person sends both again. A repeated proposal replaces the earlier one.
    return toForm([
      ...shared,
      ...(changes.length > 0 ? asRequest(0, readText(form, 'do'), changes) : []),
      ...asRequest(1, part.mutation, fieldsOfPart),
    ]);
  };
