import { instant } from '@jointly/kernel';
import { openDatabase, type Database } from '@jointly/sqlite';
import { Kysely, SqliteDialect } from 'kysely';
import { projectionPath, rebuildProjections, type SchemaOf } from '@jointly/projections';
import { AssetStory, january, memberId, testAssociation, filterPressId } from '@jointly/domain/testing';
import { logOf, registry, temporaryDirectory } from '../testing/look-at';
import { Reader } from '../reader';
import { BookingQueries } from './booking-queries';
import { sharedAssets } from './projection';
import { SharedAssetQueries } from './queries';

const many = 100_000;

/** An asset with one booking as folded, and a hundred thousand copies of it, an hour each, over eleven years. */
async function fullCalendar(): Promise<Database> {
  const story = new AssetStory();
  story.book(1, january(7, '07:00'), january(7, '08:00'));
  const directory = temporaryDirectory();
  await rebuildProjections({ feed: await logOf(story.world), registry, directory, projections: [sharedAssets] });
  const database = openDatabase(projectionPath(directory, sharedAssets));
  const hour = (offset: string) => `strftime('%Y-%m-%dT%H:%M:%fZ', '2015-01-01', '+' || (n + ${offset}) || ' hours')`;
  const changed = { key: "key || '-' || n", start: hour('0'), end: hour('1'), since: 'since + n' };
  const copied = { ...changed, takenFrom: hour('0'), takenUntil: hour('1') };
  const columns = database.prepare("SELECT name FROM pragma_table_info('bookings')").pluck().all() as string[];
  const values = columns.map((column) => (column in copied ? copied[column as keyof typeof copied] : `"${column}"`));
  database.exec(
    `WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${many})
     INSERT INTO bookings (${columns.map((column) => `"${column}"`).join(', ')})
     SELECT ${values.join(', ')} FROM bookings, numbers`,
  );
  return database;
}

describe('With a hundred thousand bookings', () => {
  let database: Database;
  const asked: { sql: string; parameters: readonly unknown[] }[] = [];
  let assets: SharedAssetQueries;
  let bookings: BookingQueries;

  beforeAll(async () => {
    database = await fullCalendar();
    const opened = new Kysely<SchemaOf<typeof sharedAssets>>({
      dialect: new SqliteDialect({ database }),
      log({ query }) {
        asked.push({ sql: query.sql, parameters: query.parameters });
      },
    });
    const reader = new Reader(sharedAssets, opened, testAssociation);
    assets = new SharedAssetQueries(reader);
    bookings = new BookingQueries(reader);
  });

  beforeEach(() => asked.splice(0));

  afterAll(() => database.close());

  /** How SQLite goes about all that was asked. */
  function plans(): string[] {
    return asked.flatMap(({ sql, parameters }) =>
      (database.prepare(`EXPLAIN QUERY PLAN ${sql}`).all(...parameters) as { detail: string }[]).map(
        ({ detail }) => detail,
      ),
    );
  }

  const week = { from: january(5, '00:00'), until: january(12, '00:00') };

  const near = /bookings_0 \(association=\? AND asset=\? AND start>\? AND start<\?\)/;
  const onwards = /\(association=\? AND (asset|enterprise)=\? AND \(start,since\)>\(\?,\?\)\)/;
  const waiting = /bookings_1 \(association=\? AND asset=\? AND status=\?\)/;
  const page = { first: 20, after: 77 };

  it.each([
    ['A week of the calendar', () => assets.calendar(filterPressId, week, week.from), near],
    ['Free slots', () => assets.freeSlots(filterPressId, { ...week, minutes: 60, count: 3, now: week.from }), near],
    ['A statement', () => assets.statement(filterPressId, week, { sequence: 1, asOf: week.until }), near],
    ['A week of bookings', () => bookings.bookings(page, { asset: filterPressId, period: week }), near],
    ['A page of bookings', () => bookings.bookings(page, { asset: filterPressId }), onwards],
    ['A page of an enterprise’s bookings', () => bookings.bookings(page, { enterprise: memberId(1) }), onwards],
    ['The waitlist', () => bookings.waitlist(filterPressId), waiting],
    ['A series', () => bookings.bookingsOfSeries('series_1'), /series=\?/],
  ])('the query for %s uses an index', async (_, ask, by) => {
    await ask();
    const found = plans();
    expect(found.some((step) => by.test(step))).toBe(true);
    // Ids are given as a list in JSON, which is read whole.
    expect(
      found.filter((step) => /^SCAN (?!json_each)|\(association=\?\)|\(association=\? AND asset=\?\)/.test(step)),
    ).toEqual([]);
  });

  it('the calendar of a week long ago has all its entries', async () => {
    const from = instant('2016-06-06');
    const until = instant('2016-06-13');
    const found = await assets.calendar(filterPressId, { from, until }, week.from);
    expect(found).toHaveLength(7 * 24);
  });
});
