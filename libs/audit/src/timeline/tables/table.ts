// The offline verifier and the command line show an auditor the same tables of savings, participation and trust. This
// file has the shape of such a table, and the columns, cells and notes that all of them share.
import { Decimal, formatMoney, orThrow } from '@jointly/kernel';
import type { Key, Values } from '@jointly/languages';
import type { SheetCell } from '@jointly/tables';
import type { Subject } from '../facts';
import { unavailable, type FigureRow } from '../moment';
import type { Dated, Outline, Timeline } from '../timeline';

export interface FigureTableRow {
  /** As `writeCsvRow` takes them. A text may have been typed by a user, so it must be escaped. */
  readonly cells: readonly SheetCell[];
  /** The member or joint action that the row is about. */
  readonly subject?: Subject;
  /** The numbers of the entries behind the row. */
  readonly entries?: readonly number[];
}

export interface FigureTable {
  /** Says which table it is. It is fit for the name of a file. */
  readonly id: string;
  readonly title: string;
  /** They say which moment the table is for, and how to read it. */
  readonly notes: readonly string[];
  readonly columns: readonly string[];
  readonly rows: readonly FigureTableRow[];
}

/** What is needed to write a table: the figures of the audited file, what that file covers, and the translations. */
export interface Wording {
  readonly timeline: Timeline;
  readonly outline: Outline;
  readonly t: (key: Key, values?: Values) => string;
}

export const prepareWording = (timeline: Timeline, t: Wording['t']): Wording => ({
  timeline,
  outline: orThrow(timeline.outline(), 'the outline of a log'),
  t,
});

export function nameSubject({ timeline, outline }: Wording, { memberId, actionId }: Subject): string {
  const id = memberId ?? actionId ?? outline.association;
  return timeline.nameOf(id) ?? id;
}

/** A figure, and how its cell is read from a row. */
export interface FigureColumn {
  readonly label: string;
  readonly read: (row: FigureRow) => SheetCell;
}

/** Pages round a reliability down, so that 89.999 % does not look like a good record. */
export const toPercent = (share: string): string => new Decimal(share).times(100).toFixed(2, Decimal.ROUND_DOWN);

/** Lists the figures that the association, a member or a joint action has. */
export function listFigureColumns({ t, outline: { currency } }: Wording, { memberId, actionId }: Subject) {
  const column = <Figure>(
    label: string,
    select: (row: FigureRow) => Figure | typeof unavailable,
    toCell: (figure: Figure) => SheetCell,
  ): FigureColumn => ({
    label,
    read(row) {
      const figure = select(row);
      return figure === unavailable ? t('timeline.unavailable') : toCell(figure);
    },
  });
  const toAmount = (amount: Parameters<typeof formatMoney>[0]) => ({ amount: formatMoney(amount) });
  const toTrust = (trust: Exclude<FigureRow['trust'], string>) =>
    trust?.expected ? { amount: toPercent(trust.expected) } : t('timeline.tooLittle');
  return [
    column(t('timeline.saved', { currency }), (row) => row.saved, toAmount),
    column(t('timeline.softSaved', { currency }), (row) => row.softSaved, toAmount),
    !memberId && column(t('audit.field.participants'), (row) => row.participants, countHits),
    !memberId && !actionId && column(t('timeline.members'), (row) => row.participants, countAll),
    !actionId && column(t('recompute.figure.actions'), (row) => row.actions, Number),
    column(t('audit.field.kept'), (row) => row.kept, countHits),
    column(t('recompute.figure.due'), (row) => row.kept, countAll),
    Boolean(memberId) && !actionId && column(t('timeline.trust'), (row) => row.trust, toTrust),
  ].filter((figure) => figure !== false);
}

/** The figures of one member in one joint action. */
export const listPartColumns = (wording: Wording) => listFigureColumns(wording, { memberId: 'any', actionId: 'any' });

/** A member's figures are broken down by joint action, and a joint action's by member. */
export const toPart = ({ memberId, actionId }: Subject, whole: Subject): Subject =>
  whole.actionId ? { memberId } : { actionId };

/** A ratio such as "15 of 16 kept" is `{ k: 15, n: 16 }`. */
const countHits = ({ k }: { readonly k: number }): number => k;
const countAll = ({ n }: { readonly n: number }): number => n;

/** Subtracts two cells of one figure. The result is empty unless both are numbers. */
export function subtractCells(after: SheetCell, before: SheetCell): SheetCell {
  if (typeof after === 'number' && typeof before === 'number') return after - before;
  if (!isAmount(after) || !isAmount(before)) return null;
  const digits = after.amount.split('.')[1]?.length ?? 0;
  return { amount: new Decimal(after.amount).minus(before.amount).toFixed(digits) };
}

const isAmount = (cell: SheetCell): cell is { readonly amount: string } =>
  typeof cell === 'object' && cell !== null && 'amount' in cell;

export function describeMoment({ t, outline: { timeZone, lastDay } }: Wording, { day, upTo }: Dated): string {
  if (day >= lastDay) return t('timeline.atEndOfFile', { day: lastDay, timeZone, upTo: `${upTo}` });
  return t('timeline.atEndOfDay', { day, timeZone, upTo: `${upTo}` });
}

/** Says why figures up to an entry are unavailable, or count only from a later day. */
export function describeLimits({ t, outline }: Wording, upTo: number): string[] {
  const { gap, isPeriod, firstDay, hidesVotes } = outline;
  const notes = [
    isPeriod && t('timeline.limit.period', { day: firstDay }),
    gap !== undefined && gap.sequence <= upTo && t(`timeline.gap.${gap.because}`, { entry: `${gap.sequence}` }),
    hidesVotes && t('timeline.limit.votes'),
  ];
  return notes.filter((note) => note !== false);
}
