// A member can have several rows in one action, such as for a second order. A row can also be there twice by mistake.
// `line.ask` returns the person's answer. Without one, it throws, and the row waits until the list is read again.
// `line.refuse` marks a row as wrong, and returns `endOfLine`. `tryLines` catches both errors.
import { groupBy, isEqual, uniqBy } from 'es-toolkit';
import { wordsOf } from '../headings';
import { tryLines } from '../list/read-lines';
import { endOfLine } from '../list/table';
import { sumOf } from './figures';
import type { ListedAction, ReadLine } from './meanings';

/**
 * Asks whether a member's further row is to be added to its earlier ones. Rows can be added only if they state the same
 * kinds of figure. A row with equal figures or from another table may be a copy, and gets a separate question.
 */
function isAdded(line: ReadLine, earlier: readonly ReadLine[]): boolean {
  const [part = {}] = line.value.parts;
  const listFilledFields = ({ value }: ReadLine) =>
    value.parts.flatMap(({ quantity, amount, alone }) => [quantity, amount, alone].map(Boolean));
  if (!earlier.every((twin) => isEqual(listFilledFields(twin), listFilledFields(line)))) return false;
  const mayBeCopy = earlier.some(({ table, value }) => table !== line.table || isEqual(value.parts[0], part));
  const code = mayBeCopy ? 'MEMBER_TWICE:COPY' : 'MEMBER_TWICE';
  return line.ask(code, ['ADD', 'CORRECT'], 'member') === 'ADD';
}

/**
 * Checks the lines of one action. Only one of them may be without a member, and so be about the whole action. A
 * member's further line is refused unless it is to be added. After a refusal, `endOfLine` ends the reading of the
 * action.
 * @throws Unanswered
 */
export function refuseRepeats(lines: readonly ReadLine[]): void {
  const linesByKey = new Map<string, ReadLine[]>();
  for (const line of lines) {
    const key = line.text('member') ? line.value.parts[0]?.memberId : 'action';
    if (!key) continue;
    const earlier = linesByKey.get(key) ?? [];
    const first = earlier[0]?.place;
    if (first && key === 'action') line.refuse('ACTION_REPEATED', 'title', { first });
    else if (first && !isAdded(line, earlier)) line.refuse('MEMBER_REPEATED', 'title', { first });
    else linesByKey.set(key, [...earlier.slice(-20), line]);
  }
  if (lines.some(({ status }) => status === 'WRONG')) throw endOfLine;
}

/**
 * Returns the function that numbers actions with the same day and title, as in "Van hire (2)", since records have to
 * differ. It asks about one that may be a copy, because it has the same figures or stands in another table.
 * @param isListed whether the list itself has an action of this name. "Van", "Van" and "Van (2)" make the second "Van (3)".
 */
export function twinNumberer(isListed: (action: ListedAction) => boolean) {
  let first: ReadLine | undefined;
  let number = 1;
  const seen = new Set<string>();
  function withNextNumber(action: ListedAction): ListedAction {
    number++;
    const numbered = { ...action, title: `${action.title.slice(0, 190)} (${number})` };
    return isListed(numbered) ? withNextNumber(action) : numbered;
  }
  return (line: ReadLine, action: ListedAction): ListedAction => {
    const figures = JSON.stringify([action.amount, action.parts]);
    if (first && (seen.has(figures) || first.table !== line.table)) {
      const mayAsk = line.table.report.mayAsk('ACTION_TWICE');
      if (!mayAsk || line.ask('ACTION_TWICE', ['ADD', 'CORRECT'], 'title') !== 'ADD')
        throw line.refuse('ACTION_REPEATED', 'title', { first: first.place });
    }
    seen.add(figures);
    first ??= line;
    return line === first ? action : withNextNumber(action);
  };
}

/**
 * Asks about an invoice whose rows have no prices and all the same cost. "Flour 90" and "Salt 90" may cost 90 each
 * (GOOD), or 90 together (INVOICE). In the second case a row is refused, since its own cost is unknown.
 */
export function checkInvoiceCosts(lines: readonly ReadLine[]): void {
  const unpriced = lines.filter((line) => line.value.head.party && line.value.head.reference && !line.text('price'));
  const invoices = groupBy(unpriced, ({ value: { head } }) => `${head.day} ${head.party} ${head.reference}`);
  const costOf = (line: ReadLine) => line.text('amount') || line.text('total');
  for (const goods of Object.values(invoices).map((rows) => rows.filter(costOf))) {
    const [first, second] = uniqBy(goods, ({ value }) => wordsOf(value.head.title));
    if (!first || !second || uniqBy(goods, costOf).length > 1) continue;
    const at = first.text('amount') ? 'amount' : 'total';
    tryLines([second], () => {
      if (second.ask('INVOICE_COST', ['GOOD', 'INVOICE'], at) === 'INVOICE') throw second.refuse('NO_ACTION_AMOUNT');
    });
  }
}

export const addUpByMember = (allParts: ListedAction['parts']): ListedAction['parts'] =>
  Object.entries(groupBy(allParts, ({ memberId }) => memberId ?? '')).map(([memberId, parts]) => {
    function add(meaning: 'quantity' | 'amount' | 'alone'): string | undefined {
      if (parts.length === 1) return parts[0]?.[meaning];
      return parts.every((part) => part[meaning]) ? sumOf(parts, meaning).toFixed() : undefined;
    }
    return { memberId, quantity: add('quantity'), amount: add('amount'), alone: add('alone') };
  });
