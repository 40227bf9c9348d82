// When a bill is due, and when it was really settled. Laws 11 and 16 both ask that.
import { localTime, paymentOfDifference } from '@jointly/domain';
import type { PlainAccount } from '@jointly/domain/testing';
import { earliest, getOrAdd, instant, later, type Instant } from '@jointly/kernel';
import type { AccountItem } from '../books';

type Item = Omit<AccountItem, 'whose'>;

/** Calendar arithmetic is slow. */
const lastMoments = new Map<string, Instant>();

/** The last moment of a due day. A due date at midnight ends the day before. */
export const findLastMoment = (dueAt: Instant, timeZone: string): Instant =>
  getOrAdd(lastMoments, `${dueAt} ${timeZone}`, () => {
    const dueDay = localTime(later(dueAt, -1), timeZone);
    return instant(dueDay.startOfDay().add({ days: 1 }).startOfDay().epochMilliseconds - 1);
  });

/** The local midnight that ends a due day. */
export const findMidnight = (dueAt: Instant, timeZone: string): Instant => later(findLastMoment(dueAt, timeZone), 1);

/** A due date holds while the posting that set it stands. */
export const findDueDate = ({ items }: PlainAccount, { itemId, dues }: Item): Instant | undefined =>
  dues.findLast(({ by }) => by === itemId || items.get(by)!.left > 0)?.dueAt;

/** Lists what settles a bill, and from when that counts. A small difference belongs to its payment. */
export const listCredits = ({ items, matches }: PlainAccount, bill: Item) =>
  bill.matchedBy
    .map((key) => matches.get(key)!)
    .filter(({ minor }) => minor > 0)
    .map(({ credit: id, minor }) => {
      const credit = items.get(paymentOfDifference(id) ?? id)!;
      return { credit, minor, at: findTrueDate(credit, bill) };
    });

/** What a round refunds on its own bill was never owed. On another bill, it counts from its entry at the latest. */
export function findTrueDate({ kind, action, countsFrom, paidAt, datedAt }: Item, bill: Item): Instant {
  if (kind !== 'OBLIGATION' || action?.kind !== 'orderRound') return countsFrom ?? paidAt ?? datedAt!;
  return action.id === bill.action?.id ? instant(0) : earliest(datedAt!, countsFrom ?? datedAt!);
}
