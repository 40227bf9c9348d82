import { daysAfter, type Instant } from '@jointly/kernel';
import type { ItemDocument } from '@jointly/read-models';

/** Less than the shortest month, so that monthly instalments are asked for one by one. */
const daysAhead = 27;

/** Whether it is too early to ask for this part of a consortium's loan or capital. */
export const isLaterInstalment = ({ bookId, actionId, dueAt }: ItemDocument, now: Instant): boolean =>
  bookId !== null && actionId === bookId && dueAt !== null && dueAt > daysAfter(now, daysAhead);
