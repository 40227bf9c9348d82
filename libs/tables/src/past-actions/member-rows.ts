// Reads a list that has a row for each member and action. The cells about the action may stand only in its first row.
import { memoize, omit } from 'es-toolkit';
import { nameJoiner } from '../member-numbers';
import { askEarlyAboutTotal } from './amounts';
import { isNote } from './entries';
import type { FigureCells } from './figure-cells';
import { isBlank, isDitto } from './figures';
import { headMeanings, type Line, type PastActionsKnown, type RowFigures, type Table } from './meanings';
import { getNameLists } from './name-lists';
import { memberReader } from './names';

const continues = (line: Line, first: Line): boolean =>
  ([...headMeanings, 'year'] as const).every(
    (meaning) => isDitto(line.text(meaning)) || line.text(meaning) === first.text(meaning),
  );

/** Maps each line to the one that names its action. The lines include those that were left out. */
export function findFirstLines(lines: readonly Line[]): Map<Line, Line> {
  const firstLines = new Map<Line, Line>();
  let first: Line | undefined;
  for (const line of lines) {
    // Without a column of dates, a note can name another day.
    const followsNote = first && !line.table.columns.date && (isNote(first) || isNote(line));
    if (!first || followsNote || !continues(line, first)) first = line;
    firstLines.set(line, first);
  }
  return firstLines;
}

/**
 * Returns the function that reads a row. "Alder, 5 kg" gives that member's figures in `parts`. A row without a name
 * gives the figures of the `whole` action. A member without a quantity or a cost took no part. Its row may still state
 * something for the action, such as the price, but its own shop cost (`alone`) and saving are dropped.
 */
export function memberRowReader(
  table: Table,
  known: PastActionsKnown,
  figureCells: FigureCells,
  firstLines: ReadonlyMap<Line, Line>,
) {
  const findMember = memberReader(known, table.report);
  const readMember = memoize((name: string) => findMember(name));
  const joinName = nameJoiner(known.members);
  const { isMember, split } = getNameLists(known);
  const namesSeveral = (text: string) => !isMember(text) && split(text).filter(isMember).length > 1;
  return (line: Line): RowFigures => {
    const { figures, ...units } = figureCells.readAll(line);
    askEarlyAboutTotal(line, figures);
    const name = joinName(line.text('member'), line.text('memberNumber'));
    if (isBlank(name)) {
      // A row of its own can stand above the members' rows, with the figures of the whole action.
      if (firstLines.get(line) !== line) throw line.refuse('NO_NAME', 'member');
      return { whole: figures, parts: [], ...units };
    }
    if (namesSeveral(name)) throw line.refuse('SEVERAL_NAMES', 'member');
    const { quantity, amount, total } = figures;
    if (!quantity && !amount && !total) return { whole: omit(figures, ['alone', 'saved']), parts: [], ...units };
    const member = readMember(name);
    if (member === 'IGNORE') throw line.skip('NAME_IGNORED', 'member');
    return { whole: {}, parts: [{ ...figures, ...member }], ...units };
  };
}
