// Builds an auditor's tables of savings, participation and trust: for one day, and for the end of each month. `wording`
// has the figures of the audited file (`timeline`) and the translations (`t`).
import type { Subject } from '../facts';
import type { FigureRow } from '../moment';
import {
  describeLimits,
  describeMoment,
  listFigureColumns,
  nameSubject,
  type FigureTable,
  type Wording,
} from './table';

/** Stand for any member and any joint action, whose tables have other columns than the association's. */
export const anyMember: Subject = { memberId: 'any' };
export const anyAction: Subject = { actionId: 'any' };

export function tabulateDay(wording: Wording, day: string): FigureTable[] {
  const { t, timeline } = wording;
  const figures = timeline.on(day);
  const notes = [describeMoment(wording, figures), ...describeLimits(wording, figures.upTo)];
  const tabulate = (id: 'association' | 'members' | 'actions', kind: Subject, rows: readonly FigureRow[]) => {
    const columns = listFigureColumns(wording, kind);
    return {
      id,
      title: t(`timeline.table.${id}`),
      notes,
      columns: [t('timeline.name'), ...columns.map(({ label }) => label)],
      rows: rows.map((row) => ({
        subject: { memberId: row.memberId, actionId: row.actionId },
        cells: [nameSubject(wording, row), ...columns.map((column) => column.read(row))],
      })),
    };
  };
  return [
    tabulate('association', {}, [figures.association]),
    tabulate('members', anyMember, figures.members),
    tabulate('actions', anyAction, figures.actions),
  ];
}

export function tabulateMonths(wording: Wording, subject: Subject): FigureTable {
  const { t, timeline, outline } = wording;
  const columns = listFigureColumns(wording, subject);
  const months = [...timeline.overTime(subject)];
  return {
    id: 'months',
    title: t('timeline.titleOf.months', { name: nameSubject(wording, subject) }),
    notes: [t('timeline.atMonthEnds', { timeZone: outline.timeZone }), ...describeLimits(wording, Infinity)],
    columns: [t('timeline.day'), ...columns.map(({ label }) => label)],
    rows: months.map((month) => ({ cells: [{ day: month.day }, ...columns.map((column) => column.read(month))] })),
  };
}
