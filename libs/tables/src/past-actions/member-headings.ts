// Reads the headings of members' columns, such as "Alder (kg)", "Paid by Alder" or "Share of Alder".
import { memoize } from 'es-toolkit';
import { textIn } from '../cell';
import { columnName } from '../choices';
import { wordsOf } from '../headings';
import { hasMinus, isMeasure, isZero } from './figures';
import type { PastActionsKnown, Table } from './meanings';
import { getNameLists } from './name-lists';
import { toSubject } from './subjects';
import { getPatterns, mentions } from './words';

interface MemberHeading {
  readonly name: string;
  /** A unit or a currency. */
  readonly measure: string;
  readonly isMember: boolean;
  /** What the person said that the column contains. */
  readonly answer: string | undefined;
  /** Whether the column has what the member paid or its share, if the list says so. */
  readonly role?: 'outlay' | 'share';
}

function splitOffRole(text: string) {
  const role = (['share', 'outlay'] as const).find((word) => mentions(text, word));
  return role && { role, name: wordsOf(text).replace(getPatterns(role).part, '').trim() };
}

/** A name can span two columns. The first has what the member paid, and the second its share with a minus. */
function isSecondOfPair(table: Table, index: number): boolean {
  if (table.headingOf(index) || !table.headingOf(index - 1)) return false;
  const figures = table.cells(index).filter((cell) => !isZero(`${cell}`));
  return figures.filter((cell) => hasMinus(`${cell}`)).length * 2 > figures.length;
}

/**
 * Whether the person chose a column as unused, after the answer to ignore it. A preview reports such a column as unused,
 * so that choice must change nothing. An ignored participant still counts in an app's balances.
 */
export function isIgnoredParticipant(table: Table, index: number, known: PastActionsKnown): boolean {
  if (table.chosen.get(index) !== 'none' || table.has('member') || table.has('sharedBy')) return false;
  const isFurtherColumn = table.report.given(`UNUSED_FIGURES:${table.prefix}${columnName(index)}`);
  return !isFurtherColumn && headingSplitter(table, known)(index).answer === 'IGNORE';
}

/**
 * Returns the function that reads a column's heading. "Paid by Alder (€)" gives the name, the role `outlay` and the
 * measure "€".
 */
export function headingSplitter(table: Table, known: PastActionsKnown) {
  const { isMember } = getNameLists(known);

  function splitOffMeasure(index: number): MemberHeading {
    const heading = textIn(table.heading.cells[index]).slice(0, 250);
    const [, start = '', end = ''] = /^(.+?)[ ,([]+([\p{L}\p{Sc}]+)[)\]]?$/u.exec(heading) ?? [];
    // One capital letter is an initial, as in "Almaz G".
    const mayBeMeasure = /\p{Sc}/u.test(end) || (!isMember(heading) && !/ \p{Lu}$/u.test(heading));
    const [name, measure] = mayBeMeasure && isMeasure(end, known.currency) ? [start, end] : [heading, ''];
    const column = columnName(index);
    const codes = [`UNUSED_FIGURES:${table.prefix}${column}`, `MEMBER_COLUMN:${column} ${toSubject(name)}`.trim()];
    return {
      name,
      measure,
      isMember: isMember(name),
      answer: codes.map((code) => table.report.given(code)).find(Boolean),
    };
  }

  const headings = table.heading.cells.map((_, index) => splitOffMeasure(index));
  const roles = headings.map(({ name }) => splitOffRole(name));
  // These are the second columns of names that span two. They count only if the table has several such pairs.
  const pairEnds = [...headings.keys(), headings.length].filter(
    (index) => isSecondOfPair(table, index) && !splitOffMeasure(index).answer,
  );
  return memoize((index: number): MemberHeading => {
    const heading = headings[index] ?? splitOffMeasure(index);
    if (pairEnds.length > 1 && pairEnds.includes(index)) return { ...splitOffMeasure(index - 1), role: 'share' };
    if (pairEnds.length > 1 && pairEnds.includes(index + 1)) return { ...heading, role: 'outlay' };
    const { name, role } = roles[index] ?? {};
    if (!name || !role || heading.isMember || heading.answer) return heading;
    // "Total paid" names nobody. So an unknown name counts only if it has a column for each role.
    const hasBothRoles = name !== 'total' && roles.some((twin) => twin?.name === name && twin.role !== role);
    return isMember(name) || (hasBothRoles && !table.headed.member) ? { ...heading, name, role } : heading;
  });
}
