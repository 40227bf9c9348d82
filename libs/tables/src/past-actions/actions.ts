// Joins the lines of a list to actions. Lines with the same kind, day, title, party and reference are one action.
import { groupBy } from 'es-toolkit';
import { Unanswered } from '../list/report';
import { endOfLine } from '../list/table';
import { isMeasured, namesMeasure } from '../units';
import { calculateAmounts } from './amounts';
import type { Head, ListedAction, ReadLine } from './meanings';
import { separateFigures } from './scope';

const longestUnit = 20;

const nameAction = ({ kind, day, title, supplierId, partyMemberId, party, reference }: Head): string =>
  JSON.stringify([kind, day, title, supplierId ?? partyMemberId ?? party, reference])
    .toLowerCase()
    .replaceAll(' ', '');

/** Refuses each line that repeats a member of its action. Where members have columns, an action has one line. */
function refuseRepeats(lines: readonly ReadLine[]): void {
  const places = new Map<string, string>();
  for (const line of lines) {
    const key = line.text('member') ? line.value.parts[0]?.memberId : 'action';
    if (!key) continue;
    const first = places.get(key);
    if (first) line.refuse(key === 'action' ? 'ACTION_REPEATED' : 'MEMBER_REPEATED', 'title', { first });
    else places.set(key, line.place);
  }
  if (lines.some(({ status }) => status === 'WRONG')) throw endOfLine;
}

/** "KG." becomes "kg". */
function tidyUnit(text: string): string {
  const unit = text.replaceAll(/[Ａ-ｚ]/g, (letter) => letter.normalize('NFKC')).replace(/\.$/, '');
  return isMeasured(unit) ? unit.toLowerCase() : unit;
}

const withoutPlural = (unit: string): string => unit.toLowerCase().replace(/(?<=..)s$/, '');

function findOnlyUnit(first: ReadLine, lines: readonly ReadLine[]): string | undefined {
  const [unit] = lines.flatMap(({ value }) => value.units).map(tidyUnit);
  if (!unit) return undefined;
  if (unit.length > longestUnit) throw first.refuse('TEXT_TOO_LONG', 'unit', { most: longestUnit });
  const differs = (name: string) => withoutPlural(name) !== withoutPlural(unit) && !namesMeasure(name, { unit });
  for (const line of lines) {
    const text = line.value.units.map(tidyUnit).find(differs);
    if (text) throw line.refuse('UNITS_DIFFER', 'unit', { text, unit });
  }
  return unit;
}

function toAction(first: ReadLine, lines: readonly ReadLine[], decimals: number): ListedAction[] {
  const { head, whole } = first.value;
  const hasMembers = lines.some(({ value }) => value.parts.some(({ memberId }) => memberId));
  if (!hasMembers) {
    if ((whole.amount ?? whole.total) && lines.every(({ value }) => value.parts.length === 0))
      throw first.refuse('NO_SHARES');
    for (const line of lines) line.skip('NO_PART');
    return [];
  }
  refuseRepeats(lines);
  const unit = findOnlyUnit(first, lines);
  const amounts = calculateAmounts(first, separateFigures(first, lines), decimals);
  for (const line of lines.slice(1)) if (!line.value.parts[0]?.memberId) line.skip('NO_PART');
  return [{ ...head, ...amounts, unit, place: first.place }];
}

export function joinToActions(allLines: readonly ReadLine[], decimals: number): ListedAction[] {
  return Object.values(groupBy(allLines, ({ value }) => nameAction(value.head))).flatMap((lines) => {
    try {
      return lines[0] ? toAction(lines[0], lines, decimals) : [];
    } catch (error) {
      if (error instanceof Unanswered) for (const line of lines) line.wait(error.remark);
      else if (error !== endOfLine) throw error;
      return [];
    }
  });
}
