// The values with which a form begins. A form that replaces a record carries them in its field `firstValues`.
import { parsedField } from './form-text';

export const firstValuesField = 'firstValues';

/** One control of a form, as it is before anybody types. Each tick box of a list is one, under the list's name. */
export interface FirstValue {
  readonly name: string;
  /** Absent for a tick box that is not ticked, and for radio buttons without a choice. */
  readonly value: string | undefined;
  /** `fixed` values say which record the form is for. `hidden` ones belong to the record. */
  readonly kind: 'fixed' | 'hidden' | 'typed' | 'tick';
  readonly label?: string | undefined;
  /** The words for each value that can be chosen. */
  readonly options?: Readonly<Record<string, string>> | undefined;
  /** Set for a list that begins with its first option, because the record has no value for it. */
  readonly isPreset?: boolean;
}

/** Whether the field chooses an id: in a list that the record has no value for, or with a tick box in a row. */
function choosesSubject({ name, kind, isPreset }: FirstValue): boolean {
  if (!name.endsWith('Id')) return false;
  const isTickInRow = kind === 'tick' && /\.\d+\./.test(name);
  return isPreset === true || isTickInRow;
}

/**
 * Whether the person chooses in the form what it is about, such as a member or the deliveries of a lot. Its values are
 * then only suggestions for a new record, and nothing is merged into it.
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
