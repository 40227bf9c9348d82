// An action is entered with all its members' rows, or not at all. A slip in a date or title must not split it unnoticed.
import { compact, groupBy, memoize, sortBy } from 'es-toolkit';
import { wordsOf } from '../headings';
import { unlessUnanswered } from '../list/report';
import { writtenDateFinder } from './dates';
import { headMeanings, type Line, type Table } from './meanings';
import { rateLikeness } from './names';

/** The lines that name their action with the same words. */
interface Group {
  readonly head: readonly string[];
  readonly first: Line;
  readonly lines: readonly Line[];
  readonly names: ReadonlySet<string>;
}

const nameIn = (line: Line): string => wordsOf(line.text('member'));

function groupLines(entries: readonly Line[], firstLines: ReadonlyMap<Line, Line>): Group[] {
  const toWords = memoize(wordsOf);
  const findDate = writtenDateFinder([...firstLines.keys()]);
  const headOf = (line: Line) =>
    headMeanings.map((meaning) =>
      toWords(meaning === 'date' ? findDate(line) : (firstLines.get(line) ?? line).text(meaning)),
    );
  return Object.entries(groupBy(entries, (line) => headOf(line).join('|'))).flatMap(([key, lines]) =>
    lines[0] ? { head: key.split('|'), first: lines[0], lines, names: new Set(lines.map(nameIn)) } : [],
  );
}

/** Finds the action that a single row may belong to. They differ in one cell, and the action lacks the row's member. */
function findIntended({ head, first, lines }: Group, groups: readonly Group[]): Group | undefined {
  if (lines.length > 1) return undefined;
  const name = nameIn(first);
  const differsOnce = (group: Group) => group.head.filter((text, index) => text !== head[index]).length === 1;
  const candidates = groups.filter((group) => !group.names.has(name) && differsOnce(group));
  const nearest = sortBy(candidates, [(group) => Math.abs(group.first.row - first.row)]).slice(0, 50);
  const rated = nearest.map((group) => ({ group, likeness: rateLikeness(head.join(' '), group.head.join(' ')) }));
  return sortBy(rated, [({ likeness }) => -likeness])[0]?.group;
}

function doubtStrayRows(groups: readonly Group[]): void {
  for (const [index, group] of groups.entries()) {
    const neighbours = compact([groups[index - 1], groups[index + 1]]).filter(({ lines }) => lines.length > 1);
    const intended = findIntended(group, neighbours);
    if (intended) group.first.doubt('STRAY_ROW', 'member', { first: intended.first.place });
  }
}

/** Asks whether a row that was left out is a part of this action. It counts as one until the person says no. */
function belongsTo(line: Line, { first }: Group): boolean {
  const values = { first: first.place, title: first.text('title').slice(0, 60) };
  return unlessUnanswered(() => line.ask(`PART_OF:${line.place}`, ['YES', 'NO'], 'member', undefined, values)) !== 'NO';
}

/**
 * Lists the lines of the actions that lack a row because the person left it out. The remaining members would otherwise
 * share its costs. A later row whose member stays can be left out by itself.
 */
function listIncompleteLines(groups: readonly Group[], leftOut: ReadonlySet<Line>): Line[] {
  const staying = groups.filter(({ first }) => !leftOut.has(first));
  return groups.flatMap((group) => {
    const { first, lines } = group;
    if (leftOut.has(first)) {
      const intended = findIntended(group, staying);
      return intended && belongsTo(first, intended) ? intended.lines : lines;
    }
    const names = new Set(lines.filter((line) => !leftOut.has(line)).map(nameIn));
    const isMissed = (line: Line) => (nameIn(line) ? !names.has(nameIn(line)) : belongsTo(line, group));
    return lines.some((line) => leftOut.has(line) && isMissed(line)) ? lines : [];
  });
}

/** Warns of rows that may have strayed from their action, and returns the lines that must not be entered. */
export function keepActionsWhole(table: Table, entries: readonly Line[], firstLines: ReadonlyMap<Line, Line>) {
  const groups = table.has('member') ? groupLines(entries, firstLines) : [];
  doubtStrayRows(groups);
  return new Set(table.leftOut.length > 0 ? listIncompleteLines(groups, new Set(table.leftOut)) : []);
}
