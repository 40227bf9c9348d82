/*
 * Turns a form into the requests that the API takes. Most fields are named by their path in the mutation's input, and
 * most forms are one request. These names are for what HTML can't say without a script:
 *
 *   same.price.unit            names another field, whose value `price.unit` gets
 *   else.reference             is what `reference` gets if the person left it empty
 *   all.personIds              one tick box for many: values of `personIds`, as JSON
 *   allRows                    one tick box for many rows: `each.payments.3.` gets the value of `ifAll.each.payments.3.`
 *   packed.members             the rows of the list `members`, as JSON
 *   each.payments.3.amount     the field `amount` of row 3. A row is sent only if it is chosen, fifty rows a request
 *   each.payments.3.           chooses row 3, and adds the fields in its value, such as `partyId=…&obligationId=…`.
 *                              The last choice counts. `=…` is a plain value, for a list of ids
 *   each.payments.*.           chooses a row without a number, as the tick boxes of a table do
 *   each.payments.3.with       fields of row 3, written like a choice. It replaces the row's fields before it
 *   each..3.quantity.value     belongs to a row that is a request of its own, together with all fields outside the rows.
 *                              It is sent if it is chosen or has a quantity. `each..3.do` is its own mutation
 *   isOneRequest               sends all rows at once, where a second request would do the same thing twice
 *
 * What only one form needs belongs in its check: see `defineForm`.
 */
import { chunk, union } from 'es-toolkit';
import { parsedField, readText } from './form-text';

/** The most rows that are sent at once. */
const batchSize = 50;

type Field = readonly [name: string, value: FormDataEntryValue];
type Packed = Readonly<Record<string, string | readonly string[]>>;

interface Row {
  readonly list: string;
  readonly fields: readonly Field[];
  /** The fields that its choice adds. It is absent if the row is not chosen. */
  readonly choice?: readonly Field[];
}

/** The path in the mutation's input that the field with this name gets. */
export const pathInRequest = (name: string): string => name.replace(/^each\.+/, '');

/**
 * The requests that a form stands for. If it has rows and none is chosen, the rest is sent, and the API says what is
 * missing.
 */
export function splitIntoRequests(sentForm: FormData): FormData[] {
  const form = unpack(sentForm);
  copySameValues(form);
  fillEmptyFields(form);
  const { rows, shared } = findRows(form);
  if (rows.length === 0) return [form];
  const rowsPerRequest = form.has('isOneRequest') ? rows.length : batchSize;
  const requests = groupIntoRequests(rows, shared, rowsPerRequest);
  const key = readText(form, 'idempotencyKey');
  return requests.map((fields, index) => {
    const request = toForm(fields);
    // Each request gets its own idempotency key. If the form has no key, the request gets none, and the API refuses it.
    // A key such as "-0" would be the same for all forms without a key.
    request.set('idempotencyKey', key && `${key}-${index}`);
    return request;
  });
}

/** Applies the fields that begin with `same.`. It changes the given form. */
function copySameValues(form: FormData): void {
  for (const [name, sourceName] of fieldsAfter('same.', form)) form.set(name, form.get(sourceName as string) ?? '');
}

/** Applies the fields that begin with `else.`. It changes the given form. */
function fillEmptyFields(form: FormData): void {
  for (const [name, fallback] of fieldsAfter('else.', form)) {
    const isEmpty = readText(form, name).trim() === '';
    if (isEmpty) form.set(name, fallback);
  }
}

/** Returns the fields of each request. Every request also has the `shared` fields, which stand outside the rows. */
function groupIntoRequests(rows: readonly Row[], shared: readonly Field[], rowsPerRequest: number): Field[][] {
  const singleRows = rows.filter(isSentAlone);
  if (singleRows.length > 0) return singleRows.map(({ fields, choice = [] }) => [...fields, ...choice, ...shared]);
  return batchChosen(rows, rowsPerRequest).map((batch) => [...shared, ...batch]);
}

/** A row outside of any list is a request of its own, if it is chosen or has a quantity. */
function isSentAlone({ list, fields, choice }: Row): boolean {
  const isOutsideLists = list === '';
  const isChosen = choice !== undefined;
  return isOutsideLists && (isChosen || fields.some(isQuantity));
}

/** Adds the values of a ticked box `all.<name>` to the other ticks of its list. It changes the given form. */
export function withAllSelected(form: FormData): FormData {
  for (const [name, values] of fieldsAfter('all.', form)) {
    const ticks = union(Object.values(parsedField(values)).map(String), form.getAll(name));
    form.delete(name);
    for (const tick of ticks) form.append(name, tick);
  }
  chooseAllRows(form);
  return form;
}

/** The box itself is removed. So a refused form comes back with its rows ticked, and each can be unticked. */
function chooseAllRows(form: FormData): void {
  for (const [name, choice] of fieldsAfter('ifAll.', form)) {
    if (form.has('allRows')) form.set(name, choice);
    form.delete(`ifAll.${name}`);
  }
  form.delete('allRows');
}

export function toForm(fields: readonly Field[]): FormData {
  const form = new FormData();
  for (const [name, value] of fields) form.append(name, value);
  return form;
}

/** Returns a copy of the form without the fields whose names match. */
export const withoutFields = (form: FormData, pattern: RegExp): FormData =>
  toForm([...form].filter(([name]) => !pattern.test(name)));

/** The fields whose names begin with this prefix, without it. */
export const fieldsAfter = (prefix: string, form: FormData): Field[] =>
  [...form].filter(([name]) => name.startsWith(prefix)).map(([name, value]) => [name.slice(prefix.length), value]);

/** Turns the JSON in `packed.members` into fields such as `members.0.name`. */
function unpack(form: FormData): FormData {
  const lists = new Set(fieldsAfter('packed.', form).map(([list]) => list));
  if (lists.size === 0) return form;
  const unpackedForm = withoutFields(form, /^packed\./);
  for (const list of lists) {
    const rows = form.getAll(`packed.${list}`).flatMap((part) => parsedField(part) as Packed[]);
    for (const [index, row] of rows.entries())
      for (const [field, values] of Object.entries(row))
        for (const value of [values].flat()) unpackedForm.append(`${list}.${index}.${field}`, value);
  }
  return unpackedForm;
}

/** Matches a name such as `each.payments.3.amount`, and captures the list, the row's number and the field. */
const fieldOfRow = /^each\.([\w.]*?)\.(\d+)\.(.*)$/;

/** Separates the rows from the fields outside of them. */
function findRows(form: FormData): { readonly rows: readonly Row[]; readonly shared: readonly Field[] } {
  const rows = new Map<string, Row>();
  const shared: Field[] = [];
  for (const [index, [sentName, value]] of [...form].entries()) {
    // A row with `*` in place of a number is numbered by its position in the form.
    const name = sentName.replace(/^(each\.\w*)\.\*\.$/, `$1.${index}.`);
    const [, list = '', number, field = ''] = fieldOfRow.exec(name) ?? [];
    if (number === undefined) {
      shared.push([name, value]);
      continue;
    }
    const row = rows.get(number) ?? { list, fields: [] };
    const isEmptyChoice = field === '' && value === '';
    if (!isEmptyChoice) rows.set(number, addToRow(row, [field, value]));
  }
  return { rows: [...rows.values()], shared };
}

/** Returns the row with one more of the form's fields. The field's name is what follows the row's number. */
function addToRow(row: Row, [name, value]: Field): Row {
  if (name === 'with') return { ...row, fields: decodeFields(value) };
  const choosesRow = name === '';
  if (choosesRow) return { ...row, choice: decodeFields(value) };
  return { ...row, fields: [...row.fields, [name, value]] };
}

/** Reads the fields in a value such as `partyId=…&obligationId=…`. */
const decodeFields = (value: FormDataEntryValue): Field[] => [...new URLSearchParams(value as string)];

const isQuantity = ([name, value]: Field): boolean => name.endsWith('.value') && value !== '';

/** Returns the fields of the chosen rows in batches, each numbered from 0. Without such rows, it is one empty batch. */
function batchChosen(rows: readonly Row[], size: number): Field[][] {
  const chosenRows = rows.filter(({ choice }) => choice);
  const emptyBatch: Field[] = [];
  if (chosenRows.length === 0) return [emptyBatch];
  return chunk(chosenRows, size).map((batch) => batch.flatMap(numberRowFields));
}

/** Gives a row's fields their paths in the mutation's input, such as `payments.0.amount`. */
function numberRowFields({ list, fields, choice = [] }: Row, index: number): Field[] {
  const rowPath = `${list}.${index}`;
  return [...fields, ...choice].map(([name, value]) => {
    const isPlainValue = name === '';
    return [isPlainValue ? rowPath : `${rowPath}.${name}`, value];
  });
}
