// The forms that confirm, shorten and cancel a booking, and the menus of members and officers for it.
import { Form, Input, MenuForm, SignedPaperInput } from '../../components';
import { isCoordinator, useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { isClosedAt } from './calendar';
import { buildChoice } from './hours';
import { Times } from './times';
import { useAssetVisit } from './asset-visit';
import { NextSteps } from '../../parts/tasks/next-steps';
import { ExchangeInputs } from './exchanges';
import { MoveBooking } from './move-booking';
import { ChangePieces } from './pieces';
import { Extend } from './extend';
import { isOverdue } from './downtime';
import { decidesOn } from './missed';

type BookingProps = AssetProps & { readonly booking: Booking };

/** Whether a custodian or a coordinator still has to approve the booking. */
export const needsApproval = ({ rules }: Asset, { status }: Booking): boolean =>
  status === 'REQUESTED' || (status === 'HELD' && rules.approval === 'REQUIRED');

/** Says until when a booking can be cancelled for free, or else what cancelling costs now. */
export function describeRelease({ t, format }: MemberVisit, { asset, booking }: BookingProps): string | undefined {
  const { status, cutOffAt, graceEndsAt, releaseQuote } = booking;
  if (status === 'IN_USE') return undefined;
  if (status === 'WAITLISTED') return t('equipment.booking.onWaitingList');
  // Cancelling is free until the cut-off. A booking that was made after its cut-off has a grace period instead.
  const freeUntil = graceEndsAt ?? cutOffAt;
  if (freeUntil > format.now)
    return t('equipment.booking.freeCancellation', { day: format.shortDay(freeUntil), time: format.time(freeUntil) });
  if (status !== 'CONFIRMED') return undefined;
  if (!releaseQuote?.isLate)
    return t(isOverdue(asset, format.now) ? 'equipment.booking.notThere' : 'equipment.booking.freeForNow');
  return t('equipment.booking.lateCancellation', { fee: releaseQuote.fee ? format.money(releaseQuote.fee) : 'none' });
}

/**
 * A booking that moves up from the waiting list is `HELD` until the member confirms it. If the asset's bookings need
 * approval, it is held until it is approved.
 */
export const isToConfirm = (asset: Asset, booking: Booking): boolean =>
  booking.status === 'HELD' && !needsApproval(asset, booking);

export const ConfirmBooking = ({ booking }: Pick<BookingProps, 'booking'>) => (
  <Form
    mutation="confirmBooking"
    values={{ bookingId: booking.id }}
    submit={useVisit().t('equipment.booking.accept')}
  />
);

/** A member's menu for its own booking. */
export function MemberEntries(props: BookingProps) {
  const visit = useAssetVisit();
  const { t, format } = visit;
  const { asset, booking } = props;
  const values = { bookingId: booking.id };
  const { status } = booking;
  const isOnWaitingList = status === 'WAITLISTED';
  const hasBegun = status === 'IN_USE' || (status === 'CONFIRMED' && booking.start <= format.now);
  const breakdownForm = hasBegun && !asset.downtime && (
    <NextSteps
      also={['reportBreakdown']}
      values={values}
      fieldsOf={() => <Input name="summary" label={t('equipment.whatIsBroken')} />}
    />
  );
  if (status === 'IN_USE')
    return (
      <>
        <Extend {...props} />
        {breakdownForm}
      </>
    );
  return (
    <>
      <ChangePieces {...props} />
      <MoveBooking {...props} />
      {!isOnWaitingList && <Shorten {...props} />}
      {status === 'CONFIRMED' && <Extend {...props} />}
      {breakdownForm}
      <MenuForm
        title={t(isOnWaitingList ? 'equipment.booking.leaveWaitingList' : 'equipment.booking.cancel')}
        note={describeRelease(visit, props)}
        mutation="releaseBooking"
        values={values}
        isDangerous
      />
    </>
  );
}

/**
 * An officer's menu for a member's booking. A coordinator moves or cancels the booking from a paper that the
 * member signed. `isAsBooked` means that nobody recorded the hand-over, so the booked time counts. Such a use needs no
 * recorded return, but a custodian or a coordinator can still record one.
 */
export function OfficerEntries({ asset, booking }: BookingProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  const values = { bookingId: booking.id };
  if (booking.handOver?.isAsBooked && decidesOn(visit, asset, booking))
    return (
      <NextSteps
        also={['recordReturn']}
        values={values}
        fieldsOf={() => <ExchangeInputs asset={asset} booking={booking} />}
      />
    );
  if (booking.handOver || !isCoordinator(visit)) return null;
  return (
    <>
      <ChangePieces asset={asset} booking={booking} isOnPaper />
      <MoveBooking asset={asset} booking={booking} isOnPaper />
      <MenuForm title={t('equipment.booking.cancel')} mutation="releaseBooking" values={values} isDangerous>
        <SignedPaperInput />
        {booking.cutOffAt <= visit.format.now && <Input name="askedAt" label={t('equipment.booking.askedAt')} />}
      </MenuForm>
    </>
  );
}

/** The form that shortens a booking. It is left out if the rules allow no shorter part. */
function Shorten({ asset, booking }: BookingProps) {
  const { t, format } = useAssetVisit();
  // The shorter part has to begin and to end within the booking.
  const choice = buildChoice(booking, [booking], asset.rules, asset.timeZone);
  const isPossible = (time: string) => time === booking.start || time === booking.end || !isClosedAt(asset, time);
  const starts = choice?.starts.filter((start) => start >= format.now && isPossible(start)) ?? [];
  const ends = choice?.ends.filter(isPossible) ?? [];
  if (starts.length === 0) return null;
  const hasSomethingToChoose = starts.length > 1 || ends.length > 1;
  if (!hasSomethingToChoose) return null;
  // The change replaces this booking with a new one, so the purpose has to be sent again. The form that moves a booking
  // has the same mutation, and `change` tells the two forms apart.
  const values = { bookingId: booking.id, purpose: booking.purpose ?? undefined, change: 'shorten' };
  return (
    <MenuForm
      title={t('equipment.booking.shorten')}
      mutation="changeBooking"
      values={values}
      submit={t('equipment.booking.submitShorter')}
    >
      <Times of={{ starts, ends }} end={booking.end} />
    </MenuForm>
  );
}
