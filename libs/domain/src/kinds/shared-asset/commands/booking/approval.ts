// Custodians approve or decline bookings, if the access rules require it.
import { accept, described } from '@jointly/kernel';
import { withEnterprise } from '../../../../framework/lookups';
import { reasonSchema } from '../../../../framework/schemas';
import { mayBook } from '../../rules/booking-terms';
import { withPromotions } from '../../rules/freeing';
import { refusal } from '../../refusals';
import { decidesForOthers, onBooking } from '../../rules/asset';
import { bookingIdFields } from '../../events/schemas';
import { assetCommand } from '../asset-command';

/**
 * The booking must wait for an approval. A requested booking always does. If the rules require approvals, so does a
 * held booking, which was promoted from the waiting list.
 */
const waitsForApproval = onBooking(({ status }, { rules }) => {
  const isPromotedAndUnapproved = status === 'HELD' && rules.approval === 'REQUIRED';
  return status === 'REQUESTED' || isPromotedAndUnapproved ? undefined : refusal('NOT_AWAITING_APPROVAL');
});

/**
 * Confirms a booking that waits for approval. The enterprise must still be allowed to book, so a request is not
 * approved after the membership that it needs has ended.
 */
export const ApproveBooking = assetCommand({
  type: 'ApproveBooking',
  description:
    'A custodian or coordinator who does not act for the enterprise approves its booking. One person is enough: the enterprise asked, and this person has no interest in it.',
  isStep: true,
  fields: bookingIdFields,
  lookups: withEnterprise,
  rules: [...decidesForOthers, waitsForApproval, mayBook],
  decide: ({ data }) => accept({ type: 'BookingConfirmed', data: { ...data, by: 'APPROVAL' } }),
});

export const DeclineBooking = assetCommand({
  type: 'DeclineBooking',
  description:
    'A custodian or coordinator who does not act for the enterprise declines its booking. The slot is free again. One person is enough: the enterprise asked, and this person has no interest in it.',
  isStep: true,
  fields: { ...bookingIdFields, reason: described(reasonSchema, 'Why it is declined.') },
  lookups: withEnterprise,
  rules: [...decidesForOthers, waitsForApproval],
  decide: ({ data, now }, asset) => accept(...withPromotions(asset, [{ type: 'BookingDeclined', data }], now)),
});
