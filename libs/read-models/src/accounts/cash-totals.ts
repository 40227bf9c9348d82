// The totals of a cash book. Every page and report that says how much money came in or went out takes it from here.
// A line of the cash book consists of the entries with the same `sequence`, the number of the event that posted them.
// The book null is the association's own. `unindexed` only keeps SQLite from choosing an index for a condition.
import { sql } from 'kysely';
import { unindexed, type Reader } from '../reader';
import { resolveAccounts, selectMoneyEntries, type CashBookRequest, type ResolvedRequest } from './cash-book';
import { isEntryWithin } from './conditions';
import type { accounts } from './projection';
import { cutAt } from './years/cuts';
import { YearQueries } from './years/queries';

/**
 * Returns the number of the event that closed the year in which the period ends, or null if that year is open.
 * Reversals after that event don't change the period's totals.
 */
export async function findClosing(reader: Reader<typeof accounts>, { book, datedUntil }: CashBookRequest) {
  if (!datedUntil) return null;
  const years = await new YearQueries(reader, book ?? null).years();
  const { sequence: closingSequence } = cutAt(datedUntil, years);
  return closingSequence;
}

/** Selects the ids of the items that were reversed and not restored. Only reversals have an `originalId`. */
const selectReversed = (reader: Reader<typeof accounts>, request: ResolvedRequest, closingSequence: number | null) =>
  reader
    .from('entries', { book: request.book ?? null })
    // Every id sorts after the empty text, so this leaves out the entries without one.
    .where('originalId', '>', '')
    .where(unindexed(sql`account IN (${sql.join(request.included)})`))
    .where(unindexed(sql`sequence < ${closingSequence ?? Number.MAX_SAFE_INTEGER}`))
    .select('originalId')
    .groupBy('originalId')
    // Reversals alternate: the first takes an item back, and the second restores it.
    .having(sql<boolean>`count(distinct sequence) % 2 = 1`);

/**
 * Selects the event numbers of transfers that count as opening balances. Older books have no opening list, and entered
 * an opening balance as a transfer from the reserve or from the losses.
 */
const selectOpeningTransfers = (reader: Reader<typeof accounts>, request: CashBookRequest) =>
  reader
    .from('entries', { book: request.book ?? null, account: ['reserve', 'loss'], kind: 'TRANSFER' })
    .where(isEntryWithin(request))
    .where('minor', '<', 0)
    .select('sequence');

/** Selects the event numbers of the lines that also moved money in an account that is not asked for. */
const selectTransfers = (reader: Reader<typeof accounts>, request: ResolvedRequest) =>
  reader
    .from('entries', { book: request.book ?? null, account: request.excluded })
    .where(isEntryWithin(request))
    .select('sequence');

/**
 * Returns the totals of a cash book in minor units.
 *
 * `received` and `paid` add up all lines by their direction. The other four totals divide the same lines by their kind:
 * reversals and reversed items are `corrections`, opening balances are `openingBalances`, and all other lines are
 * `moneyIn` or `moneyOut`. So the balances change by `openingBalances + moneyIn - moneyOut + corrections`.
 *
 * A transfer between two of the requested accounts adds up to zero, and so changes no total. With `transfersApart`,
 * a transfer with another account of money counts in `transfers`, and not in `moneyIn` or `moneyOut`.
 */
export async function sumCashBook(reader: Reader<typeof accounts>, asked: CashBookRequest, transfersApart = false) {
  const request = await resolveAccounts(reader, asked);
  const isTransfer =
    transfersApart && request.excluded.length > 0 ? sql`sequence IN ${selectTransfers(reader, request)}` : sql`0`;
  const closingSequence = await findClosing(reader, request);
  const reversedItemIds = selectReversed(reader, request, closingSequence);
  const lines = selectMoneyEntries(reader, request)
    .where(isEntryWithin(request))
    .select(sql<number>`sum(minor)`.as('net'))
    .select(
      sql<string>`CASE
        WHEN "originalId" IS NOT NULL OR "itemId" IN ${reversedItemIds} THEN 'correction'
        WHEN kind = 'OPENING' OR sequence IN ${selectOpeningTransfers(reader, request)} THEN 'opening'
        WHEN ${isTransfer} THEN 'transfer'
        ELSE 'money' END`.as('part'),
    )
    // With the plus sign, SQLite sorts the period's entries and does not read all in the order of an index.
    .groupBy(sql`+sequence`);
  return reader
    .fromResult(lines.as('lines'))
    .select([
      sql<number>`total(max(net, 0))`.as('received'),
      sql<number>`total(max(-net, 0))`.as('paid'),
      sql<number>`total(max(net, 0)) FILTER (WHERE part = 'money')`.as('moneyIn'),
      sql<number>`total(max(-net, 0)) FILTER (WHERE part = 'money')`.as('moneyOut'),
      sql<number>`total(net) FILTER (WHERE part = 'opening')`.as('openingBalances'),
      sql<number>`total(net) FILTER (WHERE part = 'correction')`.as('corrections'),
      sql<number>`total(net) FILTER (WHERE part = 'transfer')`.as('transfers'),
    ])
    .executeTakeFirstOrThrow();
}
