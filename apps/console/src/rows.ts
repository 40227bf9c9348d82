// Splits forms with many rows into the requests that the API takes.
import { parsedField, textIn } from './form-text';

/** The most rows that are sent at once. */
const batchSize = 50;

type Field = readonly [name: string, value: FormDataEntryValue];
type Packed = Readonly<Record<string, string | readonly string[]>>;

const rowsIn = (parts: readonly string[]): Packed[] => parts.flatMap((part) => parsedField(part) as Packed[]);

/** Turns a long list, sent as JSON in fields such as `packed.members`, into fields of the form. */
function unpacked(form: FormData): FormData {
  const packed = new Set([...form.keys()].filter((name) => name.startsWith('packed.')));
  if (packed.size === 0) return form;
  const whole = new FormData();
  for (const [name, value] of form) if (!packed.has(name)) whole.append(name, value);
  for (const name of packed)
    for (const [index, row] of rowsIn(form.getAll(name) as string[]).entries())
      for (const [field, values] of Object.entries(row))
        for (const value of [values].flat()) whole.append(`${name.slice('packed.'.length)}.${index}.${field}`, value);
  return whole;
}

/** "Select all" in a table is a field such as `all.personIds`, with all values of `personIds` as JSON. */
export function withAllSelected(form: FormData): FormData {
  for (const [name, values] of [...form].filter(([one]) => one.startsWith('all.'))) {
    const field = name.slice('all.'.length);
    form.delete(field);
    for (const value of Object.values(parsedField(values))) form.append(field, String(value));
  }
  return form;
}

interface Row {
  readonly list: string;
  readonly fields: readonly Field[];
  /** What was chosen last for this row. */
  readonly choice?: readonly Field[];
}

/** A name that is not in the list. The API refuses it. */
const unknownParty = 'party.kind=MEMBER&party.id=unknown';

/**
 * The requests for a form. A form without rows is one request. The name of a field says how it is treated:
 *
 * - `each.payments.3.amount` is the field `amount` of row 3 in the list `payments`. Fifty rows are sent at once.
 * - `each.payments.3.` is what the person chose for this row, as a query string such as `partyId=…&obligationId=…`, or
 *   `=…` for a plain value such as an id. Rows without a choice are left out. If no row has one, the rest of the form
 *   is sent, and the API refuses it.
 * - `each.payments.*.` is such a choice without a number. It can repeat, as the tick boxes of a table do.
 * - `each.payments.3.with` has further fields of the row, also as a query string. It must precede the fields that a
 *   person fills in, since it replaces earlier ones.
 * - `each.agenda.3.ifFilled` is the choice for a row in which the person has filled in anything.
 * - `each.payments.3.who` is a name that the person typed. It is looked up in the field `parties`.
 * - `each..3.quantity.value` belongs to a row that is a request of its own, with all fields outside the rows. Rows
 *   without a quantity or a choice are left out. `each..3.do` is the row's own mutation, if it is not the form's.
 * - `isOneRequest` sends all rows at once, where a second request would do the same thing twice.
 * - `same.price.unit` contains the name of another field, and `price.unit` gets the value of that field.
 * - `else.payments.0.reference` is what `payments.0.reference` gets if the person left it empty.
 */
export function requestsIn(sent: FormData): FormData[] {
  const form = unpacked(sent);
  for (const [name, source] of [...form])
    if (name.startsWith('same.')) form.set(name.slice('same.'.length), form.get(source as string) ?? '');
  for (const [name, value] of [...form])
    if (name.startsWith('else.') && isEmpty(form.get(name.slice('else.'.length))))
      form.set(name.slice('else.'.length), value);
  const parties = parsedField(textIn(form, 'parties') || '{}') as Readonly<Record<string, string>>;
  // Returns an empty text if nothing was chosen, and undefined for a field that contains no choice.
  const choiceOf = (field: string | undefined, value: string): string | undefined =>
    field === '' ? value : field === 'who' ? value && (parties[value.trim()] ?? unknownParty) : undefined;
  const rows = new Map<string, Row>();
  const shared: Field[] = [];
  for (const [place, [sentName, value]] of [...form].entries()) {
    const name = sentName.replace(/^(each\.\w*)\.\*\.$/, `$1.${place}.`);
    const [, list, row, field] = /^each\.([\w.]*?)\.(\d+)\.(.*)$/.exec(name) ?? [];
    if (list === undefined || row === undefined) {
      if (name !== 'parties') shared.push([name, value]);
      continue;
    }
    const known = rows.get(row) ?? { list, fields: [] };
    const choice = choiceOf(field, value as string);
    if (field === 'with') rows.set(row, { ...known, fields: [...new URLSearchParams(value as string)] });
    else if (choice) rows.set(row, { ...known, choice: [...new URLSearchParams(choice)] });
    else if (choice === undefined) rows.set(row, { ...known, fields: [...known.fields, [field!, value]] });
  }
  if (rows.size === 0) return [form];
  // Without a key the API refuses the request. A made-up one would be the same for every such form.
  const key = (place: number) => textIn(form, 'idempotencyKey') && `${textIn(form, 'idempotencyKey')}-${place}`;
  const separateRows = [...rows.values()].filter(
    ({ list, fields, choice }) => list === '' && (choice ?? fields.some(isFilled)),
  );
  if (separateRows.length > 0)
    return separateRows.map(({ fields, choice = [] }, place) => formOf([...fields, ...choice, ...shared], key(place)));
  const size = form.has('isOneRequest') ? rows.size : batchSize;
  const chosen = [...rows.values()]
    .map(chosenIfFilled)
    .flatMap(({ list, fields, choice }) => (choice ? [[list, [...fields, ...choice]] as const] : []));
  const batches = Array.from({ length: Math.ceil(chosen.length / size) || 1 }, (_, batch) =>
    chosen.slice(batch * size, (batch + 1) * size),
  );
  return batches.map((batch, place) => formOf([...shared, ...batch.flatMap(namedByPlace)], key(place)));
}

function chosenIfFilled(row: Row): Row {
  const choice = row.fields.find(([name]) => name === 'ifFilled');
  const fields = row.fields.filter((field) => field !== choice);
  if (!choice || fields.every(([, value]) => isEmpty(value))) return row;
  return { ...row, fields, choice: [...new URLSearchParams(choice[1] as string)] };
}

const isEmpty = (value: FormDataEntryValue | null): boolean => typeof value !== 'string' || value.trim() === '';

const isFilled = ([name, value]: Field): boolean => name.endsWith('.value') && value !== '';

/** The fields of a row, named by its place in the list. */
const namedByPlace = ([list, fields]: readonly [list: string, fields: readonly Field[]], row: number): Field[] =>
  fields.map(([name, value]) => [name === '' ? `${list}.${row}` : `${list}.${row}.${name}`, value]);

function formOf(fields: readonly Field[], idempotencyKey: string): FormData {
  const form = new FormData();
  for (const [name, value] of fields) form.append(name, value);
  form.set('idempotencyKey', idempotencyKey);
  return form;
}
