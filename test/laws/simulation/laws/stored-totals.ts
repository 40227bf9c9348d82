// Law 8 for the books. Balances are read from totals by month, and must equal the sums of all single entries.
import { sortBy, sumBy, uniq } from 'es-toolkit';
import { groupBy, later, sumMinor, type Instant } from '@jointly/kernel';
import { AccountQueries, accounts, wholeList, type InBook, type Reader } from '@jointly/read-models';
import { withReadModels } from '../figures';
import { yearEndsAt } from '../founding';
import { requireSame, type Law } from './law';

interface Row {
  readonly sequence: number;
  readonly at: Instant;
  readonly datedAt: Instant;
  readonly belongsAt: Instant | null;
  readonly minor: number;
}

interface Limit extends Pick<InBook, 'until' | 'upTo' | 'datedFrom' | 'datedUntil'> {
  readonly ownUntil?: Instant;
}

const counts = ({ sequence, at, datedAt, belongsAt }: Row, limit: Limit): boolean =>
  sequence <= (limit.upTo ?? Infinity) &&
  at < (limit.until ?? 'z') &&
  datedAt >= (limit.datedFrom ?? '') &&
  datedAt < (limit.datedUntil ?? 'z') &&
  (belongsAt ?? datedAt) < (limit.ownUntil ?? 'z');

const addUp = <Summed extends Row>(rows: readonly Summed[], limit: Limit, keyOf: (row: Summed) => string) =>
  [
    ...groupBy(
      rows.filter((row) => counts(row, limit)),
      keyOf,
    ),
  ].map(([key, alike]) => [key, sumMinor(alike)] as const);

const withoutZeros = (sums: Iterable<readonly [string, number]>) =>
  Object.fromEntries([...sums].filter(([, minor]) => minor !== 0));

async function openBook(reader: Reader<typeof accounts>, book: string | null) {
  const queries = new AccountQueries(reader);
  const entries = await reader.from('entries', { book }).selectAll().orderBy('sequence').execute();
  const changes = await reader.from('openChanges', { book }).selectAll().execute();
  return { queries, years: queries.yearsOfBook(book), entries, changes, named: book ? { book } : {} };
}

type Book = Awaited<ReturnType<typeof openBook>>;

async function checkBalances({ queries, entries, named }: Book, limit: Limit): Promise<void> {
  const found = await queries.balances({ ...named, ...limit });
  requireSame(
    `The balances for ${JSON.stringify(limit)}`,
    Object.fromEntries(found.map(({ account, balance }) => [account, balance.minor])),
    Object.fromEntries(addUp(entries, limit, ({ account }) => account)),
  );
}

async function checkCut({ years, entries }: Book, until: Instant, sequence: number | null): Promise<void> {
  const sums = addUp(entries, { ownUntil: until, upTo: (sequence ?? Infinity) - 1 }, ({ account }) => account);
  const found = await years.posted({ until, sequence });
  requireSame(`The cut at ${until}, before event ${sequence}`, withoutZeros(found), withoutZeros(sums));
}

async function checkOpenItems({ years, changes }: Book, at: Instant): Promise<void> {
  const lists = [
    { found: await years.openBefore(at, -1), limit: { datedUntil: at } },
    { found: await years.openAt(at, -1), limit: { until: later(at, 1) } },
  ];
  for (const { found, limit } of lists)
    requireSame(
      `The open items for ${JSON.stringify(limit)}`,
      withoutZeros(found.map(({ id, open }) => [id, open.minor])),
      withoutZeros(addUp(changes, limit, ({ item }) => item).map(([id, minor]) => [id, Math.abs(minor)])),
    );
}

async function checkCashBook({ queries, entries, named }: Book, datedFrom: Instant): Promise<void> {
  const inOrder = sortBy(entries, ['day', 'sequence']);
  const { entries: lines } = await queries.cashBook(wholeList, { ...named, datedFrom });
  const expected = inOrder.flatMap(({ account, sequence, datedAt }, place) => {
    if (!/^(bank|cash|mobile)$/.test(account) || datedAt < datedFrom) return [];
    const balance = sumBy(inOrder.slice(0, place + 1), (entry) => (entry.account === account ? entry.minor : 0));
    return [[`${sequence} ${account.toUpperCase()}`, balance] as const];
  });
  const found = lines.flatMap(({ since, movements }) =>
    movements.map(({ account, balance }) => [`${since} ${account}`, balance.minor] as const),
  );
  requireSame(`The cash book from ${datedFrom}`, Object.fromEntries(found), Object.fromEntries(expected));
}

/** Cuts the book at the year's end, and at some of its own entries. */
async function checkBook(book: Book): Promise<void> {
  const step = Math.ceil(book.entries.length / 4);
  const some = book.entries.filter(({ belongsAt }, place) => place % step === 0 || belongsAt).slice(0, 8);
  for (const { sequence, at, datedAt, belongsAt } of some)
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
      for (const book of uniq(rows.map((row) => row.book))) await checkBook(await openBook(reader, book));
    }),
};
