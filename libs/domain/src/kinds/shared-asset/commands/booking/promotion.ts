// A promotion offers a time that became free to an enterprise on the waiting list. The decision that frees the time
// does not look that enterprise up, so the system reviews each promotion afterwards.
import { accept, isAllowed, type Cause } from '@jointly/kernel';
import type { MemberLookups } from '../../../../authority';
import { withEnterprise } from '../../../../framework/lookups';
import { enterpriseIdSchema } from '../../../../framework/schemas';
import { systemOnly } from '../../../../framework/system-only';
import { bookingIdField } from '../../events/schemas';
import { mayBook } from '../../rules/booking-terms';
import { withPromotions } from '../../rules/freeing';
import type { Asset } from '../../state/asset';
import { assetCommand } from '../asset-command';

/** Whether the access rules were changed, or the enterprise left, after the promotion. */
const isChangedSince = (promotion: Cause, { rulesRevision = 0 }: Asset, { enterprise }: MemberLookups): boolean => {
  const leftAt = enterprise.state.status === 'ABSENT' ? undefined : enterprise.state.leftAt;
  return rulesRevision > promotion.revision || (leftAt !== undefined && leftAt > promotion.recordedAt);
};

/**
 * Checks whether the promoted enterprise may still book. If not, its booking lapses and the time is offered to the next
 * enterprise. Changes after the promotion do not count, so the command decides the same if it is sent again.
 */
export const ReviewPromotion = assetCommand({
  type: 'ReviewPromotion',
  description:
    'The system offers a free time to the next enterprise on the waitlist if the first may not book any more.',
  fields: { ...bookingIdField, enterpriseId: enterpriseIdSchema },
  lookups: withEnterprise,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: (command, asset, known: MemberLookups) => {
    const { data, now, cause } = command;
    const isHeld = asset.bookings.get(data.bookingId)?.status === 'HELD';
    const mayStillBook = isAllowed(mayBook(asset, command, known));
    if (!isHeld || mayStillBook) return accept();
    // The cause of this command is the promotion: the event that offered the time to the enterprise.
    if (cause && isChangedSince(cause, asset, known)) return accept();
    return accept(...withPromotions(asset, [{ type: 'BookingLapsed', data: { ...data, cause: 'MAY_NOT_BOOK' } }], now));
  },
});
