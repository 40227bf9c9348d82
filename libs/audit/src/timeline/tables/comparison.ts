// Builds the tables with which an auditor compares two days: the totals side by side, and what each joint action or
// member changed of them. The `subject` is a member, a joint action or, if it is empty, the association. `wording` has
// the figures of the audited file (`timeline`) and the translations (`t`).
import { indexBy } from '@jointly/kernel';
import type { Subject } from '../facts';
import { unavailable } from '../moment';
import type { Comparison } from '../timeline';
import { anyAction, anyMember } from './figures';
import {
  describeLimits,
  describeMoment,
  listFigureColumns,
  listPartColumns,
  nameSubject,
  subtractCells,
  toPart,
  type FigureTable,
  type Wording,
} from './table';
import { tabulateTrustDifference } from './trust';

export function tabulateComparison(
  wording: Wording,
  oneDay: string,
  otherDay: string,
  subject: Subject,
): FigureTable[] {
  const comparison = wording.timeline.compare(oneDay, otherDay, subject);
  const { days, trust } = comparison;
  const isOfAssociation = !subject.memberId && !subject.actionId;
  return [
    tabulateSides(wording, comparison, subject),
    ...(trust ? [tabulateTrustDifference(wording, days, trust)] : []),
    tabulateParts(wording, comparison, subject),
    ...(isOfAssociation ? [tabulateMembers(wording, comparison)] : []),
  ];
}

function tabulateSides(wording: Wording, { days, before, after }: Comparison, subject: Subject): FigureTable {
  const { t } = wording;
  const moments = [days.before, days.after].map((dated) => describeMoment(wording, dated));
  return {
    id: 'two-days',
    title: t('timeline.titleOf.twoDays', { name: nameSubject(wording, subject) }),
    notes: [...moments, ...describeLimits(wording, days.after.upTo)],
    columns: [t('timeline.figure'), days.before.day, days.after.day, t('timeline.difference')],
    rows: listFigureColumns(wording, subject).map(({ label, read }) => ({
      cells: [label, read(before), read(after), subtractCells(read(after), read(before))],
    })),
  };
}

function tabulateParts(
  wording: Wording,
  { days, parts, otherEntries, before, after }: Comparison,
  subject: Subject,
): FigureTable {
  const { t } = wording;
  const isOfAssociation = !subject.memberId && !subject.actionId;
  const columns = isOfAssociation ? listFigureColumns(wording, anyAction) : listPartColumns(wording);
  const isKnown = before.saved !== unavailable && after.saved !== unavailable;
  const rows = parts.map((changed) => {
    const part = toPart(changed.after, subject);
    const changes = columns.map(({ read }) => subtractCells(read(changed.after), read(changed.before)));
    return { subject: part, entries: changed.entries, cells: [nameSubject(wording, part), ...changes] };
  });
  const heading = { id: 'changes', title: t('timeline.table.changes') };
  if (!isKnown) return { ...heading, notes: [t('timeline.changesUnavailable')], columns: [], rows: [] };
  const otherLabel = t(subject.memberId ? 'timeline.changedRules' : 'timeline.changedMembers');
  const otherRow = { entries: otherEntries, cells: [otherLabel, ...columns.map(() => null)] };
  return {
    ...heading,
    notes: [t('timeline.aboutParts', { before: days.before.day, after: days.after.day })],
    columns: [t('timeline.name'), ...columns.map(({ label }) => label)],
    rows: otherEntries.length > 0 && !subject.actionId ? [...rows, otherRow] : rows,
  };
}

/** Shows each member's saving and trust on both days, so that an auditor sees whom to look at. */
function tabulateMembers(wording: Wording, { days }: Comparison): FigureTable {
  const { t, timeline } = wording;
  const allColumns = listFigureColumns(wording, anyMember);
  // The saving is a member's first column, and trust the last.
  const columns = [...allColumns.slice(0, 1), ...allColumns.slice(-1)];
  const earlierRows = indexBy(timeline.on(days.before.day).members, 'memberId');
  const rows = timeline.on(days.after.day).members.map((after) => {
    const before = earlierRows.get(after.memberId);
    const cells = columns.flatMap(({ read }) => {
      const earlierCell = before && read(before);
      return [earlierCell, read(after), subtractCells(read(after), earlierCell)];
    });
    return { subject: { memberId: after.memberId }, cells: [nameSubject(wording, after), ...cells] };
  });
  const listLabels = (label: string) => [
    `${label}, ${days.before.day}`,
    `${label}, ${days.after.day}`,
    t('timeline.difference'),
  ];
  return {
    id: 'members-two-days',
    title: t('timeline.table.members'),
    notes: [],
    columns: [t('timeline.name'), ...columns.flatMap(({ label }) => listLabels(label))],
    rows,
  };
}
