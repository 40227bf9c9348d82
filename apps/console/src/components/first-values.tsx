// Two people may edit the same record at the same time. So a guarded form also sends the values with
// which it began, its "first values". From them, `mergeChanges` tells what this person changed and what somebody else
// changed meanwhile. This file collects the first values while the form's fields are rendered.
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import {
  choosesSubject,
  entersNewRecord,
  firstValuesField,
  readFirstValues,
  subjectField,
  writeFirstValues,
  type FirstValue,
} from '../forms/first-values';
import { useVisit } from '../visit';

/** The list to which fields add their first values. Only a guarded form provides one. */
export const FirstValuesContext = createContext<FirstValue[] | undefined>(undefined);

/**
 * Returns the function with which a field notes its first value. In an unguarded form, it does nothing.
 */
export function useFirstValues(): (value: FirstValue) => void {
  const values = useContext(FirstValuesContext);
  return (value) => void values?.push(value);
}

/** Its fields are sent as the person saw them, such as the version of the terms to which they agree. */
export const Unmerged = ({ children }: { readonly children: ComponentChildren }) => (
  <FirstValuesContext.Provider value={undefined}>{children}</FirstValuesContext.Provider>
);

/** Notes the saved value of a field that stands outside of its form, so that the field is merged too. */
export function OutsideField(field: Pick<FirstValue, 'name' | 'label' | 'value'>) {
  useFirstValues()({ ...field, kind: 'typed' });
  return null;
}

interface FirstValuesProps {
  readonly values: readonly FirstValue[];
  /** Set if the form is shown again as it was typed. It then keeps the values with which it began. */
  readonly sentForm: FormData | undefined;
}

/** The hidden field that carries the collected values. It has to be rendered after all other fields. */
export function FirstValuesField({ values, sentForm }: FirstValuesProps) {
  const { onForm } = useVisit();
  onForm?.(values);
  // If the person chooses in the form what it is about, the form enters a new record, and there is nothing to merge.
  if (entersNewRecord(values)) {
    const list = values.find((field) => field.options && choosesSubject(field));
    return list ? <input type="hidden" name={subjectField} value={list.name} /> : null;
  }
  const earlierValues = sentForm ? readFirstValues(sentForm) : [];
  const earlierNames = new Set(earlierValues.map(({ name }) => name));
  const addedValues = values.filter(({ name }) => !earlierNames.has(name));
  return <input type="hidden" name={firstValuesField} value={writeFirstValues([...earlierValues, ...addedValues])} />;
}
