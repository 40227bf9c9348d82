// A book with its financial years, for people who keep it.
import {
  classInStatement,
  associationBook,
  defaultAccountNumbers,
  findFinancialYear,
  groupOfAccount,
  momentBefore,
  type AccountGroup,
  type FinancialYear,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, daysBefore, earliest, orThrow, type Instant, type Money } from '@jointly/kernel';
import {
  accounts,
  directory,
  proposalOn,
  proposals,
  standingClosings,
  type AccountAmount,
  type FinancialYearDocument,
} from '@jointly/read-models';
import { badInput } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import { type BookArgs, type BookPeriod, toStoredBook } from '../accounts/book.args';
import { requireBookkeeper, withinPermit } from '../accounts/book-rights';

export const waitsFor = [accounts, directory, proposals];

export type Book = Awaited<ReturnType<typeof readBook>>;

/** @throws Fault FORBIDDEN */
export async function requireBook(viewer: Viewer, { book }: BookArgs, models: ReadModels): Promise<Book> {
  await requireBookkeeper(viewer, book);
  return readBook(book ?? associationBook, models);
}

/** Reads the book, and moves the times in the arguments into the viewer's permit. @throws Fault FORBIDDEN */
export async function openBook<Args extends BookPeriod>(viewer: Viewer, args: Args, models: ReadModels) {
  const permitted = await withinPermit(viewer, args);
  return { permitted, book: await readBook(args.book ?? associationBook, models) };
}

/**
 * Whether the part of a year that has passed is within a period. A day more or less does not matter, because a permit
 * may have the days of another time zone.
 */
export function isYearWithin(period: BookPeriod, { now }: Book, year: FinancialYear): boolean {
  const { periodStartsAt, periodEndsAt } = period;
  const coversStart = !periodStartsAt || periodStartsAt < daysAfter(year.startsAt, 1);
  const coversEnd = !periodEndsAt || earliest(year.endsAt, now) < daysAfter(periodEndsAt, 1);
  return coversStart && coversEnd;
}

/** Reads a book for the server's own use, without a check of rights. */
export async function readBook(id: string, models: ReadModels) {
  const queries = models.accounts.yearsOfBook(toStoredBook(id));
  const [years, firstDate, settings] = await Promise.all([
    queries.years(),
    queries.firstDate(),
    models.directory.association(),
  ]);
  const { timeZone, rules, currency } = orThrow(settings, 'the association');
  const rule = { timeZone, rules };
  const closed = standingClosings(years);
  const yearAt = (at: Instant): FinancialYear => findFinancialYear(at, rule, closed);
  return { id, queries, years, firstDate, closed, rule, currency, now: models.clock.now(), yearAt };
}

/** The year that ends then; without a time, the present one. @throws Fault BAD_USER_INPUT */
export function yearEndingAt({ yearAt, now, years }: Book, endsAt?: Instant | null): FinancialYear {
  const year = yearAt(endsAt ? momentBefore(endsAt) : now);
  if (!endsAt || year.endsAt === endsAt) return year;
  // The rule may have changed since a year was reopened.
  const former = years.closings.findLast((closing) => closing.endsAt === endsAt);
  if (former) return { startsAt: former.startsAt, endsAt };
  const message = `No financial year ends then. The next one ends at ${year.endsAt}.`;
  throw badInput(message, { field: 'yearEndsAt' });
}

function determineStatus(endsAt: Instant, closedUntil: Instant | undefined, now: Instant) {
  if (closedUntil && endsAt <= closedUntil) return 'CLOSED';
  return endsAt <= now ? 'OPEN' : 'RUNNING';
}

export function describeYear(
  { years, firstDate, closed, now }: Book,
  { startsAt, endsAt }: FinancialYear,
): FinancialYearDocument {
  const closedUntil = closed.at(-1)?.endsAt;
  const status = determineStatus(endsAt, closedUntil, now);
  const followsLastClosing = closedUntil === undefined || closedUntil === startsAt;
  return {
    startsAt,
    endsAt,
    status,
    isNextToClose: status === 'OPEN' && followsLastClosing,
    wasKept: (firstDate ?? now) < daysBefore(endsAt, 1),
    isLatestClosed: endsAt === closedUntil,
    proposalId: years.waiting?.endsAt === endsAt ? proposalOn(years.waiting.yearChangeId) : null,
    closings: years.closings.filter((closing) => closing.startsAt === startsAt),
  };
}

export const accountNumber = ({ years }: Book, group: AccountGroup): string =>
  years.numbers[group] ?? defaultAccountNumbers[group];

export function describeAccount(book: Book, account: string, amount: Money): AccountAmount {
  const group = groupOfAccount(account);
  // The name of an account has up to three parts, such as "bank" or "party:enterprise_4f2a".
  const [name, id = null, actionId = null] = account.split(':');
  const accountClass = group === 'SUPPLIERS' ? 'LIABILITY' : classInStatement(account);
  const partyId = name === 'party' && group !== 'OTHER_PARTIES' ? id : null;
  return { account, group, number: accountNumber(book, group), class: accountClass, partyId, actionId, amount };
}
