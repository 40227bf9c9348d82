// Paths name the fields of an input, such as "targets.0.every". In a pattern, * stands for each row of a list.

type Fields = Readonly<Record<string, unknown>>;

const hasFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

export const findValueAt = (input: unknown, path: string): unknown =>
  path.split('.').reduce((value, name) => (hasFields(value) ? value[name] : undefined), input);

/** Lists the fields that an input leaves out. A field that is null does not count, nor one of an absent object. */
export function listAbsentFields(input: unknown, pattern: string): string[] {
  if (!hasFields(input)) return [];
  const [first = '', ...rest] = pattern.split('.');
  if (rest.length === 0) return input[first] === undefined ? [first] : [];
  const names = first === '*' ? Object.keys(input) : [first];
  return names.flatMap((name) => listAbsentFields(input[name], rest.join('.')).map((path) => `${name}.${path}`));
}

/** Returns a copy of the input with this value. The object that gets the field must exist. */
export function withValueAt<Input extends object>(input: Input, path: string, value: unknown): Input {
  const [name = '', ...rest] = path.split('.');
  const inner = rest.length === 0 ? value : withValueAt(findValueAt(input, name) as object, rest.join('.'), value);
  return Object.assign(Array.isArray(input) ? [] : {}, input, { [name]: inner });
}
