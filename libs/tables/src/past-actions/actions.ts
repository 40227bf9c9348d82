// Joins the lines of a list to actions. Lines with the same kind, day, title, party and reference are one action,
// if the list has a row for each member.
// In a line's value, `head` names the action, `whole` has the figures of the whole action, and `parts` has those of
// each participant. `tryLines` returns undefined if a step refuses a line or waits for an answer.
import { groupBy } from 'es-toolkit';
import { tryLines } from '../list/read-lines';
import { calculateAmounts } from './amounts';
import type { Head, ListedAction, PastActionsKnown, ReadLine } from './meanings';
import { joinPayers } from './payers';
import { refuseRepeats, twinNumberer } from './repeats';
import { separateFigures } from './scope';
import { separateTax } from './tax';
import { convertPrices, findOnlyUnit } from './units';

const toActionKey = ({ kind, isDebtOnly, day, title, supplierId, partyMemberId, party, reference }: Head): string =>
  JSON.stringify(
    [isDebtOnly ? 'DEBT' : kind, day, title, supplierId ?? partyMemberId ?? party, reference].map((text) =>
      text.replace(/\.$/, ''),
    ),
  )
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(' ', '');

/** Returns the one action of these lines, or none if no member took part. A cost without participants is refused. */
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
  // `separateFigures` decides which figures are about the whole action, and which about one member. `separateTax` takes
  // the tax out of them. A question or a fault is reported on the `first` line.
  const stated = separateTax(first, separateFigures(first, lines), known);
  const amounts = calculateAmounts(first, stated, known.decimals);
  for (const line of lines.slice(1)) if (!line.value.parts[0]?.memberId) line.skip('NO_PART');
  return [{ ...head, ...amounts, unit, payers, place: first.place }];
}

export function joinToActions(allLines: readonly ReadLine[], known: PastActionsKnown): ListedAction[] {
  const linesByKey = groupBy(allLines, ({ value }) => toActionKey(value.head));
  return Object.values(linesByKey).flatMap((lines) => {
    if (lines.some(({ table }) => table.has('member'))) return tryLines(lines, () => toAction(lines, known)) ?? [];
    // Here each row is a whole action. Rows with the same key get numbered titles, such as "Van hire (2)".
    const withNumberedTitle = twinNumberer((action) => toActionKey(action) in linesByKey);
    return lines.flatMap(
      (line) => tryLines([line], () => toAction([line], known).map((action) => withNumberedTitle(line, action))) ?? [],
    );
  });
}
