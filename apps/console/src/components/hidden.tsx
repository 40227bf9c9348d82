import { isUndefined, omitBy } from 'es-toolkit';
import { useFirstValues } from './first-values';

interface HiddenProps {
  readonly values?: Readonly<Record<string, string | number | undefined>> | undefined;
  /** Whether the values say which record the form is for. */
  readonly isFixed?: boolean;
}

/** A hidden field for each value that is defined. Like every field, each notes the value with which the form began. */
export function Hidden({ values = {}, isFixed }: HiddenProps) {
  const noteFirstValue = useFirstValues();
  const fields = Object.entries(omitBy(values, isUndefined));
  for (const [name, value] of fields)
    noteFirstValue({ name, value: String(value), kind: isFixed ? 'fixed' : 'hidden' });
  return fields.map(([name, value]) => <input type="hidden" {...{ name, value }} />);
}
