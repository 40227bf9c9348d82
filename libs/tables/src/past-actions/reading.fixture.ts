import type { ListChoices } from '../choices';
import { readList } from '../list/read-list';
import { pastActions } from './kind';
import type { ListedAction } from './meanings';

const names = ['Alder', 'Cedar', 'Damson', 'Total Bakery', 'María López'];
const namesakes = ['7', '8'].map((number) => ({ id: `Elm${number}`, name: 'Elm', memberNumber: `M-${number}` }));
const members = [...names.map((name) => ({ id: name, name })), ...namesakes];
const known = { currency: 'EUR', decimals: 2, members, suppliers: [{ id: 'mill', name: 'North Mill' }] };

/** Writes an action as "amount+costs: member quantity/amount/alone, …". */
function writeFigures({ amount = '', costs = '', parts }: ListedAction): string {
  const rows = parts.map((part) => `${part.memberId} ${[part.quantity, part.amount, part.alone].join('/')}`);
  return `${amount}+${costs}: ${rows.join(', ')}`;
}

export async function read(
  content: string | Uint8Array,
  given: Record<string, string> = {},
  { isPreview = false, ...more }: ListChoices & { isPreview?: boolean } = {},
) {
  const answers = Object.entries(given).map(([question, answer]) => ({ question, answer }));
  const reading = await readList(pastActions, {
    content,
    known: { ...known, isPreview },
    choices: { answers, ...more },
  });
  const { summary: actions = [], questions, rows } = reading;
  return {
    ...reading,
    actions,
    figures: actions.map(writeFigures),
    open: questions.flatMap(({ code, answer }) => (answer ? [] : code)),
    wrong: rows.flatMap(({ place, status, remarks }) => (status === 'WRONG' ? `${place} ${remarks[0]?.code}` : [])),
  };
}
