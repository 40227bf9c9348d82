// Reads a list that has a row for each member and action. The cells about the action may stand only in its first row.
import { groupBy, memoize, sortBy } from 'es-toolkit';
import { columnName } from '../choices';
import { wordsOf } from '../headings';
import { FigureCells, isBlank } from './figures';
import { headMeanings, type ActionLine, type Line, type PastActionsKnown, type Table } from './meanings';
import { memberReader } from './names';

const dittoMark = /^(?:["“”„〃]|''|idem|ditto)?$/i;

const continues = (line: Line, first: Line): boolean =>
  headMeanings.every((meaning) => dittoMark.test(line.text(meaning)) || line.text(meaning) === first.text(meaning));

/** Maps each line to the one that names its action. The lines include those that were left out. */
export function findFirstLines(lines: readonly Line[]): Map<Line, Line> {
  const firstLines = new Map<Line, Line>();
  let first: Line | undefined;
  for (const line of sortBy(lines, ['row'])) {
    if (!first || !continues(line, first)) first = line;
    firstLines.set(line, first);
  }
  return firstLines;
}

/**
 * Lists the lines of the actions that lack a row because the person left it out. The remaining members would otherwise
 * share its costs. A later row without a member, or with a member that stays, can be left out by itself.
 */
export function findIncompleteLines(table: Table, firstLines: ReadonlyMap<Line, Line>): Set<Line> {
  if (table.leftOut.length === 0) return new Set();
  const leftOut = new Set(table.leftOut);
  const nameAction = (line: Line) => headMeanings.map((meaning) => wordsOf(firstLines.get(line)?.text(meaning) ?? ''));
  const actions = Object.values(groupBy([...firstLines.keys()], (line) => nameAction(line).join('|')));
  const isIncomplete = (lines: readonly Line[]) => {
    const names = new Set(['', ...lines.flatMap((line) => (leftOut.has(line) ? [] : wordsOf(line.text('member'))))]);
    return lines.some((line, index) => leftOut.has(line) && (index === 0 || !names.has(wordsOf(line.text('member')))));
  };
  return new Set(actions.filter(isIncomplete).flat());
}

export function memberRowReader(table: Table, known: PastActionsKnown, firstLines: ReadonlyMap<Line, Line>) {
  const figureCells = new FigureCells(table, known);
  const findMember = memberReader(known, table.report);
  const readMember = memoize((name: string) => findMember(name));
  for (const index of table.columns.share ?? []) {
    const column = columnName(index);
    table.report.ask(`UNUSED_FIGURES:${column}`, ['IGNORE'], { column, text: table.headingOf(index) });
  }
  return (line: Line): Omit<ActionLine, 'head'> => {
    const { figures, units } = figureCells.readAll(line);
    const name = line.text('member');
    if (isBlank(name)) {
      // A row of its own can stand above the members' rows, with the figures of the whole action.
      if (firstLines.get(line) !== line) throw line.refuse('NO_NAME', 'member');
      return { whole: figures, parts: [], units };
    }
    const { quantity, amount, total, alone: _, ...figuresOfAction } = figures;
    if (!quantity && !amount && !total) return { whole: figuresOfAction, parts: [], units };
    const member = readMember(name);
    if (member === 'IGNORE') throw line.skip('NAME_IGNORED', 'member');
    return { whole: {}, parts: [{ ...figures, ...member }], units };
  };
}
