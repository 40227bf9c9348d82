// Finds the items that were open at an earlier date or time, without reading those that had been settled before.
// An item is a debt or a payment, and is open until it is settled. The table `openChanges` has a row for each change of
// an open amount. `Counted` says which of these rows count. The book null is the association's own.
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

/** SQLite reads a negative limit as none. */
const noLimit = -1;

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
  // A period can end at an accounting date, at a time of recording, and at the number of an event.
  const { book = null, until: recordedUntil, upTo: lastSequence } = counted;
  const datedUntil = counted.datedUntil ?? counted.ownUntil;
  const changes = reader.from('openChanges', { book }).select('item');
  const laterChanges = [];
  if (datedUntil) laterChanges.push(changes.where('datedAt', '>=', datedUntil));
  if (recordedUntil) laterChanges.push(changes.where('at', '>=', recordedUntil));
  if (lastSequence !== undefined) laterChanges.push(changes.where('sequence', '>', lastSequence));
  const openToday = reader.from('items', { book, isOpen: 1 }).select(itemField('id').as('item'));
  const candidateQueries = [openToday, ...laterChanges];
  const selects = candidateQueries.map((list) => sql`SELECT item FROM ${list}`);
  return sql<string>`(${sql.join(selects, sql` UNION ALL `)})`;
}

/**
 * Reads the items that were open at the end of a period, the earliest due date first.
 * @param counted a period without a start
 */
export async function readOpenItems(
  reader: Reader<typeof accounts>,
  counted: Counted,
  { maxItems = noLimit, hasPastDueDates }: OpenItemOptions = {},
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
  // The key of an item's row is a prefix for the association, followed by the item's id.
  const keyPrefix = reader.key('');
  const rows = await reader
    .fromResult(openAmounts.as('past'))
    .innerJoin('items', (join) => join.on('items.key', '=', sql`${keyPrefix} || past.item`))
    .where('past.open', '!=', 0)
    .select(['items.document', 'past.open', dueAt.as('dueAt')])
    .orderBy(dueAt)
    .orderBy('past.item')
    .limit(maxItems)
    .execute();
  return rows.map(withOpenAmount);
}
