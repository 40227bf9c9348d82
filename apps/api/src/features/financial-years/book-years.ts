// Loads a book with its financial years. A book is the accounts of the association or of a consortium. A year that has
// ended can be closed and reopened. A closing is in force until its year is reopened.
import {
  classInStatement,
  associationBook,
  coversYear,
  defaultAccountNumbers,
  findFinancialYear,
  groupOfAccount,
  momentBefore,
  type AccountGroup,
  type FinancialYear,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysBefore, earliest, orThrow, type Instant, type Money } from '@jointly/kernel';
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

/**
 * Reads the book for a bookkeeper or an auditor. `permitted` is a copy of the arguments, with their times limited to
 * the period that the viewer may read.
 * @throws Fault FORBIDDEN
 */
export async function openBook<Args extends BookPeriod>(viewer: Viewer, args: Args, models: ReadModels) {
  const permitted = await withinPermit(viewer, args);
  return { permitted, book: await readBook(args.book ?? associationBook, models) };
}

/** Whether the part of a year that has passed is within a period. */
export function isYearWithin(period: BookPeriod, { now }: Book, year: FinancialYear): boolean {
  const { periodStartsAt: start, periodEndsAt: end } = period;
  return coversYear({ start, end }, { ...year, endsAt: earliest(year.endsAt, now) });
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
  const closingsInForce = standingClosings(years);
  const yearAt = (at: Instant): FinancialYear => findFinancialYear(at, rule, closingsInForce);
  return { id, queries, years, firstDate, closed: closingsInForce, rule, currency, now: models.clock.now(), yearAt };
}

/** Returns the financial year that ends at `endsAt`, or the present year without it. @throws Fault BAD_USER_INPUT */
export function yearEndingAt({ yearAt, now, years }: Book, endsAt?: Instant | null): FinancialYear {
  if (!endsAt) return yearAt(now);
  const year = yearAt(momentBefore(endsAt));
  if (year.endsAt === endsAt) return year;
  // The end of the financial year may have been changed since a year was reopened. Its old closing still has its dates.
  const formerClosing = years.closings.findLast((closing) => closing.endsAt === endsAt);
  if (formerClosing) return { startsAt: formerClosing.startsAt, endsAt };
  const message = `No financial year ends then. The next one ends at ${year.endsAt}.`;
  throw badInput(message, { field: 'yearEndsAt' });
}

function determineStatus(endsAt: Instant, closedUntil: Instant | undefined, now: Instant) {
  if (closedUntil && endsAt <= closedUntil) return 'CLOSED';
  return endsAt <= now ? 'OPEN' : 'RUNNING';
}

export function describeYear(
  { years, firstDate, closed: closingsInForce, now }: Book,
  { startsAt, endsAt }: FinancialYear,
): FinancialYearDocument {
  const closedUntil = closingsInForce.at(-1)?.endsAt;
  const status = determineStatus(endsAt, closedUntil, now);
  const followsLastClosing = closedUntil === undefined || closedUntil === startsAt;
  return {
    startsAt,
    endsAt,
    status,
    isNextToClose: status === 'OPEN' && followsLastClosing,
    // The book was kept in a year if its first entry is dated before that year's last day.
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
  const isOfMemberOrSupplier = name === 'party' && group !== 'OTHER_PARTIES';
  const partyId = isOfMemberOrSupplier ? id : null;
  return { account, group, number: accountNumber(book, group), class: accountClass, partyId, actionId, amount };
}
