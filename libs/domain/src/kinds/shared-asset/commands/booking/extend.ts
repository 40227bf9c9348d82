// An enterprise keeps the asset for longer.
import { accept, described } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { instantSchema } from '../../../../framework/schemas';
import { bookingIdField } from '../../events/schemas';
import { refusal } from '../../refusals';
import { isOwnBooking, onBooking } from '../../rules/asset';
import { mayBook } from '../../rules/booking-terms';
import { extendedEvent, extensionRefusal } from '../../rules/extension';
import { memberAssetCommand } from '../asset-command';
import { needsNoApproval } from './booking';

const isConfirmedOrRunning = onBooking(({ status }) =>
  status === 'CONFIRMED' || status === 'IN_USE' ? undefined : refusal('NOT_EXTENDABLE'),
);

export const ExtendBooking = memberAssetCommand({
  type: 'ExtendBooking',
  description:
    'An enterprise extends a confirmed or running booking into free time. Where bookings need approval, it requests the adjoining time instead. It takes two people unless the member’s own delegate does it.',
  fields: { ...bookingIdField, end: described(instantSchema, 'Until when the enterprise keeps the asset.') },
  mandate: 'BOOK',
  // If the command is recorded from a signed paper, another person has to confirm it.
  binds: true,
  rules: [
    isOwnBooking,
    isConfirmedOrRunning,
    mayBook,
    needsNoApproval,
    (asset, { data, now }) => extensionRefusal(asset, getOrThrow(asset.bookings, data.bookingId), data.end, now),
  ],
  decide: ({ data: { bookingId, end, consent } }, asset) =>
    accept(extendedEvent(asset, getOrThrow(asset.bookings, bookingId), { end, consent })),
});
