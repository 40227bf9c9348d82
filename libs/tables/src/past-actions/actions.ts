// Joins the lines of a list to actions. Lines with the same kind, day, title, party and reference are one action,
// if the list has a row for each member.
// In a line's value, `head` names the action, `whole` has the figures of the whole action, and `parts` has those of
// each participant. `tryLines` returns undefined if a step refuses a line or waits for an answer.
import { groupBy, partition } from 'es-toolkit';
import { tryLines } from '../list/read-lines';
import { calculateAmounts } from './amounts';
import type { Head, ListedAction, PastActionsKnown, ReadLine } from './meanings';
import { joinPayers } from './payers';
import { refuseRepeats, twinNumberer } from './repeats';
import { separateFigures } from './scope';
import { bears, shareCosts, type Bearer } from './shared-costs';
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
function toAction(lines: readonly ReadLine[], costs: readonly ReadLine[], known: PastActionsKnown): Bearer[] {
  const [first] = lines;
  if (!first) return [];
  const { head, whole } = first.value;
  const parts = lines.flatMap(({ value }) => value.parts);
  if (parts.some(({ memberId }) => memberId)) return [calculateAction(first, lines, known)];
  if ((whole.amount ?? whole.total) && parts.length === 0) throw first.refuse('NO_SHARES');
  // An action of outsiders is not recorded, but takes its part of a shared cost.
  const bearsCost = parts.length > 0 && costs.some((cost) => bears(head, cost));
  const bearers = bearsCost ? [calculateAction(first, lines, known)] : [];
  for (const line of lines) line.skip('NO_PART');
  return bearers;
}

function calculateAction(first: ReadLine, lines: readonly ReadLine[], known: PastActionsKnown): Bearer {
  const { head } = first.value;
  refuseRepeats(lines);
  const unit = findOnlyUnit(first, lines);
  for (const line of lines)
    for (const figures of [line.value.whole, ...line.value.parts])
      convertPrices(line, figures, line.value.priceUnits, unit);
  const payers = joinPayers(lines);
  // `separateFigures` decides which figures are about the whole action, and which about one member. `separateTax` takes
  // the tax out of them. A question or a fault is reported on the `first` line.
  const stated = separateTax(first, separateFigures(first, lines), known);
  const { goods, membersPart, ...amounts } = calculateAmounts(first, stated, known.decimals);
  for (const line of lines.slice(1)) if (!line.value.parts[0]?.memberId) line.skip('NO_PART');
  const action = { ...head, ...amounts, unit, payers, place: first.place };
  const taxRate = stated.parts[0]?.taxRate ?? stated.whole.taxRate;
  return { action, goods, membersPart, taxRate, payer: first.text('payer') };
}

const hasMembers = ({ action }: Bearer): boolean => action.parts.length > 0;

export function joinToActions(allLines: readonly ReadLine[], known: PastActionsKnown): ListedAction[] {
  const [costs, actionLines] = partition(allLines, ({ value }) => Boolean(value.head.isSharedCost));
  const linesByKey = groupBy(actionLines, ({ value }) => toActionKey(value.head));
  const bearers = Object.values(linesByKey).flatMap((lines) => {
    if (lines.some(({ table }) => table.has('member')))
      return tryLines(lines, () => toAction(lines, costs, known)) ?? [];
    // Here each row is a whole action. Rows with the same key get numbered titles, such as "Van hire (2)".
    const withNumberedTitle = twinNumberer((action) => toActionKey(action) in linesByKey);
    const readLine = (line: ReadLine) =>
      toAction([line], costs, known).map((bearer) =>
        hasMembers(bearer) ? { ...bearer, action: withNumberedTitle(line, bearer.action) } : bearer,
      );
    return lines.flatMap((line) => tryLines([line], () => readLine(line)) ?? []);
  });
  shareCosts(costs, bearers, known);
  return bearers.filter(hasMembers).map(({ action }) => action);
}
