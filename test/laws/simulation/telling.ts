// Prints a play as a story that a person can read.
import { formatMoney, getOrAdd, type Money } from '@jointly/kernel';
import type { Deed, Play } from './play';

const hiddenFields = new Set(['evidence', 'reason', 'clusterId', 'title', 'source', 'reference', 'said']);
const longestLine = 200;

/** Describes a command's input in few words. An instant is cut to its UTC date, and an id is shown without its field. */
function describeValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value).replace(/T[\d:.]+Z$/, '');
  if (Array.isArray(value)) return `[${value.map(describeValue).join('; ')}]`;
  if ('minor' in value) return formatMoney(value as Money);
  if ('currency' in value || 'value' in value) return Object.values(value).map(describeValue).join(' ');
  return Object.entries(value)
    .filter(([name]) => !hiddenFields.has(name))
    .map(([name, field]) => (name.endsWith('Id') ? describeValue(field) : `${name} ${describeValue(field)}`))
    .join(', ');
}

const describeDeed = ({ at, actor, type, data }: Deed): string =>
  `  ${at.slice(0, 10)} ${actor.replace(/^person_(of_)?/, '')}: ${type} ${describeValue(data)}`;

/** Describes a finding, followed by the steps and their accepted commands. Long ids become #1, #2 and so on. */
export function tell(finding: string, { story }: Play): string {
  const numbers = new Map<string, number>();
  const shorten = (text: string) =>
    text.replace(/_[\da-zA-Z-]{16,}/g, (id) => `#${getOrAdd(numbers, id, () => numbers.size + 1)}`);
  const lines = story.map((line) =>
    typeof line === 'string' ? line : shorten(describeDeed(line)).slice(0, longestLine),
  );
  return [shorten(finding), '', ...lines].join('\n');
}
