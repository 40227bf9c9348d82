import type { VisibleScope } from '@jointly/audit';
import { associationBook } from '@jointly/domain';
import { earliest, latest, type Instant } from '@jointly/kernel';
import { forbidden, notFound } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';
import type { BookPeriod } from './book.args';

const onlyBookkeepers = 'Only people who keep the books can see this.';

/** The viewer with the rights that they have in this book; without one, in the association's own. */
const atBook = (viewer: Viewer, book?: string | null): Promise<Viewer> => viewer.withRightsIn(book ?? associationBook);

export const keepsBook = async (viewer: Viewer, book?: string | null): Promise<boolean> =>
  (await atBook(viewer, book)).seesMembers;

/** @throws Fault FORBIDDEN */
export async function requireBookkeeper(viewer: Viewer, book?: string | null): Promise<void> {
  if (!(await keepsBook(viewer, book))) throw forbidden(onlyBookkeepers);
}

const seesAccount = async (viewer: Viewer, partyId: string, book?: string | null): Promise<boolean> =>
  (await atBook(viewer, book)).sees(partyId);

/** A book or, with `partyId`, one account in it. */
type Asked = BookPeriod & { readonly partyId?: string | null };

/** The accounting dates that the viewer may read: all, or those of their audit permit. Undefined for none. */
export async function findPeriod(viewer: Viewer, { book, partyId }: Asked): Promise<VisibleScope | undefined> {
  if (await (partyId ? seesAccount(viewer, partyId, book) : keepsBook(viewer, book))) return {};
  return (await viewer.within(book ?? associationBook)).isAuditing ? viewer.permit!.scope : undefined;
}

/**
 * The arguments, with their times moved into the period that the viewer may read. So an auditor of one year gets its
 * entries, and the balances at any moment from its start to its end. @throws Fault FORBIDDEN, NOT_FOUND
 */
export async function withinPermit<Args extends Asked>(viewer: Viewer, args: Args, message = onlyBookkeepers) {
  const period = await findPeriod(viewer, args);
  if (!period) throw args.partyId ? notFound('account') : forbidden(message);
  const { start, end } = period;
  const notBefore = (at?: Instant | null) => at && latest(at, start ?? at);
  const inside = (at?: Instant | null) => notBefore(at && earliest(at, end ?? at)) ?? null;
  const periodStartsAt = inside(args.periodStartsAt ?? start);
  const periodEndsAt = inside(args.periodEndsAt ?? end);
  return { ...args, periodStartsAt, periodEndsAt, ...(args.asOf && { asOf: notBefore(args.asOf)! }) };
}
