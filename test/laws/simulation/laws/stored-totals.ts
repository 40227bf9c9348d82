// Law 8 for the books. Balances are read from totals by month, and must equal the sums of all single entries.
import { codeOfAccount, isMoneyAccount } from '@jointly/domain';
import { sortBy, sumBy, uniq } from 'es-toolkit';
import { groupBy, later, sumMinor, type Instant } from '@jointly/kernel';
import { AccountQueries, accounts, wholeList, type InBook, type Reader } from '@jointly/read-models';
import { withReadModels } from '../figures';
import { requireSame, type Law } from './law';

/** A ledger entry, or a change of an item's open amount. */
interface Row {
  readonly sequence: number;
  /** When it was recorded. */
  readonly at: Instant;
  /** The accounting date. */
  readonly datedAt: Instant;
  /** Its own date, if that lies in a year that was closed before. */
  readonly belongsAt: Instant | null;
  readonly minor: number;
}

interface Limit extends Pick<InBook, 'until' | 'upTo' | 'datedFrom' | 'datedUntil'> {
  /** Like `datedUntil`, but an entry that was moved out of a closed year counts from its own date. */
  readonly ownUntil?: Instant;
}

// Instants are compared as strings, and these two sort before and after all of them.
const beforeAllTime = '';
const afterAllTime = 'z';

const isWithinLimit = ({ sequence, at, datedAt, belongsAt }: Row, limit: Limit): boolean =>
  sequence <= (limit.upTo ?? Infinity) &&
  at < (limit.until ?? afterAllTime) &&
  datedAt >= (limit.datedFrom ?? beforeAllTime) &&
  datedAt < (limit.datedUntil ?? afterAllTime) &&
  (belongsAt ?? datedAt) < (limit.ownUntil ?? afterAllTime);

/** Adds up the rows within the limit, with one sum for each key. */
function addUp<Summed extends Row>(rows: readonly Summed[], limit: Limit, keyOf: (row: Summed) => string) {
  const countedRows = rows.filter((row) => isWithinLimit(row, limit));
  return [...groupBy(countedRows, keyOf)].map(([key, group]) => [key, sumMinor(group)] as const);
}

const withoutZeros = (sums: Iterable<readonly [string, number]>) =>
  Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));

async function openBook(reader: Reader<typeof accounts>, book: string | null) {
  const queries = new AccountQueries(reader);
  const entries = await reader.from('entries', { book }).selectAll().orderBy('sequence').execute();
  const changes = await reader.from('openChanges', { book }).selectAll().execute();
  return { queries, years: queries.yearsOfBook(book), entries, changes, named: book ? { book } : {} };
}

type Book = Awaited<ReturnType<typeof openBook>>;

async function checkBalances({ queries, entries, named: bookFilter }: Book, limit: Limit): Promise<void> {
  const actual = await queries.balances({ ...bookFilter, ...limit });
  requireSame(
    `The balances for ${JSON.stringify(limit)}`,
    Object.fromEntries(actual.map(({ account, balance }) => [account, balance.minor])),
    Object.fromEntries(addUp(entries, limit, ({ account }) => account)),
  );
}

async function checkCut({ years, entries }: Book, until: Instant, sequence: number | null): Promise<void> {
  const sums = addUp(entries, { ownUntil: until, upTo: (sequence ?? Infinity) - 1 }, ({ account }) => account);
  const actual = await years.posted({ until, sequence });
  requireSame(`The cut at ${until}, before event ${sequence}`, withoutZeros(actual), withoutZeros(sums));
}

async function checkOpenItems({ years, changes }: Book, at: Instant): Promise<void> {
  const lists = [
    { found: await years.openBefore(at, -1), limit: { datedUntil: at } },
    { found: await years.openAt(at, -1), limit: { until: later(at, 1) } },
  ];
  for (const { found: actual, limit } of lists)
    requireSame(
      `The open items for ${JSON.stringify(limit)}`,
      withoutZeros(actual.map(({ id, open }) => [id, open.minor])),
      withoutZeros(addUp(changes, limit, ({ item }) => item).map(([id, minor]) => [id, Math.abs(minor)])),
    );
}

async function checkCashBook({ queries, entries, named: bookFilter }: Book, datedFrom: Instant): Promise<void> {
  const inOrder = sortBy(entries, ['day', 'sequence']);
  const { entries: lines } = await queries.cashBook(wholeList, { ...bookFilter, datedFrom });
  const expected = inOrder.flatMap(({ account, sequence, datedAt }) => {
    if (!isMoneyAccount(account) || datedAt < datedFrom) return [];
    const place = codeOfAccount(account);
    const entriesSoFar = inOrder.slice(0, inOrder.findLastIndex((entry) => entry.sequence === sequence) + 1);
    const balance = sumBy(entriesSoFar, (entry) => (codeOfAccount(entry.account) === place ? entry.minor : 0));
    return [[`${sequence} ${place}`, balance] as const];
  });
  const actual = lines.flatMap(({ since, movements }) =>
    movements.map(({ account, balance }) => [`${since} ${account}`, balance.minor] as const),
  );
  requireSame(`The cash book from ${datedFrom}`, Object.fromEntries(actual), Object.fromEntries(expected));
}

/** Checks the book's totals at the year's end, and at the dates and numbers of up to eight of its entries. */
async function checkBook(book: Book, yearEndsAt: Instant): Promise<void> {
  const step = Math.ceil(book.entries.length / 4);
  const samples = book.entries.filter(({ belongsAt }, index) => index % step === 0 || belongsAt).slice(0, 8);
  for (const { sequence, at, datedAt, belongsAt } of samples)
    for (const date of [yearEndsAt, later(belongsAt ?? datedAt, 1)]) {
      const limits = [{ datedUntil: date }, { datedFrom: date }, { upTo: sequence }, { until: at, datedUntil: date }];
      for (const limit of limits) await checkBalances(book, limit);
      for (const before of [null, sequence]) await checkCut(book, date, before);
      await checkOpenItems(book, date);
      await checkCashBook(book, date);
    }
}

export const storedTotals: Law = {
  title: 'Law 8, the totals by month give the sums of all entries',
  check: ({ play: { world } }) =>
    withReadModels(world, [accounts], async (open) => {
      const reader = open(accounts);
      const rows = await reader.from('entries').select('book').execute();
      for (const book of uniq(rows.map((row) => row.book)))
        await checkBook(await openBook(reader, book), world.yearEndsAt);
    }),
};
