// Reads a list that has a row for each member and action. The cells about the action may stand only in its first row.
import { memoize, omit } from 'es-toolkit';
import { nameFinder, nameJoiner } from '../member-numbers';
import { askEarlyAboutTotal } from './amounts';
import { FigureCells, isBlank, isDitto } from './figures';
import { headMeanings, type ActionLine, type Line, type PastActionsKnown, type Table } from './meanings';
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
    if (!first || !continues(line, first)) first = line;
    firstLines.set(line, first);
  }
  return firstLines;
}

export function memberRowReader(table: Table, known: PastActionsKnown, firstLines: ReadonlyMap<Line, Line>) {
  const figureCells = new FigureCells(table, known);
  const findMember = memberReader(known, table.report);
  const readMember = memoize((name: string) => findMember(name));
  const findByName = nameFinder(known.members);
  const joinName = nameJoiner(known.members);
  const isMember = (name: string) => findByName(name).length > 0;
  const namesSeveral = memoize(
    (text: string) => !isMember(text) && text.split(/[,;/&+]| (?:and|et|y) /).filter(isMember).length > 1,
  );
  return (line: Line): Omit<ActionLine, 'head'> => {
    const { figures, units } = figureCells.readAll(line);
    askEarlyAboutTotal(line, figures);
    const name = joinName(line.text('member'), line.text('memberNumber'));
    if (isBlank(name)) {
      // A row of its own can stand above the members' rows, with the figures of the whole action.
      if (firstLines.get(line) !== line) throw line.refuse('NO_NAME', 'member');
      return { whole: figures, parts: [], units };
    }
    if (namesSeveral(name)) throw line.refuse('SEVERAL_NAMES', 'member');
    const { quantity, amount, total } = figures;
    if (!quantity && !amount && !total) return { whole: omit(figures, ['alone', 'saved']), parts: [], units };
    const member = readMember(name);
    if (member === 'IGNORE') throw line.skip('NAME_IGNORED', 'member');
    return { whole: {}, parts: [{ ...figures, ...member }], units };
  };
}
