// Collects the values with which a form begins, while its fields are rendered. See `mergeChanges`.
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
  if (entersNewRecord(values)) return null;
  onForm?.(values);
  const earlier = refused ? readFirstValues(refused.form) : [];
  const earlierNames = new Set(earlier.map(({ name }) => name));
  const added = values.filter(({ name }) => !earlierNames.has(name));
  return <input type="hidden" name={firstValuesField} value={writeFirstValues([...earlier, ...added])} />;
}
