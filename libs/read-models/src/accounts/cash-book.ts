// The cash book: every posting that moved money in the bank, in the cash box or in a mobile money account.
// A posting has one entry for each account that it changes, and makes one line of the cash book. Its entries share
// their `sequence`, the number of the event that posted them. A request without a `book` is for the association's own.
import { Type, type Static } from '@sinclair/typebox';
import { sql } from 'kysely';
import { getOrThrow, instantSchema, moneyPlaceSchema, codeOfAccount, isAddedBankAccount } from '@jointly/domain';
import { described, money, moneySchema, optional } from '@jointly/kernel';
import { omit, sortBy, partition } from 'es-toolkit';
import { defineDocument, type DocumentOf } from '../document';
import { firstPage, readPage, type Page, type PageRequest } from '../paging';
import { jsonList, unindexed, type Reader } from '../reader';
import { statementLineShape } from './documents';
import type { accounts } from './projection';
import { isEntryWithin, isWithin, type InBook } from './conditions';
import { allTime, monthOf } from './month-totals';

// The API makes one GraphQL enum for each `words` object. The words are copied, so that this enum keeps its own name.
export const moneyAccountSchema = { ...moneyPlaceSchema, title: 'MoneyAccount', words: { ...moneyPlaceSchema.words } };
export type MoneyAccount = Static<typeof moneyAccountSchema>;

const movementShape = defineDocument('CashMovement', 'Money that came into one account or left it.', {
  account: described(moneyAccountSchema, 'Where the money is kept.'),
  bankAccount: optional(Type.String(), 'For BANK: one of `bankAccounts`. Null for the main one.'),
  amount: described(moneySchema, 'Above zero if money came in, below zero if it went out.'),
  balance: described(
    moneySchema,
    'What the account holds after it, with all earlier lines. For BANK, this adds up the bank accounts that were asked for.',
  ),
});

const { at, kind, itemId, actionId } = statementLineShape.properties;

export const cashBookLineShape = defineDocument('CashBookLine', 'A confirmed entry that moved money.', {
  at,
  datedAt: described(instantSchema, 'The accounting date, by whose day the lines are ordered.'),
  kind,
  itemId,
  actionId,
  movements: described(Type.Array(movementShape), 'One for a payment, and two for a transfer between accounts.'),
});
export interface CashBookLine extends DocumentOf<typeof cashBookLineShape> {
  /** The accounting day in the association's time zone. */
  readonly day: string;
  /** The number of the event that posted it. */
  readonly since: number;
}

export interface CashBookRequest extends Pick<InBook, 'book' | 'datedFrom' | 'datedUntil'> {
  /** If it is absent, the cash book covers the bank, the cash box and mobile money. */
  readonly account?: MoneyAccount;
  /** Limits the cash book to one bank account. */
  readonly bankAccount?: string;
}

export interface ResolvedRequest extends CashBookRequest {
  /** The ledger accounts of money that are asked for, and the book's other ones. */
  readonly included: readonly string[];
  readonly excluded: readonly string[];
}

export async function resolveAccounts(
  reader: Reader<typeof accounts>,
  request: CashBookRequest,
): Promise<ResolvedRequest> {
  const { book = null, account: place, bankAccount } = request;
  const addedAccounts = await reader
    .from('monthTotals', { book, month: allTime })
    .where('account', 'like', 'bank:%')
    .select(sql<string>`account`.as('name'))
    .execute();
  const [included, excluded] = partition(
    ['bank', 'cash', 'mobile', ...addedAccounts.map(({ name }) => name)],
    (name) => (!place || codeOfAccount(name) === place) && (!bankAccount || name === bankAccount),
  );
  return { ...request, included, excluded };
}

export const selectMoneyEntries = (reader: Reader<typeof accounts>, request: ResolvedRequest) =>
  reader.from('entries', { book: request.book ?? null, account: request.included });

/** The place of an entry's money. The bank accounts are one place, and share a balance. */
const placeOfAccount = sql<string>`iif(account LIKE 'bank:%', 'bank', account)`;

/**
 * Reads what each place holds after each of these entries: the totals of earlier months, plus the entries since.
 * It returns a function that looks a balance up.
 */
async function readBalances(
  reader: Reader<typeof accounts>,
  request: ResolvedRequest,
  entries: readonly { day: string; sequence: number }[],
) {
  const sortedDays = entries.map(({ day }) => day).sort();
  const [firstDay = ''] = sortedDays;
  const lastDay = sortedDays.at(-1) ?? '';
  // As text, a month such as "2026-12" sorts just before its first day. `allTime` marks the total of all months.
  const firstMonth = monthOf(firstDay);
  const earlierMonthTotals = reader
    .from('monthTotals', { book: request.book ?? null, account: request.included })
    .where(sql<boolean>`month > ${allTime} AND month < ${firstMonth}`)
    .select([placeOfAccount.as('place'), sql<number>`sum(minor)`.as('minor')])
    .groupBy('place');
  const runningSums = selectMoneyEntries(reader, request)
    .where(sql<boolean>`day BETWEEN ${firstMonth} AND ${lastDay}`)
    .select(['account', placeOfAccount.as('place'), 'day', 'sequence'])
    .select(sql<number>`sum(minor) over (partition by ${placeOfAccount} order by day, sequence)`.as('minor'));
  const wantedSequences = jsonList(entries.map(({ sequence }) => sequence));
  const rows = await reader
    .fromResult(runningSums.as('entries'))
    .leftJoin(earlierMonthTotals.as('earlier'), 'earlier.place', 'entries.place')
    .where(unindexed(sql`sequence IN ${wantedSequences}`))
    .select(['entries.account', 'entries.sequence'])
    .select(sql<number>`entries.minor + coalesce(earlier.minor, 0)`.as('balance'))
    .execute();
  const keyOfEntry = (account: string, sequence: number): string => `${account} ${sequence}`;
  const balances = new Map(rows.map(({ account, sequence, balance }) => [keyOfEntry(account, sequence), balance]));
  return (account: string, sequence: number): number => getOrThrow(balances, keyOfEntry(account, sequence));
}

/** Reads the entries that fill a page of the cash book. They may be more than the page needs. */
function readEntries(reader: Reader<typeof accounts>, page: PageRequest, request: ResolvedRequest) {
  // `isWithin` checks the exact period, and `isEntryWithin` also narrows the search in the index of days.
  // With a cursor, the search in the index begins there and not at the edge of the period.
  const startingEdge = page.backward ? 'datedUntil' : 'datedFrom';
  const searchedPeriod = page.after === undefined ? request : omit(request, [startingEdge]);
  const entriesInPeriod = selectMoneyEntries(reader, request)
    .select(['sequence', 'at', 'datedAt', 'day', 'kind', 'itemId', 'actionId', 'account', 'minor', 'currency'])
    .where(isWithin(request))
    .where(isEntryWithin(searchedPeriod));
  // A line has two entries at most. Reading twice as many entries, and one more, shows whether another page follows.
  const pageOfEntries = { ...page, first: 2 * page.first + 1 };
  // The cursor is an event's number. `readPage` looks up that event's day in `rows`, to know where the page begins.
  const sorted = { by: ['day'], rows: reader.from('entries', { book: request.book ?? null }).selectAll() };
  return readPage(entriesInPeriod, pageOfEntries, { by: 'sequence', sorted });
}

/** Reads a page of the cash book, ordered by accounting day. The lines of one day are in the order of posting. */
export async function readCashBook(
  reader: Reader<typeof accounts>,
  page: PageRequest,
  request: CashBookRequest,
): Promise<Page<CashBookLine>> {
  const resolvedRequest = await resolveAccounts(reader, request);
  const { entries } = await readEntries(reader, page, resolvedRequest);
  const balanceAfter = await readBalances(reader, resolvedRequest, entries);
  const linesBySequence = new Map<number, CashBookLine>();
  for (const { sequence, account, minor, currency, ...line } of entries) {
    const amount = money(minor, currency);
    const balance = money(balanceAfter(account, sequence), currency);
    const movement = {
      account: codeOfAccount(account) as MoneyAccount,
      ...(isAddedBankAccount(account) && { bankAccount: account }),
      amount,
      balance,
    };
    // A transfer has two entries, which make one line. The money that went out comes first.
    const earlierMovements = linesBySequence.get(sequence)?.movements ?? [];
    const movements = sortBy([...earlierMovements, movement], [(candidate) => candidate.amount.minor]);
    linesBySequence.set(sequence, { ...line, since: sequence, movements });
  }
  return firstPage([...linesBySequence.values()], page.first);
}
