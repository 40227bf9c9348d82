// A list of joint actions that have happened. It has a row for each member and action, or a row for each action and a
// column for each member.
import { join } from 'node:path';
import { memoize, sumBy, uniq } from 'es-toolkit';
import { dayReader } from '../list/days';
import type { ListKind } from '../list/kind';
import { unlessUnanswered } from '../list/report';
import { isTotalWord, looksLikeTotal } from '../list/totals';
import { joinToActions } from './actions';
import { decide } from './columns';
import { isBlank } from './figures';
import {
  figureMeanings,
  meanings,
  moneyMeanings,
  type ActionLine,
  type Head,
  type Line,
  type ListedAction,
  type Meaning,
  type PastActionsKnown,
  type Table,
} from './meanings';
import { memberColumnsReader } from './member-columns';
import { findFirstLines, findIncompleteLines, memberRowReader } from './member-rows';
import { partyReader, readKind } from './names';

/** `figures` counts the filled cells in the members' columns. */
export const pastActionLimits = { rows: 5_000, figures: 30_000 } as const;

const longestText = 200;

/** A row with a member's name or a date is no total, even if it begins like "Total Energy". */
function isTotal(line: Line): boolean {
  if (line.text('member')) return isTotalWord(line.text('member'));
  if (looksLikeTotal([line.text('date')]) || isTotalWord(line.text('title'))) return true;
  return !line.text('date') && line.cells.some((cell) => looksLikeTotal([cell]));
}

/** Whether a row is a note or a heading between the actions, such as "March". */
const isNote = (line: Line): boolean =>
  !(line.text('date') && line.text('title')) &&
  (['member', ...figureMeanings, ...(line.table.columns.share ?? [])] as const).every((at) => isBlank(line.text(at)));

function isTooLong(table: Table): boolean {
  const lines = table.lines.filter((line) => !line.isTotal);
  const countFigures = (index: number) => lines.filter((line) => /[1-9]/.test(`${line.cell(index)}`)).length;
  const memberColumns = table.has('member') ? [] : (table.columns.share ?? []);
  return lines.length > pastActionLimits.rows || sumBy(memberColumns, countFigures) > pastActionLimits.figures;
}

/**
 * Returns the function that reads which action a line belongs to, from the action's first line. It asks all its
 * questions at once, and returns undefined while one is open.
 */
function headReader(table: Table, known: PastActionsKnown) {
  const readDay = memoize(dayReader(table.cells('date'), table.title, table.report));
  const readParty = partyReader(known, table.report);
  return (line: Line, first: Line): Head | undefined => {
    const readText = (meaning: Meaning) => {
      if (first.text(meaning).length > longestText) throw line.refuse('TEXT_TOO_LONG', meaning, { most: longestText });
      return isBlank(first.text(meaning)) ? '' : first.text(meaning);
    };
    const texts = { title: readText('title'), party: readText('party'), reference: readText('reference') };
    const day = unlessUnanswered(() => readDay(first.cell('date')) ?? '');
    if (day === '') throw line.refuse('NO_DAY', 'date');
    if (!texts.title) throw line.refuse('NO_TITLE', 'title');
    const kind = unlessUnanswered(() => readKind(first));
    const partyIds = unlessUnanswered(() => readParty(texts.party));
    return day && kind && partyIds ? { ...texts, ...partyIds, day, kind } : undefined;
  };
}

function rowReader(table: Table, known: PastActionsKnown): (line: Line) => ActionLine | undefined {
  if (isTooLong(table)) {
    table.report.fail('TOO_MANY_ACTIONS', pastActionLimits);
    return () => undefined;
  }
  const hasMemberRows = table.has('member');
  const lines = [...table.lines, ...table.leftOut].filter((line) => !isTotal(line));
  const entries = new Set(lines.filter((line) => !isNote(line)));
  const firstLines = findFirstLines(hasMemberRows ? lines : []);
  const incompleteLines = findIncompleteLines(table, firstLines);
  const hasCosts = lines.some((line) => line.text('costs'));
  const readHead = headReader(table, known);
  const readFigures = hasMemberRows ? memberRowReader(table, known, firstLines) : memberColumnsReader(table, known);
  return (line) => {
    if (!hasCosts && /[1-9]/.test(line.text('costs'))) throw line.refuse('ONLY_IN_TOTAL', 'costs');
    if (!entries.has(line)) throw line.skip(isTotal(line) ? 'TOTAL' : 'NO_PART');
    if (line === table.lines[0] && !/\p{N}/u.test(line.cells.join(''))) throw line.refuse('SECOND_HEADINGS');
    if (incompleteLines.has(line)) throw line.skip('ACTION_LEFT_OUT');
    const head = readHead(line, firstLines.get(line) ?? line);
    const figures = readFigures(line);
    if (!head) line.wait();
    return head && { head, ...figures };
  };
}

export const pastActions: ListKind<Meaning, ActionLine, PastActionsKnown, readonly ListedAction[]> = {
  name: 'pastActions',
  file: join(__dirname, 'kind.js'),
  meanings,
  several: ['share'],
  constants: ['title', 'unit'],
  needs: [['date'], ['title'], ['member', 'share']],
  takesProposed: ['party'],
  countsOnce: ['quantity', ...moneyMeanings, 'share'],
  decide,
  rowReader,
  shapeOf: ({ value: { head, whole, parts } }) =>
    [head.kind, Object.keys(whole), Object.keys(parts[0] ?? {})].join(' '),
  check(lines, { decimals }, report) {
    // A sheet can have several tables, and the limits are for all of them.
    const { rows, figures } = pastActionLimits;
    if (lines.length > rows || sumBy(lines, ({ value }) => value.parts.length) > figures)
      report.fail('TOO_MANY_ACTIONS', pastActionLimits);
    // A member's row that is not read yet may belong to any action.
    const lacksRows = (table: Table) =>
      table.has('member') && table.lines.some(({ status }) => status === 'WRONG' || status === 'WAITING');
    const isComplete = report.faults.length === 0 && !uniq(lines.map(({ table }) => table)).some(lacksRows);
    return isComplete ? joinToActions(lines, decimals) : [];
  },
};
