// Joins the lines of a list to actions. Lines with the same kind, day, title, party and reference are one action.
import { groupBy, uniq } from 'es-toolkit';
import { Unanswered } from '../list/report';
import { endOfLine } from '../list/table';
import { isMeasured, namesMeasure } from '../units';
import { calculateAmounts } from './amounts';
import type { Head, ListedAction, PastActionsKnown, ReadLine } from './meanings';
import { refuseRepeats } from './repeats';
import { separateFigures } from './scope';
import { separateTax } from './tax';

const longestUnit = 20;

const nameAction = ({ kind, day, title, supplierId, partyMemberId, party, reference }: Head): string =>
  JSON.stringify([kind, day, title, supplierId ?? partyMemberId ?? party, reference])
    .toLowerCase()
    .replaceAll(' ', '');

/** "KG." becomes "kg". */
function tidyUnit(text: string): string {
  const unit = text.replaceAll(/[Ａ-ｚ]/g, (letter) => letter.normalize('NFKC')).replace(/\.$/, '');
  return isMeasured(unit) ? unit.toLowerCase() : unit;
}

const withoutPlural = (unit: string): string => unit.toLowerCase().replace(/(?<=..)s$/, '');

function findOnlyUnit(first: ReadLine, lines: readonly ReadLine[]): string | undefined {
  const [unit] = uniq(lines.flatMap(({ value }) => value.units)).map(tidyUnit);
  if (!unit) return undefined;
  if (unit.length > longestUnit) throw first.refuse('TEXT_TOO_LONG', 'unit', { most: longestUnit });
  const differs = (name: string) => withoutPlural(name) !== withoutPlural(unit) && !namesMeasure(name, { unit });
  for (const line of lines) {
    const text = uniq(line.value.units).map(tidyUnit).find(differs);
    if (text) throw line.refuse('UNITS_DIFFER', 'unit', { text, unit });
  }
  return unit;
}

function toAction(first: ReadLine, lines: readonly ReadLine[], known: PastActionsKnown): ListedAction[] {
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
  const stated = separateTax(first, separateFigures(first, lines), known);
  const amounts = calculateAmounts(first, stated, known.decimals);
  for (const line of lines.slice(1)) if (!line.value.parts[0]?.memberId) line.skip('NO_PART');
  return [{ ...head, ...amounts, unit, place: first.place }];
}

export function joinToActions(allLines: readonly ReadLine[], known: PastActionsKnown): ListedAction[] {
  return Object.values(groupBy(allLines, ({ value }) => nameAction(value.head))).flatMap((lines) => {
    try {
      return lines[0] ? toAction(lines[0], lines, known) : [];
    } catch (error) {
      if (error instanceof Unanswered) for (const line of lines) line.wait(error.remark);
      else if (error !== endOfLine) throw error;
      return [];
    }
  });
}
