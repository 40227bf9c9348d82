// What happens to a shared asset, such as a machine that members book, at fixed times and without a command. Requests
// lapse, returns become overdue, and maintenance falls due. A deadline's name is its kind and an id, such as
// `overdue:<bookingId>`.
import { minBy, once } from 'es-toolkit';
import { daysAfter, orThrow, type Deadline, type EnterpriseId, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { requireExisting } from '../../framework/existing';
import { bookingFeeEvents, billEvents } from './rules/billing';
import { depreciationEvents, depreciationDue } from './rules/depreciation-entries';
import type { SharedAssetEvent } from './events';
import type { Slot } from './events/schemas';
import { bookingDisplacedEvent, withPromotions } from './rules/freeing';
import { allActForEnterprise, countDowntimeMinutes } from './state/downtimes';
import { isUnderway } from './state/phase';
import { joiningEndedEvent } from './rules/runs';
import { nextFreeSlots } from './rules/free-times';
import type { Asset, Booking, SharedAssetState } from './state/asset';
import { upkeepDeadlines, maintenanceDueEvents } from './rules/upkeep';
import { bookingIds, firstDay, minutesOf } from './state/bookings';
import { areTooManyOut, hasPieces, listUsesInHand, listUsesInTheWay } from './state/pieces';
import { findContinuation, findUseToContinue } from './rules/extension';
import { invoiceDue, invoiceEvent } from './rules/invoices';
import { requireUsage } from './state/usage';

/** The next deadlines that change a shared asset without a command. */
export function assetDeadlines(state: SharedAssetState): readonly Deadline[] {
  if (state.status === 'ABSENT') return [];
  return [
    ...nextOnAgenda(state),
    ...joiningDeadlines(state),
    ...upkeepDeadlines(state),
    ...depreciationDue(state),
    ...invoiceDue(state),
  ];
}

/**
 * The agenda has the bookings with a deadline, by day. This returns the deadlines of its first day only, since a full
 * calendar has thousands of them. The caller asks again after they have passed.
 */
function nextOnAgenda(asset: Asset): Deadline[] {
  const { agenda, bookings } = asset;
  const day = firstDay(agenda);
  if (day === undefined) return [];
  const bookingIdsOfDay = agenda.get(day) ?? [];
  // A day can have many bookings of pieces, and only an enterprise that has some can continue its use.
  const listUsers = once(() => new Set(listUsesInHand(asset).map(({ enterpriseId }) => enterpriseId)));
  const isInUseBy = (enterpriseId: EnterpriseId) => !hasPieces(asset) || listUsers().has(enterpriseId);
  return [...bookingIdsOfDay].map((id) => buildBookingDeadline(asset, getOrThrow(bookings, id), isInUseBy));
}

/**
 * Builds a booking's next deadline. If the enterprise still has the asset from its previous booking, nobody waits for a
 * hand-over. The deadline is then the booking's start, at which the use goes on.
 */
function buildBookingDeadline(
  asset: Asset,
  booking: Booking,
  isInUseBy: (enterpriseId: EnterpriseId) => boolean,
): Deadline {
  const continuesUse = booking.cutOffPassed && isInUseBy(booking.enterpriseId) && findUseToContinue(asset, booking);
  const due = continuesUse ? booking.start : orThrow(booking.dueAt, 'the deadline of a booking');
  return { name: `${nextDeadlineKind(booking)}:${booking.bookingId}`, due };
}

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
  if (kind === 'joining') return [joiningEndedEvent(asset, getOrThrow(asset.runs, id))];
  if (kind === 'maintenance') return maintenanceDueEvents(asset, 'DATE');
  if (kind === 'depreciation') return depreciationEvents(asset, now);
  if (kind === 'invoice') return [invoiceEvent(asset)];
  return bookingDeadlineEvents(asset, getOrThrow(asset.bookings, id), kind as Kind, now);
}

function bookingDeadlineEvents(asset: Asset, booking: Booking, kind: Kind, now: Instant): SharedAssetEvent[] {
  const ids = bookingIds(asset, booking);
  // If an enterprise keeps the asset from one booking to its next, it misses neither a return nor a hand-over.
  const mayContinueUse = kind === 'noshow' || kind === 'overdue';
  const continuation = mayContinueUse ? findContinuation(asset, booking) : undefined;
  if (continuation) return [continuation];
  switch (kind) {
    case 'decision':
      return [{ type: 'BookingLapsed', data: { ...ids, cause: 'NOT_DECIDED' } }];
    case 'hold':
      return [{ type: 'BookingLapsed', data: { ...ids, cause: 'HOLD_EXPIRED' } }];
    case 'cutoff':
      return [{ type: 'ReleaseCutOffPassed', data: ids }];
    case 'noshow':
      return missedHandOverEvents(asset, booking, now);
    case 'overdue':
      return [missedReturnEvent(asset, booking)];
    case 'waitlist':
      return [{ type: 'WaitlistLeft', data: { ...ids, cause: 'TIME_CAME' } }];
    case 'review':
      // The time to pay begins when the bill is recorded.
      return billEvents(asset, booking, now, { billedAt: requireUsage(booking).reviewEndsAt });
  }
}

/** An asset's rules can bill the booked time if nobody records a hand-over. Such a use is "as booked". */
const asBooked = { condition: 'GOOD', isAsBooked: true } as const;

/** Finds the use that was due back first, if others still have the booking's pieces, or had them while it waited. */
function findLateUse(asset: Asset, booking: Booking, waitingPeriod: Slot): Booking | undefined {
  // A use as booked ends by itself, at this very moment if that is the booking's start.
  const isOver = ({ usage, end }: Booking) => usage?.isAsBooked && end <= booking.start;
  const overIds = listUsesInHand(asset)
    .filter(isOver)
    .map(({ bookingId }) => bookingId);
  const rest = { ...asset, bookings: asset.bookings.deleteAll(overIds) };
  const inHand = listUsesInHand(rest);
  const uses = areTooManyOut(rest, booking, inHand) ? inHand : listUsesInTheWay(rest, booking, waitingPeriod);
  const lateUses = uses.filter(({ usage }) => !usage?.isAsBooked);
  return minBy(lateUses, ({ bookingId }) => Date.parse(getOrThrow(asset.bookings, bookingId).end));
}

/**
 * What happens to a booking whose asset was not handed over in time. Nobody misses an asset that was not there: the
 * booking is displaced if the previous user returned it late, or if somebody outside the booking's enterprise reported a
 * downtime. Otherwise it is a no-show, unless the booked time counts as used.
 */
function missedHandOverEvents(asset: Asset, booking: Booking, now: Instant): SharedAssetEvent[] {
  const { start } = booking;
  const ids = bookingIds(asset, booking);
  const waitingPeriod = { start, end: booking.noShowAt };
  const alternatives = nextFreeSlots(asset, booking, now);
  const { downtime } = asset;
  const isReportedByOthers = downtime !== undefined && !allActForEnterprise(asset, booking, downtime.reporters);
  if (isReportedByOthers || countDowntimeMinutes(asset, booking, waitingPeriod) > 0)
    return [bookingDisplacedEvent(asset, booking, 'DOWNTIME', downtime?.downtimeId, alternatives)];
  const previousUse = findLateUse(asset, booking, waitingPeriod);
  if (previousUse) return [bookingDisplacedEvent(asset, booking, 'LATE_RETURN', previousUse.bookingId, alternatives)];
  if (booking.isBilledAsBooked)
    return [{ type: 'AssetHandedOver', data: { ...ids, ...asBooked, at: start, countsAsKept: true } }];
  return [{ type: 'BookingMissed', data: ids }, ...bookingFeeEvents(asset, booking, 'NO_SHOW', now)];
}

/**
 * Builds the event for an asset that was not returned in time. A use as booked ends at the booked time. Any other is
 * overdue.
 */
function missedReturnEvent(asset: Asset, booking: Booking): SharedAssetEvent {
  const ids = bookingIds(asset, booking);
  const at = booking.end;
  if (!requireUsage(booking).isAsBooked) return { type: 'ReturnOverdue', data: { ...ids, isJudgedAtReturn: true } };
  const times = {
    usedMinutes: minutesOf(booking),
    lateMinutes: 0,
    reviewEndsAt: daysAfter(at, asset.rules.reviewDays),
  };
  return { type: 'AssetReturned', data: { ...ids, ...asBooked, ...times, at } };
}
