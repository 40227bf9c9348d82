import { Kysely, SqliteDialect } from 'kysely';
import { testAssociation } from '@jointly/domain/testing';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { instant } from '@jointly/kernel';
import { projectionPath, rebuildProjections, type SchemaOf } from '@jointly/projections';
import { openDatabase, type Database } from '@jointly/sqlite';
import { Reader } from '../reader';
import { registry, temporaryDirectory } from '../testing/look-at';
import { PromptnessQueries } from './association-record';
import { accounts } from './projection';
import { AccountQueries } from './queries';

const steps: string[] = [];
let database: Database;

// SQLite has no statistics of these tables, so it plans a query on empty ones as it does on full ones.
beforeAll(async () => {
  const directory = temporaryDirectory();
  await rebuildProjections({
    feed: openMemoryEventStore({ clock: 'controlled' }),
    registry,
    directory,
    projections: [accounts],
  });
  database = openDatabase(projectionPath(directory, accounts));
});
afterAll(() => database.close());

const opened = new Kysely<SchemaOf<typeof accounts>>({
  dialect: new SqliteDialect({ database: async () => database }),
  log({ query: { sql, parameters } }) {
    const plan = database.prepare<unknown[], { detail: string }>(`EXPLAIN QUERY PLAN ${sql}`).all(...parameters);
    steps.push(...plan.map(({ detail }) => detail));
  },
});
const reader = new Reader(accounts, opened, testAssociation);
const queries = new AccountQueries(reader);
const years = queries.yearsOfBook();

const from = instant('2034-12-31T21:00:00Z');
const until = instant('2035-12-31T21:00:00Z');
const year = { datedFrom: from, datedUntil: until };
const period = { periodStartsAt: from, periodEndsAt: until };
const closed = { until, sequence: 9_000 };

const growingTables = /^(SCAN|SEARCH) (entries|openChanges|items) /;
/** A search that begins at a date or a number, or that finds the rows of one thing. */
const bounded =
  /(day|at|datedAt|lastAt|sequence|originalId|\(day,sequence\))>|(item|key|party|isOpen|sequence|paymentReference)=|belongsAt</;

describe('A query on one year reads no entries of earlier years', () => {
  it.each<[string, () => Promise<unknown>]>([
    ['the balances now', () => queries.balances()],
    ['the balances at a date', () => queries.balances({ datedUntil: until })],
    ['the balances as they were at a time', () => queries.balances({ until, datedUntil: until })],
    ['the balances after an event', () => queries.balances({ upTo: 9_000 })],
    ['the changes of a year', () => queries.balances(year)],
    ['the balances of a closed year', () => years.balances(closed)],
    ['the debts of a closed year', () => years.debtsApart(closed)],
    ['the open items at a date', () => years.openBefore(until, 10)],
    ['the open items at a time', () => years.openAt(until, 10)],
    ['the first page of the cash book', () => queries.cashBook({ first: 50 }, year)],
    ['a later page of the cash book', () => queries.cashBook({ first: 50, after: 9_000 }, year)],
    ['the totals of the cash book', () => queries.cashBookTotals(year)],
    ['the first page of the journal', () => years.journal(from, until, { first: 50 })],
    ['the length of the journal', () => years.journalLength(from, until)],
    ['the payments whose text is checked', () => queries.misdirectedPayments(period, async () => new Map())],
    ['a member’s posted items', () => queries.items({ first: 50 }, { party: 'enterprise_1', status: 'POSTED' })],
    ['the bills that payments refer to', () => queries.billsReferredTo(['4512 3397'])],
    ['the association’s own record', () => new PromptnessQueries(reader).cases({ from, until })],
  ])('when it asks for %s', async (_, ask) => {
    steps.length = 0;
    await ask();
    expect(steps).not.toEqual([]);
    expect(steps.filter((step) => growingTables.test(step) && !bounded.test(step))).toEqual([]);
  });
});
