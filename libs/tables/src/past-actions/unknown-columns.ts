// A column with figures and an unknown heading may be a member's, or may have a field such as the shop price.
import { without } from 'es-toolkit';
import { columnName } from '../choices';
import { unlessUnanswered } from '../list/report';
import { headingSplitter } from './columns';
import { isBlank } from './figures';
import { figureMeanings, type Part, type PastActionsKnown, type Table } from './meanings';
import { memberReader } from './names';

export interface MemberColumn {
  readonly index: number;
  /** The unit or the currency in its heading. */
  readonly measure: string;
  /** Undefined while the question about its name is open. */
  readonly owner: Part | undefined;
}

/** Asks about each unknown column, and gives it the field that the person names. Returns the participants' columns. */
export function settleUnknownColumns(table: Table, known: PastActionsKnown): MemberColumn[] {
  const fields = figureMeanings.filter((meaning) => !table.has(meaning));
  const readMember = memberReader(known, table.report, fields);
  const split = headingSplitter(table, known);
  function ask(index: number) {
    if (!table.has('member')) return unlessUnanswered(() => readMember(split(index).name, columnName(index)));
    const column = table.prefix + columnName(index);
    return table.report.ask(`UNUSED_FIGURES:${column}`, [...fields, 'IGNORE' as const], {
      column,
      text: table.headingOf(index),
    });
  }
  const memberColumns: MemberColumn[] = [];
  for (const index of table.columns.share ?? []) {
    const { columns } = table;
    const answer = table.cells(index).every((cell) => isBlank(`${cell}`)) ? 'IGNORE' : ask(index);
    if (typeof answer !== 'string') memberColumns.push({ index, measure: split(index).measure, owner: answer });
    else if (answer !== 'IGNORE')
      table.columns = {
        ...columns,
        share: without(columns.share ?? [], index),
        [answer]: [...(columns[answer] ?? []), index],
      };
  }
  return memberColumns;
}
