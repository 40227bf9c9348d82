import { Input, MenuForm } from '../../components';
import { shift } from '../../texts/moments';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { joinAdjacentSlots, listHours, type Slot } from './hours';

/**
 * Finds the period into which a booking can be extended. Returns undefined if there is none. The period is computed
 * from the opening hours and the calendar's entries. The API's free times can't be used, since they leave out the rest
 * of the day once a return is late.
 */
function findTimeAfter(asset: Asset, booking: Slot, now: string): Slot | undefined {
  const { week, weekAfter, rules, downtime, maintenancePlan } = asset;
  const isDowntimeOverdue = downtime !== null && downtime.expectedEndAt <= now;
  if (maintenancePlan?.due || isDowntimeOverdue) return undefined;
  const days = [...week.days, ...weekAfter.days];
  const openTimes = joinAdjacentSlots(days.flatMap((day) => day.open));
  const openTime = openTimes.find(({ start, end }) => start <= booking.end && booking.end < end);
  if (!openTime) return undefined;
  const laterEntries = days.flatMap(({ entries }) => entries).filter(({ end }) => end > booking.end);
  const latestAllowedEnd = shift(booking.start, rules.maximumMinutes * 60_000);
  // The time ends at the earliest of the closing time, the longest booking, and the next entry in the calendar.
  let end = openTime.end;
  for (const limit of [latestAllowedEnd, ...laterEntries.map(({ start }) => start)]) {
    if (limit < end) end = limit;
  }
  const start = booking.end > now ? booking.end : now;
  return start < end ? { start, end } : undefined;
}

/** The form that extends a booking. Where bookings need approval, it requests the adjoining time as a new booking. */
export function Extend({ asset, booking }: AssetProps & { readonly booking: Booking }) {
  const { t, format } = useAssetVisit();
  const availablePeriod = findTimeAfter(asset, booking, format.now);
  const needsApproval = asset.rules.approval === 'REQUIRED';
  // The adjoining booking would begin at this booking's end, which must not lie in the past.
  const isTooLateToRequest = needsApproval && booking.end < format.now;
  if (!availablePeriod || booking.overdueAt || isTooLateToRequest) return null;
  const earliestEnd = shift(booking.end, needsApproval ? asset.rules.minimumMinutes * 60_000 : 0);
  const ends = listHours(availablePeriod, asset.timeZone).filter(
    (end) => end > availablePeriod.start && end >= earliestEnd,
  );
  if (ends.length === 0) return null;
  const newBookingValues = { assetId: asset.id, enterpriseId: booking.enterprise?.id, start: booking.end };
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
        options={Object.fromEntries(ends.map((end) => [end, format.end(end, booking.start)]))}
        value={ends[0]}
      />
    </MenuForm>
  );
}
