// A campaign's contributions, grants and costs count on its last day, and are advances until then. Members who are
// billed 900 in December for January's fair owe that from December, but it is January's income.
//
// Bills keep their dates. To "hold" an amount, a transfer on the bill's day moves it to the account `action`, which is
// in the balance sheet. The campaign's end "releases" it by moving it back. Campaigns that were opened with Jointly
// 0.7 or earlier hold nothing.
//
// `postTransfer` credits `against` and debits `to`. So holding the 900 posts −900, which lowers the income, and
// releasing them posts 900.
import { pick } from 'es-toolkit';
import { money, negateMoney, type Instant, type Money, type RecordedEvent } from '@jointly/kernel';
import type { Reaction } from '../../framework/process-manager';
import { optionalFlag } from '../../framework/schemas';
import { bookOf } from '../../framework/streams';
import type { Action, RecordedAccountEvent } from '../events';
import { getAccountingDate } from '../state/dates';
import type { DayChange, PossibleMove } from './moved-days';
import { ownAccount, postTransfer } from './postings';

export const heldField = {
  isHeld: optionalFlag('The amount is an advance in the books until the campaign’s last day.'),
};

export interface HeldAmount {
  /** What the transfer's id is made from, such as the id of the bill. */
  readonly id: string;
  readonly action: Action;
  /** Where the amount counts once it is released. Contributions of members are `capital`. */
  readonly against: 'capital' | 'grant' | 'cost';
  /** Above zero for income, and below zero for a cost. */
  readonly amount: Money;
}

const releaseId = (id: string): string => `released_${id}`;

/** Takes an amount out of the income or the costs. Without a day, that of the causing event counts. */
export const postHold = ({ id, amount, ...accounts }: HeldAmount, datedAt?: Instant): Reaction[] =>
  postTransfer({ ...accounts, itemId: `ahead_${id}`, to: 'action', amount: negateMoney(amount), datedAt });

/** Lets a held amount count on this day. */
export const postRelease = ({ id, ...held }: HeldAmount, datedAt: Instant): Reaction[] =>
  postTransfer({ ...held, itemId: releaseId(id), to: 'action', datedAt });

/**
 * An account never dates a refund before its bill or a write-off, so the refund may be posted after the campaign's last
 * day (`earnedAt`). Its change of income must still count on that last day. So it is held on the day of the posting,
 * and released on the last day.
 */
export function moveIncomeToItsDay(event: RecordedEvent): Reaction[] {
  if (event.type !== 'ItemPosted' && event.type !== 'ItemRedated') return [];
  const posting = event as RecordedAccountEvent<'ItemPosted' | 'ItemRedated'>;
  const { data } = posting;
  const { earnedAt, action, lines } = data;
  const { currency } = 'amount' in data ? data.amount : data;
  const datedAt = getAccountingDate(posting);
  // What a dispute changes counts on its own day.
  if (!earnedAt || !action || !currency || earnedAt === datedAt || 'byDispute' in data) return [];
  return lines.flatMap(({ account, minor }) => {
    const against = (['capital', 'grant'] as const).find((name) => account.startsWith(`${name}:`));
    if (!against) return [];
    const held = { id: event.eventId, action: pick(action, ['kind', 'id']), against, amount: money(-minor, currency) };
    return [...postHold(held, datedAt), ...postRelease(held, earnedAt)];
  });
}

/** Moves the releases of all amounts whose `id` has this beginning to a corrected day. */
export const moveReleases = (action: Action, idPrefix: string, change: DayChange): PossibleMove => ({
  parties: [ownAccount(bookOf(action.id))],
  sourceIds: [releaseId(idPrefix)],
  ...change,
});
