// The first values of a form are the values with which it begins. A guarded form carries them in its
// hidden field `firstValues`. The server uses them to tell the person's changes from those that others made meanwhile.
import { parsedField } from './form-text';

export const firstValuesField = 'firstValues';

/** A form that enters a new record has this field instead. It names a list in which the record's subject is chosen. */
export const subjectField = 'subjectField';

/** One control of a form, as it is before anybody types. Tick boxes that share a name each have an entry. */
export interface FirstValue {
  readonly name: string;
  /** Absent for a tick box that is not ticked, and for radio buttons without a choice. */
  readonly value: string | undefined;
  /**
   * A `fixed` value says which record the form is for. A `hidden` value belongs to the record, but is not shown.
   * `tick` is a tick box, and `typed` is any other field that people fill in.
   */
  readonly kind: 'fixed' | 'hidden' | 'typed' | 'tick';
  readonly label?: string | undefined;
  /** The words for each value that can be chosen. */
  readonly options?: Readonly<Record<string, string>> | undefined;
  /** Set for a drop-down list that begins with its first option, because the record has no value for the field. */
  readonly isPreset?: boolean;
}

/** Whether the person chooses an id in this field, either in a preset drop-down list or with a tick box in a row. */
export function choosesSubject({ name, kind, isPreset }: FirstValue): boolean {
  if (!name.endsWith('Id')) return false;
  const isTickInRow = kind === 'tick' && /\.\d+\./.test(name);
  return isPreset === true || isTickInRow;
}

/**
 * Whether the form enters a new record. It does if the person chooses the record's subject in the form, such as a
 * member or the deliveries of a lot. The first values are then only suggestions, and nothing is merged into the form.
 */
export const entersNewRecord = (values: readonly FirstValue[]): boolean => values.some(choosesSubject);

export const writeFirstValues = (values: readonly FirstValue[]): string =>
  JSON.stringify(values.map(({ name, kind, value }) => [name, kind, value]));

/** Reads what `writeFirstValues` wrote. The JSON comes from a browser, so it may have any shape. */
export function readFirstValues(form: FormData): FirstValue[] {
  return Object.values(parsedField(form.get(firstValuesField) ?? '[]')).map((entry: unknown) => {
    const [name, kind, value] = Object.values(Object(entry) as object) as unknown[];
    return {
      name: String(name),
      kind: kind as FirstValue['kind'],
      value: typeof value === 'string' ? value : undefined,
    };
  });
}
