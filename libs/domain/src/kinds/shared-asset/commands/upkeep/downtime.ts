// Records when an asset is out of service, and displaces the bookings in that time.
import {
  accept,
  daysAfter,
  described,
  newId,
  optional,
  orThrow,
  type Instant,
  type PersonId,
  type Refusal,
} from '@jointly/kernel';
import { instantSchema, reasonSchema, nameSchema, personalText } from '../../../../framework/schemas';
import type { SharedAssetEvent } from '../../events';
import { isNotBefore } from '../../../../joint-action/in-order';
import { displaceBookings, withPromotions, stateAfter } from '../../rules/freeing';
import { refusal } from '../../refusals';
import {
  isCommissioned,
  isCustodianOrCoordinator,
  type AssetRule,
  isOwnBooking,
  onBooking,
  findOwnUsers,
  lookUpUsers,
} from '../../rules/asset';
import { type Slot, bookingIdField } from '../../events/schemas';
import type { Asset, Booking } from '../../state/asset';
import { bookingIds } from '../../state/bookings';
import { feeWaivedEvents } from '../../rules/excuses';
import { allActForEnterprise, countDowntimeMinutes } from '../../state/downtimes';
import { displacementRefusal } from '../../rules/upkeep';
import { downtimeCauseSchema } from '../../events/enums';
import { requireReturnTime, requireUsage } from '../../state/usage';
import { assetCommand, memberAssetCommand } from '../asset-command';
import { billEvents } from '../../rules/billing';
import { isRecentBooking } from '../../state/old-bookings';

const longestDays = 366;

/** Returns a refusal if the period is longer than an asset can be out of service at once. */
export const spanRefusal = ({ start, end }: Slot, field: string): Refusal | undefined =>
  end <= daysAfter(start, longestDays) ? undefined : refusal('TOO_LONG', { most: `${longestDays} days`, field });

interface ExpectedEnd {
  readonly expectedEndAt: Instant;
}

const endsInTheFuture: AssetRule<ExpectedEnd> = (_asset, { data: { expectedEndAt }, now }) =>
  expectedEndAt > now ? undefined : refusal('ENDS_IN_THE_PAST', { field: 'expectedEndAt' });

/**
 * Returns the period of the present downtime as it was reported so far. Bookings within it are displaced already. If no
 * downtime is under way, the period begins and ends at `occurredAt`.
 */
const knownDowntime = ({ downtime }: Asset, occurredAt: Instant): Slot =>
  downtime ? { start: downtime.start, end: downtime.expectedEndAt } : { start: occurredAt, end: occurredAt };

const canLastThatLong: AssetRule<ExpectedEnd> = (asset, { data: { expectedEndAt: end }, occurredAt }) => {
  const { start, end: knownEnd } = knownDowntime(asset, occurredAt);
  if (asset.downtime && end < knownEnd) return refusal('NOT_LONGER', { end: knownEnd });
  const instead = 'Report a shorter time first, and then extend it.';
  return (
    spanRefusal({ start, end }, 'expectedEndAt') ??
    displacementRefusal(asset, { start: knownEnd, end }, { field: 'expectedEndAt', instead })
  );
};

const wasInService: AssetRule<ExpectedEnd> = isNotBefore(({ commissionedAt }) => commissionedAt);

/**
 * Whether the event displaces a booking of the reporter's own enterprise after its cut-off. Such a booking stays, since
 * the enterprise could otherwise avoid its fee by reporting a downtime.
 */
function displacesOwnLateBooking(asset: Asset, { type, data }: SharedAssetEvent, reporter: PersonId): boolean {
  const booking = type === 'BookingDisplaced' ? asset.bookings.get(data.bookingId) : undefined;
  return booking !== undefined && booking.cutOffPassed && allActForEnterprise(asset, booking, [reporter]);
}

/**
 * Starts a downtime or updates the present one. The latest report counts, since the cause or the duration may turn out
 * to be different.
 */
export const ReportDowntime = assetCommand({
  type: 'ReportDowntime',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator reports that the asset is out of service since `occurredAt`, or extends an earlier report or confirms a member’s. Bookings until the expected end are displaced. Nobody pays for this time, except an enterprise whose own people alone reported it. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  fields: {
    expectedEndAt: described(instantSchema, 'When the asset should work again. It is an estimate.'),
    cause: downtimeCauseSchema,
    note: optional(reasonSchema, 'What is known about it.'),
  },
  rules: [isCustodianOrCoordinator, isCommissioned, wasInService, endsInTheFuture, canLastThatLong],
  lookupsOf: lookUpUsers,
  decide: ({ id, now, actor: reportedBy, occurredAt, data }, asset, known) => {
    // These are the enterprises with bookings that the reporter acts or acted for.
    const actsFor = findOwnUsers(known, reportedBy);
    const { start, end: knownEnd } = knownDowntime(asset, occurredAt);
    const downtimeId = asset.downtime?.downtimeId ?? newId('downtime', id);
    const event: SharedAssetEvent = {
      type: 'DowntimeReported',
      data: { ...data, downtimeId, start, reportedBy, ...(actsFor.length > 0 && { actsFor }) },
    };
    const assetWithReport = stateAfter(asset, [event], now);
    const addedTime = { start: knownEnd, end: data.expectedEndAt };
    const displacements = displaceBookings(asset, addedTime, now, 'DOWNTIME', downtimeId).filter(
      (displacement) => !displacesOwnLateBooking(assetWithReport, displacement, reportedBy),
    );
    const corrections = [...assetWithReport.bookings.values()].flatMap((booking) =>
      correctionEvents(asset, assetWithReport, booking, now),
    );
    return accept(...withPromotions(asset, [event, ...displacements, ...corrections], now));
  },
});

/**
 * Returns the events that correct one booking, if a downtime is reported some time after it began. A use during the
 * downtime is billed again. A no-show or a late release during the downtime is excused.
 * @param before the asset without the report
 * @param after the asset with the report
 */
function correctionEvents(before: Asset, after: Asset, booking: Booking, now: Instant): SharedAssetEvent[] {
  const { bill, blamedBy, excused, start, end, closedAt } = booking;
  if (excused || !isRecentBooking(booking, now)) return [];
  const wasBilled = bill !== undefined;
  const time = wasBilled
    ? { start: requireUsage(booking).handedOverAt, end: requireReturnTime(booking) }
    : { start, end };
  const isAffected = countDowntimeMinutes(after, booking, time) !== countDowntimeMinutes(before, booking, time);
  if (!isAffected) return [];
  if (wasBilled) return billEvents(after, booking, now);

  const endedBeforeDowntime = closedAt !== undefined && closedAt < requireDowntime(after).start;
  const wasMissedOrReleasedLate = blamedBy !== undefined;
  if (!wasMissedOrReleasedLate || endedBeforeDowntime) return [];
  const data = { ...bookingIds(after, booking), reason: 'The asset was out of service.' };
  return [{ type: 'BookingExcused', data }, ...feeWaivedEvents(after, booking, 'EXCUSED')];
}

const requireDowntime = ({ downtime }: Asset) => orThrow(downtime, 'the downtime of the asset');

/**
 * The enterprise must be using the asset, or its booked time must have begun. Otherwise anybody could report a
 * breakdown to keep competitors from booking.
 */
const hasTheAsset = onBooking(({ status, start }, { downtime }, { now }) => {
  if (downtime) return refusal('OUT_OF_SERVICE', { instead: 'It was reported already.' });
  if (status === 'IN_USE') return undefined;
  const hasBookedTimeBegun = status === 'CONFIRMED' && start <= now;
  return hasBookedTimeBegun ? undefined : refusal('NOT_IN_USE', { status });
});

export const ReportBreakdown = memberAssetCommand({
  type: 'ReportBreakdown',
  description:
    'An enterprise reports that the asset broke down during its booking. One person is enough: it lowers no bill until `reportDowntime` confirms it.',
  fields: { ...bookingIdField, summary: described(personalText(nameSchema), 'What is broken.') },
  mandate: 'BOOK',
  rules: [isOwnBooking, hasTheAsset],
  decide: ({ id, data }) => accept({ type: 'BreakdownReported', data: { ...data, downtimeId: newId('downtime', id) } }),
});

const isDown: AssetRule = ({ downtime }) => (downtime ? undefined : refusal('NOT_OUT_OF_SERVICE'));

/** Ends the downtime. The time that becomes free is offered to enterprises on the waiting list. */
export const EndDowntime = assetCommand({
  type: 'EndDowntime',
  mayBeRecordedLater: true,
  description:
    'A custodian or coordinator records that the asset is back in service since `occurredAt`. One person is enough: upkeep can’t wait, and it frees nobody’s own firm of a fee.',
  rules: [isCustodianOrCoordinator, isDown, isNotBefore((asset: Asset) => requireDowntime(asset).start)],
  decide: ({ now, occurredAt: end, data }, asset) => {
    const { downtimeId } = requireDowntime(asset);
    return accept(...withPromotions(asset, [{ type: 'DowntimeEnded', data: { ...data, downtimeId, end } }], now));
  },
});
