// Joins the lines of a list to actions. Lines with the same kind, day, title, party and reference are one action,
// if the list has a row for each member.
import { groupBy } from 'es-toolkit';
import { tryLines } from '../list/read-lines';
import { calculateAmounts } from './amounts';
import type { Head, ListedAction, PastActionsKnown, ReadLine } from './meanings';
import { joinPayers } from './payers';
import { refuseRepeats, twinNumberer } from './repeats';
import { separateFigures } from './scope';
import { separateTax } from './tax';
import { convertPrices, findOnlyUnit } from './units';

const nameAction = ({ kind, isDebtOnly, day, title, supplierId, partyMemberId, party, reference }: Head): string =>
  JSON.stringify(
    [isDebtOnly ? 'DEBT' : kind, day, title, supplierId ?? partyMemberId ?? party, reference].map((text) =>
      text.replace(/\.$/, ''),
    ),
  )
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(' ', '');

function toAction(lines: readonly ReadLine[], known: PastActionsKnown): ListedAction[] {
  const [first] = lines;
  if (!first) return [];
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
  for (const line of lines)
    for (const figures of [line.value.whole, ...line.value.parts])
      convertPrices(line, figures, line.value.priceUnits, unit);
  const payers = joinPayers(lines);
  const stated = separateTax(first, separateFigures(first, lines), known);
  const amounts = calculateAmounts(first, stated, known.decimals);
  for (const line of lines.slice(1)) if (!line.value.parts[0]?.memberId) line.skip('NO_PART');
  return [{ ...head, ...amounts, unit, payers, place: first.place }];
}

export function joinToActions(allLines: readonly ReadLine[], known: PastActionsKnown): ListedAction[] {
  const linesByName = groupBy(allLines, ({ value }) => nameAction(value.head));
  return Object.values(linesByName).flatMap((lines) => {
    if (lines.some(({ table }) => table.has('member'))) return tryLines(lines, () => toAction(lines, known)) ?? [];
    const number = twinNumberer((action) => nameAction(action) in linesByName);
    return lines.flatMap(
      (line) => tryLines([line], () => toAction([line], known).map((action) => number(line, action))) ?? [],
    );
  });
}
