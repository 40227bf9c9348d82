// Reads a bank statement and compares it with the book. `bankRows` and `bankComparison` both answer from this.
import { Temporal } from 'temporal-polyfill';
import { compare, partyFinderAmong, referenceOf } from '@jointly/bank-statements';
import { associationBook } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { instant, parseMoney } from '@jointly/kernel';
import type { Viewer } from '../../core/rights/viewer';
import type { BankRowsArgs } from './bank-list.args';
import { inBook } from './book.args';
import { readKnownForRows } from './known-for-rows';
import { readBankList, requirePayments } from './read-bank-list';
import { parseAmount, toEntry, type MovingItem } from './doubts';

/**
 * Payers are remembered from payments up to this many days before the first row. If the bank names the payer of an
 * earlier payment again, the same party is suggested.
 */
const rememberedDays = 400;

/** Leaves out the entries that were reversed with their own date, and those reversals. No bank ever saw them. */
function withoutMistakes(items: readonly MovingItem[]): MovingItem[] {
  const dates = new Map(items.map(({ id, belongsAt, datedAt, undoesId }) => [id, undoesId ?? belongsAt ?? datedAt]));
  const reversals = items.filter(
    ({ status, undoesId, belongsAt, datedAt, amount }) =>
      status === 'POSTED' && amount.minor > 0 && dates.get(undoesId!) === (belongsAt ?? datedAt),
  );
  const ids = new Set(reversals.flatMap(({ id, undoesId }) => [id, undoesId]));
  return items.filter(({ id }) => !ids.has(id));
}

/** @throws Fault FORBIDDEN, BAD_USER_INPUT */
export async function compareList(viewer: Viewer, args: BankRowsArgs, models: ReadModels) {
  const list = await readBankList(viewer, args, models);
  const { currency, timeZone, summary: { closing, isOfMessages } = {} } = list;
  const payments = requirePayments(list);
  const where = inBook(args);
  const startOf = (day: string, days: number) =>
    instant(Temporal.PlainDate.from(day).add({ days }).toZonedDateTime(timeZone).epochMilliseconds);
  const days = payments.map(({ day }) => day).sort();
  const [firstDay = models.clock.now().slice(0, 10), lastRowDay = firstDay] = [days[0], days.at(-1)];
  // A balance from before the last row is not the closing one.
  const stated = !args.closingBalance && closing && closing.day >= lastRowDay ? closing : undefined;
  const period = {
    account: args.account ?? (isOfMessages ? 'MOBILE' : 'BANK'),
    firstDay,
    lastDay: stated?.day ?? lastRowDay,
  };
  const account = period.account.toLowerCase();
  const datedUntil = startOf(period.lastDay, 1);
  const entries = withoutMistakes(await models.accounts.movements(startOf(firstDay, -rememberedDays), where.book));
  const { known, items } = await readKnownForRows(models, payments, entries, where.book);
  const findParties = partyFinderAmong(known);
  const withoutBook = (ids: string[]) => ids.filter((id) => id !== (where.book ?? associationBook));
  // No entry has an amount of zero, so a row in another currency is paired with none.
  const rows = payments.map((row) => ({
    ...row,
    reference: referenceOf(row),
    minor: row.currency ? 0 : parseMoney(row.amount, currency).minor * (row.direction === 'IN' ? 1 : -1),
    partyIds: row.isFee ? [] : withoutBook(findParties(row.text)),
  }));
  const lines = entries.map((item) => {
    const { id: itemId, day, moved, status, kind, reference, reason } = item;
    const isHere = account in moved;
    return {
      itemId,
      day,
      minor: moved[account] ?? Object.values(moved)[0]!,
      reference: models.name(reference ?? reason) ?? '',
      partyIds: withoutBook([item.partyId]),
      isExact: !isHere,
      isCounted: isHere && status === 'POSTED' && item.datedAt < datedUntil,
      isFromList: kind !== 'TRANSFER' && toEntry(item, models).isFromList,
      isOpening: isHere && kind === 'OPENING' && item.amount.minor > 0,
    };
  });
  const balances = await models.accounts.balances({ ...where, datedUntil });
  const bookBalance = balances.find((one) => one.account === account)?.balance.minor ?? 0;
  const isComparable = payments.length > 0 && !payments.some((row) => row.currency);
  const balance = isComparable && (args.closingBalance ?? stated?.amount);
  const listBalance = balance ? parseAmount(balance, list, 'closingBalance').minor : undefined;
  const difference = listBalance === undefined ? undefined : listBalance - bookBalance;
  const compared = compare(rows, lines, period, difference);
  return {
    list,
    payments,
    rows,
    lines,
    entries,
    known,
    items,
    period,
    isComparable,
    listBalance,
    bookBalance,
    difference,
    ...compared,
  };
}
