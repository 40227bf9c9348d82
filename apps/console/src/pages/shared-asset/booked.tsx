// Lists the coming bookings of a shared asset, with the forms that confirm, move, shorten, extend and cancel them.
import { days } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import {
  EmptyState,
  FoldedForm,
  Form,
  Input,
  Row,
  SignedPaperInput,
  Stack,
  Table,
  Task,
  TaskCard,
} from '../../components';
import { isStaff, isCoordinator, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import { bookingsDocument, type Booking } from './booked.query';
import { buildChoice } from './hours';
import { Times } from './times';
import { useAssetVisit } from './asset-visit';
import { NextSteps } from '../../parts/tasks/next-steps';
import { ExchangeInputs } from './exchanges';
import { MoveBooking } from './move-booking';
import { Extend } from './extend';
import { isOverdue } from './downtime';
import { decidesOn } from './missed';
import { shift } from '../../texts/moments';
import { nameColumn } from '../../parts/members/member-column';

/** Loads the bookings that are not over. The API finds bookings by their start, and a use may have begun long ago. */
export async function loadComingBookings(
  { query, firm, format: { now } }: MemberVisit,
  { id, rules, dueBackAt }: Asset,
) {
  // The query starts early enough to find the longest use that could still be running. `dueBackAt` is set while a
  // member has the asset. That use may span several bookings, so the query then goes back another 31 days.
  const longestBookingMilliseconds = rules.maximumMinutes * 60_000;
  const isWithMember = dueBackAt !== null;
  const longestUseMilliseconds = longestBookingMilliseconds + (isWithMember ? days(31) : 0);
  const isReturnLate = isWithMember && dueBackAt < now;
  const earliestEnd = isReturnLate ? dueBackAt : now;
  const from = shift(earliestEnd, -longestUseMilliseconds);
  const isMember = firm !== undefined;
  const bookings = await loadAll(
    async (after) => (await query(bookingsDocument, { id, from, after, isMember })).sharedAsset?.bookings,
  );
  return bookings.filter(({ end, status }) => end > now || status === 'IN_USE');
}

interface BookingListProps {
  readonly bookings: readonly Booking[];
}
type BookingProps = AssetProps & { readonly booking: Booking };

/** Whether a custodian or a coordinator still has to approve the booking. */
const needsApproval = ({ rules }: Asset, { status }: Booking): boolean =>
  status === 'REQUESTED' || (status === 'HELD' && rules.approval === 'REQUIRED');

/** Future bookings and places on the waiting list, with what can be done about each. */
export function Booked({ asset, bookings }: AssetProps & BookingListProps) {
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  const rows = bookings.filter(({ status }) => status !== 'DISPLACED');
  if (rows.length === 0 && !isStaff(visit)) return null;
  const isOfFirm = ({ enterprise }: Booking) => firm !== undefined && enterprise?.id === firm.id;
  const showsOtherMembers = !rows.every(isOfFirm);
  return (
    <Table
      name={asset.title}
      title={t('equipment.booking.listTitle')}
      rows={rows}
      hasSearch={showsOtherMembers && rows.length > 10}
      download={showsOtherMembers && 'bookings'}
      empty={<EmptyState icon="clock" title={t('equipment.booking.none')} />}
      columns={{
        time: {
          label: t('equipment.booking.time'),
          value: (booking) => `${format.field(booking.start)} ${format.span(booking)}`,
          cell: (booking) => format.weekday(booking.start),
          note: (booking) => format.span(booking),
        },
        member: showsOtherMembers && nameColumn(visit),
        status: {
          label: t('funding.status'),
          value: (booking) =>
            t(`equipment.statuses.${needsApproval(asset, booking) ? 'REQUESTED' : (booking.status as 'HELD')}`),
          tone: (booking) => (booking.status === 'CONFIRMED' || booking.status === 'IN_USE' ? 'good' : 'wait'),
          place: 'key',
        },
        cost: rows.some((row) => row.expectedCharge) && {
          label: t('funding.cost'),
          value: 'expectedCharge',
        },
        actions: {
          label: t('equipment.booking.actions'),
          cell: (booking) =>
            isOfFirm(booking) ? (
              <MemberActions asset={asset} booking={booking} />
            ) : (
              <OfficersActions asset={asset} booking={booking} />
            ),
          place: 'full',
        },
      }}
    />
  );
}

/**
 * Lists the future bookings that were cancelled because the asset can't be used. Officers see which members they have
 * to tell.
 */
export function Displaced({ bookings }: BookingListProps) {
  const { t, format, firm } = useAssetVisit();
  const displacedBookings = bookings.filter(({ status }) => status === 'DISPLACED');
  return (
    <TaskCard title={t('equipment.displaced.title')} note={t('equipment.displaced.help')} empty={false}>
      {displacedBookings.map(({ enterprise, ...slot }) => (
        <Task
          title={`${format.weekday(slot.start)}, ${format.span(slot)}`}
          note={enterprise?.id !== firm?.id && format.name(enterprise)}
        />
      ))}
    </TaskCard>
  );
}

/** Says until when a booking can be cancelled for free, or else what cancelling costs now. */
function describeCancellation({ t, format }: MemberVisit, { asset, booking }: BookingProps): string | undefined {
  const { status, cutOffAt, graceEndsAt, releaseQuote } = booking;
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
 * Shows what a member can do with its own booking. A booking that moves up from the waiting list is `HELD` until the
 * member confirms it. If the asset's bookings need approval, it is held until it is approved.
 */
function MemberActions(props: BookingProps) {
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
      <Stack isTight>
        <Extend {...props} />
        {breakdownForm}
      </Stack>
    );
  return (
    <Stack isTight>
      <small>{isOnWaitingList ? t('equipment.booking.onWaitingList') : describeCancellation(visit, props)}</small>
      <Row>
        {status === 'HELD' && !needsApproval(asset, booking) && (
          <Form mutation="confirmBooking" values={values} submit={t('equipment.booking.accept')} />
        )}
        <Form
          mutation="releaseBooking"
          values={values}
          look="plain"
          submit={t(isOnWaitingList ? 'equipment.booking.leaveWaitingList' : 'equipment.booking.cancel')}
        />
      </Row>
      <MoveBooking {...props} />
      {!isOnWaitingList && <Shorten {...props} />}
      {status === 'CONFIRMED' && <Extend {...props} />}
      {breakdownForm}
    </Stack>
  );
}

/**
 * Shows what officers can do with a member's booking. A coordinator moves or cancels the booking from a paper that the
 * member signed. `isAsBooked` means that nobody recorded the hand-over, so the booked time counts. Such a use needs no
 * recorded return, but a custodian or a coordinator can still record one.
 */
function OfficersActions({ asset, booking }: BookingProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  const values = { bookingId: booking.id };
  if (booking.handOver?.isAsBooked && decidesOn(visit, asset, booking))
    return <NextSteps also={['recordReturn']} values={values} fieldsOf={() => <ExchangeInputs asset={asset} />} />;
  if (booking.handOver || !isCoordinator(visit)) return null;
  return (
    <Stack isTight>
      <MoveBooking asset={asset} booking={booking} isOnPaper />
      <FoldedForm
        title={t('common.cancel')}
        mutation="releaseBooking"
        values={values}
        submit={t('equipment.booking.cancel')}
        look="danger"
      >
        <SignedPaperInput />
      </FoldedForm>
    </Stack>
  );
}

/** The form that shortens a booking. It is left out if the rules allow no shorter part. */
function Shorten({ asset: { rules, timeZone }, booking }: BookingProps) {
  const { t, format } = useAssetVisit();
  // The shorter part has to begin and to end within the booking.
  const choice = buildChoice(booking, booking, rules, timeZone);
  const starts = choice?.starts.filter((start) => start >= format.now) ?? [];
  if (!choice || starts.length === 0) return null;
  const hasSomethingToChoose = starts.length > 1 || choice.ends.length > 1;
  if (!hasSomethingToChoose) return null;
  // The change replaces this booking with a new one, so the purpose has to be sent again. The form that moves a booking
  // has the same mutation, and `change` tells the two forms apart.
  const values = { bookingId: booking.id, purpose: booking.purpose ?? undefined, change: 'shorten' };
  return (
    <FoldedForm
      title={t('equipment.booking.shorten')}
      mutation="changeBooking"
      values={values}
      submit={t('equipment.booking.submitShorter')}
      look="plain"
    >
      <Times of={{ starts, ends: choice.ends }} end={booking.end} />
    </FoldedForm>
  );
}
