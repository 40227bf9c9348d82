// Two people may edit the same record at the same time. So a form that replaces a record also sends the values with
// which it began, its "first values". From them, `mergeChanges` tells what this person changed and what somebody else
// changed meanwhile. This file collects the first values while the form's fields are rendered.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import {
  entersNewRecord,
  firstValuesField,
  readFirstValues,
  writeFirstValues,
  type FirstValue,
} from '../forms/first-values';
import { useVisit } from '../visit';

/** The list to which fields add their first values. Only a form that replaces a record provides one. */
export const FirstValuesContext = createContext<FirstValue[] | undefined>(undefined);

/**
 * Returns the function with which a field notes its first value. In a form that replaces no record, it does nothing.
 */
export function useFirstValues(): (value: FirstValue) => void {
  const values = useContext(FirstValuesContext);
  return (value) => void values?.push(value);
}

/**
 * The hidden field that carries the collected values. It has to be rendered after all other fields. A refused form,
 * which is shown again as it was typed, keeps the values with which it began.
 */
export function FirstValuesField({ values }: { readonly values: readonly FirstValue[] }) {
  const { refused, onForm } = useVisit();
  // If the person chooses in the form what it is about, the form enters a new record, and there is nothing to merge.
  if (entersNewRecord(values)) return null;
  onForm?.(values);
  const earlierValues = refused ? readFirstValues(refused.form) : [];
  const earlierNames = new Set(earlierValues.map(({ name }) => name));
  const addedValues = values.filter(({ name }) => !earlierNames.has(name));
  return <input type="hidden" name={firstValuesField} value={writeFirstValues([...earlierValues, ...addedValues])} />;
}
