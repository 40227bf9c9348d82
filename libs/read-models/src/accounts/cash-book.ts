// The cash book: every posting that moved money in the bank, in the cash box or in a mobile money account.
import { Type, type Static } from '@sinclair/typebox';
import { sql } from 'kysely';
import { instantSchema, moneyPlaceSchema } from '@jointly/domain';
import { described, money, moneySchema } from '@jointly/kernel';
import { sortBy } from 'es-toolkit';
import { defineDocument, type DocumentOf } from '../document';
import { firstPage, readPage, type Page, type PageRequest } from '../paging';
import type { Reader } from '../reader';
import { statementLineShape } from './documents';
import type { accounts } from './projection';
import { isWithin, type InBook } from './conditions';

// The API has one enum for each list of words, so this one needs a copy to keep its released name.
export const moneyAccountSchema = { ...moneyPlaceSchema, title: 'MoneyAccount', words: { ...moneyPlaceSchema.words } };
export type MoneyAccount = Static<typeof moneyAccountSchema>;

const movementShape = defineDocument('CashMovement', 'Money that came into one account or left it.', {
  account: described(moneyAccountSchema, 'Where the money is kept.'),
  amount: described(moneySchema, 'Above zero if money came in, below zero if it went out.'),
  balance: described(moneySchema, 'What the account holds after it, with all earlier lines.'),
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
  /** Absent for all three. */
  readonly account?: MoneyAccount;
}

export function selectMoneyEntries(reader: Reader<typeof accounts>, { book, account }: CashBookRequest) {
  const names = account ? [account.toLowerCase()] : ['bank', 'cash', 'mobile'];
  return reader.from('entries', { book: book ?? null, account: names });
}

/** The lines by their accounting days. Those of one day are in the order of posting. */
export async function readCashBook(
  reader: Reader<typeof accounts>,
  page: PageRequest,
  request: CashBookRequest,
): Promise<Page<CashBookLine>> {
  const entries = selectMoneyEntries(reader, request)
    .select(['sequence', 'at', 'datedAt', 'day', 'kind', 'itemId', 'actionId'])
    .select(['account', 'minor', 'currency']);
  const withBalances = entries.select(
    sql<number>`sum(minor) over (partition by account order by day, sequence)`.as('balance'),
  );
  const inPeriod = reader.fromResult(withBalances.as('lines')).selectAll().where(isWithin(request));
  // A line has two entries at most. Reading twice as many entries, and one more, shows whether another page follows.
  const rowPage = { ...page, first: 2 * page.first + 1 };
  const found = await readPage(inPeriod, rowPage, { by: 'sequence', sorted: { by: ['day'], rows: entries } });
  const lines = new Map<number, CashBookLine>();
  for (const { sequence: since, account, minor, balance, currency, ...line } of found.entries) {
    const amounts = { amount: money(minor, currency), balance: money(balance, currency) };
    const movement = { account: account.toUpperCase() as MoneyAccount, ...amounts };
    const movements = sortBy([...(lines.get(since)?.movements ?? []), movement], [({ amount }) => amount.minor]);
    lines.set(since, { ...line, since, movements });
  }
  return firstPage([...lines.values()], page.first);
}
