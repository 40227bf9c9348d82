// Finds out whose or what the remaining columns with figures are, in an imported list of past actions. "Alder" may be a
// participant's column, and "Market" may be a field such as the shop price. Until now, both have the meaning `share`. A
// column with what one participant paid, such as "Paid by Alder", has the meaning `outlay`.
import { columnName } from '../choices';
import { Unanswered, unlessUnanswered } from '../list/report';
import { namesOtherCurrency } from '../units';
import { isBlank } from './figures';
import { adjustments, figureMeanings, type Part, type PastActionsKnown, type Table } from './meanings';
import { headingSplitter, isIgnoredParticipant } from './member-headings';
import { getNameLists } from './name-lists';
import { memberReader } from './names';
import { holdsMeasure } from './subjects';

export interface MemberColumn {
  readonly index: number;
  /** The unit or the currency in its heading. */
  readonly measure: string;
  /** The participant. An outsider has no `memberId`. Undefined while the question about its name is open. */
  readonly owner: Part | undefined;
}

export function requireOwner(owner: Part | undefined): Part {
  if (!owner) throw new Unanswered({ code: 'MEMBER_COLUMN', values: {} });
  return owner;
}

/** Returns the function that asks whose or what a column is. */
function columnIdentifier(table: Table, known: PastActionsKnown, readHeading: ReturnType<typeof headingSplitter>) {
  const fields = figureMeanings.filter((meaning) => !table.columns[meaning]);
  const meterReadings = (['start', 'end'] as const).filter((meaning) => !table.has(meaning) && !table.has('quantity'));
  const readMemberOrField = memberReader(known, table.report, fields);
  const readMember = memberReader(known, table.report);
  const { isOneMember } = getNameLists(known);
  /**
   * Returns one of four results:
   * - a participant, such as `{ memberId }` for "Alder"
   * - a field, such as 'priceAlone' if the person says that "Market" is the shop price
   * - 'IGNORE' for a column that is not read
   * - undefined while the question about a participant's name is open
   */
  return function identifyColumn(index: number) {
    // A heading such as "Paid by Alder" or "Share of Alder" has a `role`, and so is known to name a participant.
    const { name, role } = readHeading(index);
    // If the rows name the participants, one each (`member`) or all in one cell (`sharedBy`), no column is a share.
    const mustBeField = table.has('member') || (table.has('sharedBy') && role !== 'outlay');
    // A member that never paid has an empty column, and may still share.
    const isEmpty = table.cells(index).every((cell) => isBlank(`${cell}`));
    if (isEmpty && (mustBeField || !isOneMember(name))) return 'IGNORE';
    if (!mustBeField)
      return unlessUnanswered(() => (role ? readMember(name) : readMemberOrField(name, columnName(index))));
    const column = table.prefix + columnName(index);
    const options = [...fields, ...meterReadings, ...adjustments, 'IGNORE' as const];
    return table.report.ask(`UNUSED_FIGURES:${column}`, options, { column, text: table.headingOf(index) }) ?? 'IGNORE';
  };
}

/** Asks about each unknown column, and gives it the field that the person names. Returns the participants' columns. */
export function settleUnknownColumns(table: Table, known: PastActionsKnown): MemberColumn[] {
  for (const index of table.chosen.keys()) if (isIgnoredParticipant(table, index, known)) table.assign(index, 'share');
  const readHeading = headingSplitter(table, known);
  const identifyColumn = columnIdentifier(table, known, readHeading);
  function readMeasure(index: number): string {
    const { measure, isMember } = readHeading(index);
    const isDoubtful = namesOtherCurrency(measure, known.currency) || (measure && !isMember && table.chosen.has(index));
    return isDoubtful && !holdsMeasure(table, table.headingOf(index)) ? '' : measure;
  }
  const memberColumns: MemberColumn[] = [];
  for (const index of table.columnsFor('share', 'outlay')) {
    const answer = identifyColumn(index);
    if (typeof answer !== 'string') memberColumns.push({ index, measure: readMeasure(index), owner: answer });
    else if (answer !== 'IGNORE') table.assign(index, answer);
    else if (readHeading(index).answer === 'IGNORE') table.ignoredColumns.push(index);
  }
  return memberColumns;
}
