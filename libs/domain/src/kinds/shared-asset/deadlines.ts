// What happens to an asset at fixed times: requests lapse, returns become overdue, maintenance is due.
import type { Deadline, Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { requireExisting } from '../../framework/existing';
import { feeFor, passReview } from './rules/billing';
import { depreciationEvents, depreciationDue } from './rules/depreciation';
import type { SharedAssetEvent } from './events';
import { bookingDisplacedEvent, withPromotions } from './rules/freeing';
import { allActForEnterprise } from './state/downtimes';
import { isUnderway } from './state/phase';
import { joiningEnded } from './rules/runs';
import { nextFreeSlots } from './rules/slots';
import type { Asset, Booking, SharedAssetState } from './state/asset';
import { maintenanceDueByDateEvents, upkeepDeadlines } from './rules/upkeep';
import { bookingIds, currentUse, firstDay } from './state/bookings';

/** The next deadlines that change a shared asset without a command. */
export const assetDeadlines = (state: SharedAssetState): readonly Deadline[] =>
  state.status === 'ABSENT'
    ? []
    : [...nextOnAgenda(state), ...joiningDeadlines(state), ...upkeepDeadlines(state), ...depreciationDue(state)];

/**
 * The agenda has the bookings with a deadline, by day. This returns the deadlines of its first day only, since a full
 * calendar has thousands of them. The caller asks again after they have passed.
 */
function nextOnAgenda({ agenda, bookings }: Asset): Deadline[] {
  const day = firstDay(agenda);
  const ids = day === undefined ? undefined : agenda.get(day);
  return [...(ids ?? [])].map((id) => deadlineOf(getOrThrow(bookings, id)));
}

const deadlineOf = (booking: Booking): Deadline => ({
  name: `${nextDeadlineKind(booking)}:${booking.bookingId}`,
  due: booking.dueAt!,
});

/**
 * The next deadline of a booking. Until `hold`, the enterprise can confirm a slot that is held for it. Until `cutoff`,
 * it can release its slot without a fee. Until `review`, meter readings can be corrected. Then the use is billed.
 */
type Kind = 'decision' | 'hold' | 'cutoff' | 'noshow' | 'overdue' | 'waitlist' | 'review';

function nextDeadlineKind({ status, cutOffPassed }: Booking): Kind {
  if (status === 'REQUESTED') return 'decision';
  if (status === 'HELD') return 'hold';
  if (status === 'WAITLISTED') return 'waitlist';
  if (status === 'IN_USE') return 'overdue';
  if (status === 'RETURNED') return 'review';
  return cutOffPassed ? 'noshow' : 'cutoff';
}

/** Members can join a run, which is a joint production or test on the asset, until `joiningEndsAt`. */
const joiningDeadlines = ({ runs }: Asset): Deadline[] =>
  runs
    .valueSeq()
    .filter((run) => isUnderway(run) && !run.joiningClosed)
    .map(({ runId, joiningEndsAt }) => ({ name: `joining:${runId}`, due: joiningEndsAt }))
    .toArray();

/**
 * Records a passed deadline. Consequences for past behaviour count from the time when the deadline was due, however
 * late it is recorded. Times that are promised or offered to somebody run from `now`, since nobody could have known
 * earlier.
 */
export function passAssetDeadline(
  state: SharedAssetState,
  deadline: Deadline,
  now: Instant,
): readonly SharedAssetEvent[] {
  const asset = requireExisting(state);
  // Time that becomes free is offered to enterprises on the waitlist.
  return withPromotions(asset, deadlineEvents(asset, deadline, now), now);
}

function deadlineEvents(asset: Asset, { name }: Deadline, now: Instant): SharedAssetEvent[] {
  const [kind, id = ''] = name.split(':');
  switch (kind as Kind | 'joining' | 'maintenance' | 'depreciation') {
    case 'decision':
      return [{ type: 'BookingLapsed', data: { ...idsOf(asset, id), cause: 'NOT_DECIDED' } }];
    case 'hold':
      return [{ type: 'BookingLapsed', data: { ...idsOf(asset, id), cause: 'HOLD_EXPIRED' } }];
    case 'cutoff':
      return [{ type: 'ReleaseCutOffPassed', data: idsOf(asset, id) }];
    case 'noshow':
      return missedOrDisplaced(asset, getOrThrow(asset.bookings, id), now);
    case 'overdue':
      return [{ type: 'ReturnOverdue', data: idsOf(asset, id) }];
    case 'waitlist':
      return [{ type: 'WaitlistLeft', data: { ...idsOf(asset, id), cause: 'TIME_CAME' } }];
    case 'review':
      return passReview(asset, id, now);
    case 'joining':
      return [joiningEnded(asset, getOrThrow(asset.runs, id))];
    case 'maintenance':
      return maintenanceDueByDateEvents(asset);
    case 'depreciation':
      return depreciationEvents(asset, now);
  }
}

const idsOf = (asset: Asset, bookingId: string) => bookingIds(asset, getOrThrow(asset.bookings, bookingId));

/**
 * What happens to a booking whose asset was not handed over in time. It is displaced if the previous user has not
 * returned the asset, or if somebody outside the booking's enterprise reported a downtime. Otherwise it is a no-show.
 */
function missedOrDisplaced(asset: Asset, booking: Booking, now: Instant): SharedAssetEvent[] {
  const { start, end } = booking;
  const alternatives = nextFreeSlots(asset, start, end, now);
  if (asset.downtime && !allActForEnterprise(asset, booking, asset.downtime.reporters))
    return [bookingDisplacedEvent(asset, booking, 'DOWNTIME', asset.downtime.downtimeId, alternatives)];
  const inUse = currentUse(asset);
  if (inUse) return [bookingDisplacedEvent(asset, booking, 'LATE_RETURN', inUse.bookingId, alternatives)];
  return [{ type: 'BookingMissed', data: bookingIds(asset, booking) }, ...feeFor(asset, booking, 'NO_SHOW', now)];
}
