import { Input, MenuForm } from '../../components';
import { shift } from '../../texts/moments';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { listCalendarDays, listOpenEndSlots } from './calendar';
import { clipSlots, listHours, type Slot } from './hours';
import { hasPieces } from './pieces';

/**
 * Lists the ends to which a booking can be extended. They follow from the opening hours and the calendar's entries. The
 * API's free times can't be used, since they leave out the rest of the day once a return is late.
 */
function listLaterEnds(asset: Asset, booking: Slot, now: string): string[] {
  const { rules, downtime, maintenancePlan, timeZone } = asset;
  const isDowntimeOverdue = downtime !== null && downtime.expectedEndAt <= now;
  if (maintenancePlan?.due || isDowntimeOverdue) return [];
  const pause = (rules.pauseMinutes ?? 0) * 60_000;
  const nextStarts = listCalendarDays(asset)
    .flatMap(({ entries }) => entries)
    // Other bookings may leave enough pieces. Saving the form checks that.
    .filter(({ end, of }) => end > booking.end && !(of === 'BOOKING' && hasPieces(asset)))
    .map((entry) => shift(entry.start, entry.of === 'BOOKING' || entry.of === 'RUN' ? -pause : 0));
  const [end = now] = [shift(booking.start, rules.maximumMinutes * 60_000), ...nextStarts].sort();
  const start = booking.end > now ? booking.end : now;
  const slots = clipSlots(listOpenEndSlots(asset, booking.end), { start, end });
  return slots.flatMap((slot) => listHours(slot, timeZone)).filter((time) => time > start);
}

/** The form that extends a booking. Where bookings need approval, it requests the adjoining time as a new booking. */
export function Extend({ asset, booking }: AssetProps & { readonly booking: Booking }) {
  const { t, format } = useAssetVisit();
  const needsApproval = asset.rules.approval === 'REQUIRED';
  // The adjoining booking would begin at this booking's end, which must not lie in the past or in a pause.
  const canAdjoin = booking.end >= format.now && !asset.rules.pauseMinutes;
  if (booking.overdueAt || (needsApproval && !canAdjoin)) return null;
  const earliestEnd = shift(booking.end, needsApproval ? asset.rules.minimumMinutes * 60_000 : 0);
  const ends = listLaterEnds(asset, booking, format.now).filter((end) => end >= earliestEnd);
  if (ends.length === 0) return null;
  const newBookingValues = {
    assetId: asset.id,
    enterpriseId: booking.enterprise?.id,
    start: booking.end,
    pieces: booking.pieces?.toString(),
  };
  return (
    <MenuForm
      title={t('equipment.booking.extend')}
      mutation={needsApproval ? 'requestBooking' : 'extendBooking'}
      values={needsApproval ? newBookingValues : { bookingId: booking.id }}
      submit={t('equipment.booking.submitLonger')}
      done={t(needsApproval ? 'equipment.booking.requested' : 'done.extendBooking')}
    >
      <Input
        name="end"
        label={t('equipment.booking.newEnd')}
        options={Object.fromEntries(ends.map((end) => [end, format.endWithWeekday(end, booking.start)]))}
        value={ends[0]}
      />
    </MenuForm>
  );
}
