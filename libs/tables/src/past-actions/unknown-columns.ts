// A column with figures and an unknown heading may be a member's, or may have a field such as the shop price.
import { columnName } from '../choices';
import { Unanswered, unlessUnanswered } from '../list/report';
import { isBlank } from './figures';
import { adjustments, figureMeanings, type Part, type PastActionsKnown, type Table } from './meanings';
import { headingSplitter } from './member-headings';
import { getNameLists } from './name-lists';
import { memberReader } from './names';

export interface MemberColumn {
  readonly index: number;
  /** The unit or the currency in its heading. */
  readonly measure: string;
  /** Undefined while the question about its name is open. */
  readonly owner: Part | undefined;
}

export function requireOwner(owner: Part | undefined): Part {
  if (!owner) throw new Unanswered({ code: 'MEMBER_COLUMN', values: {} });
  return owner;
}

/** Asks about each unknown column, and gives it the field that the person names. Returns the participants' columns. */
export function settleUnknownColumns(table: Table, known: PastActionsKnown): MemberColumn[] {
  const fields = figureMeanings.filter((meaning) => !table.columns[meaning]);
  const readings = (['start', 'end'] as const).filter((meaning) => !table.has(meaning) && !table.has('quantity'));
  const readColumn = memberReader(known, table.report, fields);
  const readMember = memberReader(known, table.report);
  const split = headingSplitter(table, known);
  const { isOneMember } = getNameLists(known);
  function ask(index: number) {
    const { name, role } = split(index);
    const hasNames = table.has('member') || (table.has('sharedBy') && role !== 'outlay');
    // A member that never paid has an empty column, and may still share.
    const isEmpty = table.cells(index).every((cell) => isBlank(`${cell}`));
    if (isEmpty && (hasNames || !isOneMember(name))) return 'IGNORE';
    if (!hasNames) return unlessUnanswered(() => (role ? readMember(name) : readColumn(name, columnName(index))));
    const column = table.prefix + columnName(index);
    const options = [...fields, ...readings, ...adjustments, 'IGNORE' as const];
    return table.report.ask(`UNUSED_FIGURES:${column}`, options, { column, text: table.headingOf(index) }) ?? 'IGNORE';
  }
  const memberColumns: MemberColumn[] = [];
  for (const index of table.columnsFor('share', 'outlay')) {
    const answer = ask(index);
    if (typeof answer !== 'string') memberColumns.push({ index, measure: split(index).measure, owner: answer });
    else if (answer !== 'IGNORE') table.assign(index, answer);
  }
  return memberColumns;
}
