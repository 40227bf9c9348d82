// Finds the items that were open at an earlier date or time, without reading those that had been settled before.
import { sql } from 'kysely';
import { money, type Instant } from '@jointly/kernel';
import { parseDocument } from '../documents';
import { allOf, unindexed, type Reader } from '../reader';
import { isWithin, itemField } from './conditions';
import type { ItemDocument } from './documents';
import type { accounts } from './projection';
import { isDatedInTime, type Counted } from './sums';

export interface OpenItemOptions {
  readonly maxItems?: number;
  /** Whether the items have the due dates of that time, and not today's. */
  readonly hasPastDueDates?: boolean;
}

const otherSide = { ASSOCIATION: 'PARTY', PARTY: 'ASSOCIATION' } as const;

/**
 * Returns the row's item with the amount that was open at the earlier time. That amount can be below zero: a write-off
 * may be dated before the day on which the item became open again. Between these two dates, the item is shown with a
 * positive amount in favour of the other side.
 */
function withOpenAmount({ dueAt, ...row }: { document: string; open: number; dueAt: Instant | null }): ItemDocument {
  const item = parseDocument<ItemDocument>(row);
  const inFavourOf = row.open < 0 ? otherSide[item.inFavourOf] : item.inFavourOf;
  return { ...item, dueAt, inFavourOf, open: money(Math.abs(row.open), item.open.currency) };
}

/**
 * Selects the ids of all items that may have been open at the end of the period. Such an item is either still open
 * today, or its open amount has changed after the period.
 */
function selectCandidates(reader: Reader<typeof accounts>, counted: Counted) {
  const { book = null, ownUntil, datedUntil = ownUntil, until, upTo } = counted;
  const changes = reader.from('openChanges', { book }).select('item');
  const candidateQueries = [
    reader.from('items', { book, isOpen: 1 }).select(itemField('id').as('item')),
    ...(datedUntil ? [changes.where('datedAt', '>=', datedUntil)] : []),
    ...(until ? [changes.where('at', '>=', until)] : []),
    ...(upTo === undefined ? [] : [changes.where('sequence', '>', upTo)]),
  ];
  const selects = candidateQueries.map((list) => sql`SELECT item FROM ${list}`);
  return sql<string>`(${sql.join(selects, sql` UNION ALL `)})`;
}

/**
 * Reads the items that were open at the end of a period, the earliest due date first.
 * @param counted a period without a start
 * @param options `maxItems` is -1 by default, which SQLite reads as no limit
 */
export async function readOpenItems(
  reader: Reader<typeof accounts>,
  counted: Counted,
  { maxItems = -1, hasPastDueDates }: OpenItemOptions = {},
): Promise<ItemDocument[]> {
  const { book = null } = counted;
  const dueAt = hasPastDueDates ? sql<Instant | null>`past."dueAt"` : itemField<Instant | null>('dueAt');
  const changes = reader
    .from('openChanges', { book })
    .where(unindexed(allOf([isWithin(counted), isDatedInTime(counted)])));
  // An item's open amount is the sum of its changes. Because of max(), SQLite takes `dueAt` from the latest change.
  const openAmounts = changes
    .where('item', 'in', selectCandidates(reader, counted))
    .groupBy('item')
    .select(({ fn }) => ['item', 'dueAt', fn.sum<number>('minor').as('open'), fn.max('sequence').as('last')]);
  const rows = await reader
    .fromResult(openAmounts.as('past'))
    .innerJoin('items', (join) => join.on('items.key', '=', sql`${reader.key('')} || past.item`))
    .where('past.open', '!=', 0)
    .select(['items.document', 'past.open', dueAt.as('dueAt')])
    .orderBy(dueAt)
    .orderBy('past.item')
    .limit(maxItems)
    .execute();
  return rows.map(withOpenAmount);
}
