// Collects what the cash book has for the days of a bank statement.
import { Temporal } from 'temporal-polyfill';
import { instant } from '@jointly/kernel';
import type { ItemDocument, MoneyAccount } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { dayAfter, daysApart } from '@jointly/bank-statements';
import { badInput } from '../../core/http/fault';

interface Asked {
  readonly book?: string;
  readonly account: MoneyAccount;
  readonly firstDay: string;
  readonly lastDay: string;
}

const mostLines = 20_000;

/**
 * The balance at the end of the last day, the lines from a week before the first day, and the payments that wait for a
 * second person. @throws Fault BAD_USER_INPUT if these days have too many lines
 */
export async function readBookedMovements(models: ReadModels, asked: Asked) {
  const { accounts, directory } = models;
  const { firstDay, lastDay, ...where } = asked;
  const { timeZone } = (await directory.association())!;
  const startOfDay = (day: string) => instant(Temporal.PlainDate.from(day).toZonedDateTime(timeZone).epochMilliseconds);
  const datedFrom = startOfDay(dayAfter(firstDay, -daysApart));
  const datedUntil = startOfDay(dayAfter(lastDay, 1));
  const page = await accounts.cashBook({ first: mostLines }, { ...where, datedFrom, datedUntil });
  if (page.hasNextPage)
    throw badInput(`The cash book has more than ${mostLines} lines for these days. Use a shorter statement.`);
  const lastLine = await accounts.cashBook({ first: 1, backward: true }, { ...where, datedUntil });
  const items = await accounts.itemsById(page.entries.map(({ itemId }) => itemId));
  const references = new Map(items.map(({ id, reference }) => [id, models.name(reference) ?? '']));
  const lines = page.entries.map(({ day, itemId, movements }) => {
    return { day, itemId, minor: movements[0]!.amount.minor, reference: references.get(itemId) ?? '' };
  });
  const reversedIds = reversedAtOnce(items);
  const entered = (await accounts.payments(datedFrom, where.book)).filter(({ status }) => status === 'ENTERED');
  return {
    balance: lastLine.entries[0]?.movements[0]!.balance.minor ?? 0,
    lines: lines.filter(({ itemId }) => !reversedIds.has(itemId)),
    waiting: entered.map((item) => ({
      day: Temporal.Instant.from(item.paidAt!).toZonedDateTimeISO(timeZone).toPlainDate().toString(),
      minor: (cameIn(item) ? 1 : -1) * item.amount.minor,
      reference: models.name(item.reference) ?? '',
    })),
  };
}

const cameIn = ({ kind }: ItemDocument): boolean => ['PAYMENT_IN', 'DEPOSIT', 'INCOME'].includes(kind);

/** The ids of entries that were reversed with their own date, and of those reversals. No bank ever saw them. */
function reversedAtOnce(items: readonly ItemDocument[]): Set<string> {
  const dates = new Map(items.filter(({ undoesId }) => !undoesId).map(({ id, datedAt }) => [id, datedAt]));
  const reversals = items.filter(
    ({ undoesId, datedAt, amount }) => undoesId && amount.minor > 0 && dates.get(undoesId) === datedAt,
  );
  return new Set(reversals.flatMap(({ id, undoesId }) => [id, undoesId!]));
}
