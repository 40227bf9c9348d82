// Excuses a booking that was missed or released late.
import { accept, described } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { withEnterprise } from '../../../../framework/lookups';
import { reasonSchema } from '../../../../framework/schemas';
import type { SharedAssetEvent } from '../../events';
import { feeWaivedEvents } from '../../rules/excuses';
import { refusal } from '../../refusals';
import { decidesForOthers, onBooking } from '../../rules/asset';
import { bookingIdFields } from '../../events/schemas';
import { assetCommand } from '../asset-command';
import { billEvents } from '../../rules/billing';
import { listOfficers, needsSecondPerson } from '../../../../authority';
import { everMandated } from '../../../../party-states/enterprise/state';

/**
 * The booking must be a no-show, a late release, or a time that was billed as booked without a recorded hand-over. The
 * first two have `blamedBy` set. A booking can be excused only once.
 */
const isToBeExcused = onBooking(({ blamedBy, excused, usage }) => {
  const wasBilledAsBooked = usage?.isAsBooked && usage.returnedAt;
  if (!blamedBy && !wasBilledAsBooked) return refusal('NOTHING_TO_EXCUSE');
  return excused ? refusal('ALREADY_EXCUSED') : undefined;
});

/**
 * Excuses a booking and refunds its fee or charge. The booking still counts towards the quota, since its time was
 * reserved.
 */
export const ExcuseBooking = needsSecondPerson(
  assetCommand({
    type: 'ExcuseBooking',
    description:
      'A custodian or coordinator who does not act for the enterprise excuses its no-show, its late release, or an unused time that was billed as booked. This has no effect on its reliability, and the fee or charge is returned. It takes two people if an officer acts for the enterprise.',
    fields: {
      ...bookingIdFields,
      reason: described(reasonSchema, 'Why it was not the enterprise’s fault, such as illness or a flood.'),
    },
    lookups: withEnterprise,
    rules: [...decidesForOthers, isToBeExcused],
    allowedWhenClosed: true,
    decide: ({ data, now }, asset) => {
      const booking = getOrThrow(asset.bookings, data.bookingId);
      const refundEvents = booking.bill
        ? billEvents(asset, { ...booking, excused: true }, now)
        : feeWaivedEvents(asset, booking, 'EXCUSED');
      return accept<SharedAssetEvent>({ type: 'BookingExcused', data }, ...refundEvents);
    },
  }),
  // A second person is needed if any officer acts, or ever acted, for the enterprise.
  (_asset, { now }, known) => listOfficers(known, now).some((officer) => everMandated(known.enterprise.state, officer)),
);
