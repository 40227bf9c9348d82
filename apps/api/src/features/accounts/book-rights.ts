// Decides who may read a book or one account in it, and for which period. A "book" is all accounts of the association
// or of one consortium. An auditor's permit can be limited to a period.
import type { VisibleScope } from '@jointly/audit';
import { associationBook } from '@jointly/domain';
import { earliest, latest, orThrow, type Instant } from '@jointly/kernel';
import { forbidden, notFound } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import type { BookPeriod } from './book.args';

const onlyBookkeepers = 'Only people who keep the books can see this.';

/** The viewer with the rights that they have in this book; without one, in the association's own. */
const withRightsInBook = (viewer: Viewer, book?: string | null): Promise<Viewer> =>
  viewer.withRightsIn(book ?? associationBook);

/** Whether the viewer may read the whole book: as its coordinator or treasurer, or with a permit for all times. */
export const keepsBook = async (viewer: Viewer, book?: string | null): Promise<boolean> =>
  (await withRightsInBook(viewer, book)).seesMembers;

/** @throws Fault FORBIDDEN */
export async function requireBookkeeper(viewer: Viewer, book?: string | null): Promise<void> {
  if (!(await keepsBook(viewer, book))) throw forbidden(onlyBookkeepers);
}

const seesAccount = async (viewer: Viewer, partyId: string, book?: string | null): Promise<boolean> =>
  (await withRightsInBook(viewer, book)).sees(partyId);

/** A book or, with `partyId`, one account in it. */
type BookRequest = BookPeriod & { readonly partyId?: string | null };

/** Finds the accounting dates that the viewer may read: `{}` for all, their audit permit's, or undefined for none. */
export async function findPeriod(viewer: Viewer, { book, partyId }: BookRequest): Promise<VisibleScope | undefined> {
  const seesAllDates = await (partyId ? seesAccount(viewer, partyId, book) : keepsBook(viewer, book));
  if (seesAllDates) return {};
  const { isAuditing } = await viewer.within(book ?? associationBook);
  return isAuditing ? orThrow(viewer.permit, 'the permit of an auditor').scope : undefined;
}

/**
 * Checks that the viewer may read the book or the account, and returns the arguments with their times moved into the
 * permitted period. An auditor of one year then gets that year's entries, and the balances at any moment of that year.
 * @throws Fault FORBIDDEN, NOT_FOUND
 */
export async function withinPermit<Args extends BookRequest>(viewer: Viewer, args: Args, message = onlyBookkeepers) {
  const period = await findPeriod(viewer, args);
  if (!period) throw args.partyId ? notFound('account') : forbidden(message);
  const { start, end } = period;
  const notBeforeStart = (time: Instant) => (start ? latest(time, start) : time);
  const notAfterEnd = (time: Instant) => (end ? earliest(time, end) : time);
  const moveIntoPeriod = (time: Instant | undefined) => (time ? notBeforeStart(notAfterEnd(time)) : null);
  return {
    ...args,
    periodStartsAt: moveIntoPeriod(args.periodStartsAt ?? start),
    periodEndsAt: moveIntoPeriod(args.periodEndsAt ?? end),
    ...(args.asOf && { asOf: notBeforeStart(args.asOf) }),
  };
}
