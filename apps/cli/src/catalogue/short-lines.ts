const lineWidth = 160;

/** Writes JSON in which a list or an object is on one line if it fits, and otherwise has a line for each of its parts. */
export function toShortLines(value: unknown, indent = '', label = ''): string {
  const oneLine = `${indent}${label}${JSON.stringify(value)}`;
  if (oneLine.length <= lineWidth || typeof value !== 'object' || value === null) return oneLine;
  const isList = Array.isArray(value);
  const lines = Object.entries(value)
    .filter(([, part]) => part !== undefined)
    .map(([key, part]) => toShortLines(part, `${indent}  `, isList ? '' : `${JSON.stringify(key)}: `));
  const [opening, closing] = isList ? '[]' : '{}';
  return `${indent}${label}${opening}\n${lines.join(',\n')}\n${indent}${closing}`;
}
