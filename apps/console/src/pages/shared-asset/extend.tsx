import { FoldedForm, Input } from '../../components';
import { shift } from '../../texts/moments';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { joined, listHours, type Slot } from './hours';

const quarterHour = 900_000;

/** The free time after a booking. Free times begin at the next quarter of an hour, so a short delay leaves a gap. */
function findTimeAfter({ week, weekAfter, rules }: Asset, booking: Slot, now: string): Slot | undefined {
  const from = booking.end > now ? booking.end : now;
  const gap = booking.end > shift(now, quarterHour) ? 0 : quarterHour;
  const free = joined([...week.days, ...weekAfter.days].flatMap((day) => day.free));
  const next = free.find(({ start, end }) => start <= shift(from, gap) && end > from);
  const longest = shift(booking.start, rules.maximumMinutes * 60_000);
  return next && from < longest ? { start: from, end: next.end < longest ? next.end : longest } : undefined;
}

/** Keeps the asset for longer, while it is free. Where bookings need approval, the adjoining time is requested. */
export function Extend({ asset, booking }: AssetProps & { readonly booking: Booking }) {
  const { t, format } = useAssetVisit();
  const free = findTimeAfter(asset, booking, format.now);
  const needsApproval = asset.rules.approval === 'REQUIRED';
  if (!free || booking.overdueAt || (needsApproval && booking.end < format.now)) return null;
  const shortest = shift(booking.end, needsApproval ? asset.rules.minimumMinutes * 60_000 : 0);
  const ends = listHours(free, asset.timeZone).filter((end) => end > free.start && end >= shortest);
  if (ends.length === 0) return null;
  const request = { assetId: asset.id, enterpriseId: booking.enterprise?.id, start: booking.end };
  return (
    <FoldedForm
      title={t('equipment.booking.extend')}
      mutation={needsApproval ? 'requestBooking' : 'extendBooking'}
      values={needsApproval ? request : { bookingId: booking.id }}
      submit={t('equipment.booking.submitLonger')}
      done={t(needsApproval ? 'equipment.booking.requested' : 'done.extendBooking')}
      look="plain"
    >
      <Input
        name="end"
        label={t('equipment.booking.newEnd')}
        options={Object.fromEntries(ends.map((end) => [end, format.end(end, booking.start)]))}
        value={ends[0]}
      />
    </FoldedForm>
  );
}
