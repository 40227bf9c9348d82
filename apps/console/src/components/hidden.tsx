import { isUndefined, omitBy } from 'es-toolkit';
import { useFirstValues } from './first-values';

interface HiddenProps {
  readonly values?: Readonly<Record<string, string | number | undefined>> | undefined;
  /** Whether the values say which record the form is for. */
  readonly isFixed?: boolean;
}

export function Hidden({ values = {}, isFixed }: HiddenProps) {
  const noteFirstValue = useFirstValues();
  const given = Object.entries(omitBy(values, isUndefined));
  for (const [name, value] of given) noteFirstValue({ name, value: String(value), kind: isFixed ? 'fixed' : 'hidden' });
  return given.map(([name, value]) => <input type="hidden" {...{ name, value }} />);
}
