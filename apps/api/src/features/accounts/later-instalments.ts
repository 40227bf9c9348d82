// A member pays a consortium's loan or capital in instalments. Each is an open bill long before it is due.
import { daysAfter, type Instant } from '@jointly/kernel';
import type { ItemDocument } from '@jointly/read-models';

/** Less than the shortest month, so that monthly instalments are asked for one by one. */
const daysAhead = 27;

/**
 * Whether the bill is an instalment that is not due soon. An instalment's book and joint action are both the
 * consortium.
 */
export const isLaterInstalment = (
  { bookId, actionId, dueAt }: Pick<ItemDocument, 'bookId' | 'actionId' | 'dueAt'>,
  now: Instant,
): boolean => bookId !== null && actionId === bookId && dueAt !== null && dueAt > daysAfter(now, daysAhead);
