// Filters for items and entries, and the SQL for them. An item is a debt, a payment, a write-off or a transfer. An
// entry is one side of its posting in the books. `allOf` joins conditions with AND, and skips false or undefined ones.
import { days, ifSet, type CommandId, type Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import { allOf, unindexed } from '../reader';
import type { AccountItemKind, ItemDocument, ItemStatus } from './documents';
import type { DueClock } from './overdue';

/** Absent conditions are not applied. */
export interface ItemFilter {
  readonly party?: string | undefined;
  /** Null for the association's own book. */
  readonly book?: string | null;
  /** Whether an amount is open. */
  readonly open?: boolean;
  readonly inFavourOf?: ItemDocument['inFavourOf'];
  readonly status?: ItemStatus;
  /** Only items that this command was the last to change. */
  readonly changedBy?: CommandId;
  readonly kinds?: readonly AccountItemKind[];
  readonly actionId?: string;
  /** Only bills with a notice of payment that no officer has answered. */
  readonly isReportedPaid?: true;
  /** Only open items whose due day is over at this time, and that are not disputed. */
  readonly overdueAt?: DueClock;
  /** The period of their accounting dates. */
  readonly datedFrom?: Instant;
  readonly datedUntil?: Instant;
}

/**
 * The book and the period. Without a book it is the association's own; without a period it is everything until now. A
 * period includes its start and not its end.
 */
export interface InBook {
  readonly book?: string;
  /** The period in which entries were recorded. */
  readonly from?: Instant;
  readonly until?: Instant;
  /** The number of the last event that counts. */
  readonly upTo?: number;
  /** The period of their accounting dates. */
  readonly datedFrom?: Instant;
  readonly datedUntil?: Instant;
}

/** The condition for entries within a period. */
export function isWithin({ from, until, upTo, datedFrom, datedUntil }: InBook) {
  return allOf([
    from && sql`at >= ${from}`,
    until && sql`at < ${until}`,
    upTo !== undefined && sql`sequence <= ${upTo}`,
    datedFrom && sql`"datedAt" >= ${datedFrom}`,
    datedUntil && sql`"datedAt" < ${datedUntil}`,
  ]);
}

/** The date of a posting before it was moved out of a closed year. */
export const ownDate = sql<Instant>`coalesce("belongsAt", "datedAt")`;

const lastDayInCalendar = Date.parse('9999-12-31');

const dayAt = (time: number): string => new Date(Math.min(time, lastDayInCalendar)).toISOString().slice(0, 10);

/** The UTC days before and after a moment. In every time zone, the moment's local day lies between these two. */
export const dayBefore = (at: Instant): string => dayAt(Date.parse(at) - days(1));
export const dayAfter = (at: Instant): string => dayAt(Date.parse(at) + days(1));

/** Like `isWithin`, for the table of entries. It adds a slightly wider range of `day`, since that column is indexed. */
export function isEntryWithin(period: InBook) {
  const { datedFrom, datedUntil } = period;
  return allOf([
    datedFrom && sql`day >= ${dayBefore(datedFrom)}`,
    datedUntil && sql`day <= ${dayAfter(datedUntil)}`,
    isWithin(period),
  ]);
}

/** The SQL for a field of an item's stored document. A nested field is named by its path, such as `$.open.minor`. */
export const itemField = <Value>(name: string) => sql<Value>`document ->> ${sql.lit(name)}`;

/** An item's open amounts with the deadlines that they had at this time. `withDeadlinesAt` does the same. */
export const openAmountsAt = (at: Instant) => sql`coalesce(
  (SELECT coalesce(value -> 'openAmounts', 'null') FROM json_each(document, '$.beforeReopenings')
    WHERE value ->> 'until' > ${at} LIMIT 1),
  document -> 'openAmounts')`;
const presentOpenAmounts = sql`document -> 'openAmounts'`;

/**
 * When an item's time to pay ends. That is its due date, or later for a reopened bill. `findDeadline` does the same.
 */
export const deadline = (openAmounts = presentOpenAmounts) =>
  sql`max(${itemField('dueAt')}, coalesce(${openAmounts} ->> '$[0].dueAt', ''))`;

/** How much of an overdue item was due before this time. */
export const amountDueBefore = (at: Instant, openAmounts = presentOpenAmounts) => sql`coalesce(
  (SELECT sum(value ->> 'minor') FROM json_each(${openAmounts}) WHERE value ->> 'dueAt' < ${at}),
  ${itemField('$.open.minor')})`;

export const isOverdue = ({ overdueBefore }: DueClock) =>
  sql`("isOpen" = 1 AND ${deadline()} < ${overdueBefore} AND ${itemField('disputeId')} IS NULL)`;

function hasStatus(status: ItemStatus) {
  const condition = sql`status = ${status}`;
  // Nearly all items are posted, so the index of the status would not help to find them.
  return status === 'POSTED' ? unindexed(condition) : condition;
}

/** The condition for items that pass a filter. */
export function matchesFilter(filter: ItemFilter) {
  const { party, book, open, inFavourOf, status, changedBy, kinds, actionId, overdueAt, datedFrom, datedUntil } =
    filter;
  return allOf([
    party && sql`party = ${party}`,
    book !== undefined && sql`book IS ${book}`,
    open !== undefined && sql`"isOpen" = ${open ? 1 : 0}`,
    status && hasStatus(status),
    changedBy && sql`"changedBy" = ${changedBy}`,
    inFavourOf && sql`${itemField('inFavourOf')} = ${inFavourOf}`,
    kinds && sql`kind IN (${sql.join(kinds)})`,
    actionId && sql`${itemField('actionId')} = ${actionId}`,
    overdueAt && isOverdue(overdueAt),
    filter.isReportedPaid && sql`document ->> '$.paymentNotice.status' = 'OPEN'`,
    isWithin(ifSet({ datedFrom, datedUntil })),
  ]);
}
