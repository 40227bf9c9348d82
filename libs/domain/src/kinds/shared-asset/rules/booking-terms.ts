// What is fixed for a booking when it is requested: prices, deadlines and quotas.
import { pick } from 'es-toolkit';
import { earliest, ifSet, later, type Command, type EnterpriseId, type Instant, type Refusal } from '@jointly/kernel';
import { enterpriseRefusal, getRules, type MemberLookups } from '../../../authority';
import { isMember } from '../../../party-states/enterprise/state';
import type { Consent } from '../../../parts/evidence';
import type { Demand, Slot } from '../events/schemas';
import { refusal } from '../refusals';
import type { Asset, Booking } from '../state/asset';
import { quotaKey } from '../state/bookings';
import { overlap } from '../state/calendar';
import { describePieces, piecesOf } from '../state/pieces';
import type { AssetRule } from './asset';
import { quotaParts } from './local-time';
import { expectedCharge } from './tariffs';
import { tariffAt } from '../state/tariffs';

/** The fields of a request beside its time. */
export interface BookingRequest {
  readonly enterpriseId: EnterpriseId;
  readonly purpose?: string;
  readonly consent: Consent;
}

/** The values that are fixed for a booking when it is requested, even if the rules change later. */
export function bookingTerms(
  asset: Asset,
  request: BookingRequest,
  slot: Demand,
  bookingId: string,
  known: MemberLookups,
) {
  const { assetId, rules, rulesVersion } = asset;
  const { paymentDueDays, paymentReference: fullWeightAmount } = getRules(known.association);
  const member = isMember(known.enterprise.state);
  const isBilledAsBooked = rules.isBilledAsBooked && tariffAt(asset, slot.start)?.basis !== 'METER';
  // If the booked time is billed without a hand-over, the use begins by itself at `noShowAt`. That is then the booked
  // start, so that nobody can release a time that they are using.
  const waitForHandOver = isBilledAsBooked ? 0 : minutesToMilliseconds(rules.noShowMinutes);
  const noShowAt = earliest(slot.end, later(slot.start, waitForHandOver));
  return {
    assetId,
    bookingId,
    enterpriseId: request.enterpriseId,
    ...pick(slot, ['start', 'end']),
    ...describePieces(asset, slot),
    member,
    rulesVersion,
    ...quotaTerms(asset, slot),
    cutOffAt: later(slot.start, -minutesToMilliseconds(rules.cutOffHours * 60)),
    noShowAt,
    ...(isBilledAsBooked && { isBilledAsBooked }),
    ...(rules.isInvoicedMonthly && { isInvoicedMonthly: true }),
    lateReleaseOutcome: rules.lateReleaseOutcome,
    returnGraceHours: rules.returnGraceHours,
    expectedCharge: expectedCharge(asset, slot, member),
    paymentDueDays,
    reference: fullWeightAmount,
    ...ifSet({ purpose: request.purpose }),
    consent: request.consent,
  };
}

export function quotaTerms({ rules, timeZone }: Asset, slot: Slot) {
  const parts = quotaParts(slot, rules, timeZone);
  // With a single period, its minutes follow from the booked time.
  return { ...ifSet({ quotaPeriod: parts[0]?.period }), ...(parts.length > 1 && { quotaParts: parts }) };
}

const graceMinutes = 5;

/**
 * Returns the end of the grace period, if a booking is made after its cut-off or just before it. In these few minutes,
 * a booking that was made by mistake can be released for free. An enterprise gets only one grace period for the same
 * time, or it could keep that time for free by booking it again and again.
 */
export function graceTerms({ rules, bookings }: Asset, enterpriseId: EnterpriseId, slot: Slot, now: Instant) {
  const graceEndsAt = later(now, minutesToMilliseconds(graceMinutes));
  const cutOffAt = later(slot.start, -minutesToMilliseconds(rules.cutOffHours * 60));
  if (cutOffAt >= graceEndsAt) return {};
  const wasTakenBack = (booking: Booking) =>
    booking.status === 'RELEASED' && isInGrace(booking, booking.closedAt ?? now);
  const hadGrace = bookings.some(
    (booking) => booking.enterpriseId === enterpriseId && wasTakenBack(booking) && overlap(booking, slot),
  );
  return hadGrace ? {} : { graceEndsAt };
}

export const isInGrace = ({ graceEndsAt }: Booking, at: Instant): boolean =>
  graceEndsAt !== undefined && at < graceEndsAt;

/** Converts minutes to milliseconds. */
const minutesToMilliseconds = (count: number): number => count * 60_000;

/** Members may book, and others if the access rules allow it. */
export const mayBook: AssetRule<unknown, MemberLookups> = ({ rules }, _command, { enterprise }) => {
  const registrationRefusal = enterpriseRefusal(enterprise.state);
  if (registrationRefusal) return registrationRefusal;
  const isAdmitted = isMember(enterprise.state) || rules.nonMembers;
  return isAdmitted ? undefined : refusal('NOT_A_MEMBER');
};

/** The refusal if the booking would exceed the enterprise's quota in any of the periods that it falls in. */
export function quotaRefusal(asset: Asset, enterpriseId: EnterpriseId, slot: Demand): Refusal | undefined {
  const { rules, timeZone, quotaUse } = asset;
  if (!rules.quota) return undefined;
  const { minutes: maxMinutes, period: periodKind } = rules.quota;
  for (const { period, minutes } of quotaParts(slot, rules, timeZone)) {
    const remainingMinutes = Math.max(0, maxMinutes - quotaUse.get(quotaKey(enterpriseId, period), 0));
    if (minutes * piecesOf(slot) > remainingMinutes)
      return refusal('QUOTA_EXCEEDED', {
        minutes: maxMinutes,
        period: periodKind.toLowerCase(),
        left: remainingMinutes,
      });
  }
  return undefined;
}

interface Request extends Slot {
  readonly insteadOf?: string;
  readonly enterpriseId: EnterpriseId;
}

/** A booking can only replace a displaced booking of the same enterprise. */
export const replacesDisplaced: AssetRule<Request> = ({ bookings }, { data }) => {
  if (data.insteadOf === undefined) return undefined;
  const replacedBooking = bookings.get(data.insteadOf);
  if (replacedBooking?.enterpriseId === data.enterpriseId && replacedBooking.status === 'DISPLACED') return undefined;
  return refusal('NOT_DISPLACED');
};

/** Returns the time at which a request lapses if nobody decides on it. That is the booked start at the latest. */
export const decideBy = ({ rules }: Asset, { start }: Slot, { now }: Pick<Command, 'now'>): Instant =>
  earliest(start, later(now, minutesToMilliseconds(rules.approvalHours * 60)));

/** Returns the time at which a held slot becomes free again. That is the booked start at the latest. */
export const holdUntil = ({ rules }: Asset, { start }: Slot, now: Instant): Instant =>
  earliest(start, later(now, minutesToMilliseconds(rules.holdMinutes)));
