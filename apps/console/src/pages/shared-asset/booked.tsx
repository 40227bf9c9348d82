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

/** The bookings that are not over. The API finds bookings by their start, and a use may have begun long ago. */
export async function comingBookings({ query, firm, format: { now } }: MemberVisit, { id, rules, dueBackAt }: Asset) {
  // A use that went on into later bookings is longer than any single one.
  const longest = rules.maximumMinutes * 60_000 + (dueBackAt ? days(31) : 0);
  const from = shift(dueBackAt && dueBackAt < now ? dueBackAt : now, -longest);
  const isMember = firm !== undefined;
  const all = await loadAll(
    async (after) => (await query(bookingsDocument, { id, from, after, isMember })).sharedAsset?.bookings,
  );
  return all.filter(({ end, status }) => end > now || status === 'IN_USE');
}

interface Listed {
  readonly bookings: readonly Booking[];
}
type BookingProps = AssetProps & { readonly booking: Booking };

/** Whether a custodian or a coordinator still has to approve the booking. */
const needsApproval = ({ rules }: Asset, { status }: Booking): boolean =>
  status === 'REQUESTED' || (status === 'HELD' && rules.approval === 'REQUIRED');

/** Future bookings and places on the waiting list, with what can be done about each. */
export function Booked({ asset, bookings }: AssetProps & Listed) {
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  const rows = bookings.filter(({ status }) => status !== 'DISPLACED');
  if (rows.length === 0 && !isStaff(visit)) return null;
  const isOfFirm = ({ enterprise }: Booking) => firm !== undefined && enterprise?.id === firm.id;
  const showsOthers = !rows.every(isOfFirm);
  return (
    <Table
      name={asset.title}
      title={t('equipment.booking.listTitle')}
      rows={rows}
      hasSearch={showsOthers && rows.length > 10}
      download={showsOthers && 'bookings'}
      empty={<EmptyState icon="clock" title={t('equipment.booking.none')} />}
      columns={{
        time: {
          label: t('equipment.booking.time'),
          value: (one) => `${format.field(one.start)} ${format.span(one)}`,
          cell: (one) => format.weekday(one.start),
          note: (one) => format.span(one),
        },
        member: showsOthers && nameColumn(visit),
        status: {
          label: t('funding.status'),
          value: (one) => t(`equipment.statuses.${needsApproval(asset, one) ? 'REQUESTED' : (one.status as 'HELD')}`),
          tone: (one) => (one.status === 'CONFIRMED' || one.status === 'IN_USE' ? 'good' : 'wait'),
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
              <Actions asset={asset} booking={booking} />
            ) : (
              <OfficersActions asset={asset} booking={booking} />
            ),
          place: 'full',
        },
      }}
    />
  );
}

/** Future bookings that ended because the asset can't be used. Officers see whom they have to tell. */
export function Displaced({ bookings }: Listed) {
  const { t, format, firm } = useAssetVisit();
  const displaced = bookings.filter(({ status }) => status === 'DISPLACED');
  return (
    <TaskCard title={t('equipment.displaced.title')} note={t('equipment.displaced.help')} empty={false}>
      {displaced.map(({ enterprise, ...booked }) => (
        <Task
          title={`${format.weekday(booked.start)}, ${format.span(booked)}`}
          note={enterprise?.id !== firm?.id && format.name(enterprise)}
        />
      ))}
    </TaskCard>
  );
}

/** Until when it can be cancelled for free, or else what cancelling costs now. */
function describeCancellation({ t, format }: MemberVisit, { asset, booking }: BookingProps): string | undefined {
  const { status, cutOffAt, graceEndsAt, releaseQuote } = booking;
  const freeUntil = graceEndsAt ?? cutOffAt;
  if (freeUntil > format.now)
    return t('equipment.booking.freeCancellation', { day: format.shortDay(freeUntil), time: format.time(freeUntil) });
  if (status !== 'CONFIRMED') return undefined;
  if (!releaseQuote?.isLate)
    return t(isOverdue(asset, format.now) ? 'equipment.booking.notThere' : 'equipment.booking.freeForNow');
  return t('equipment.booking.lateCancellation', { fee: releaseQuote.fee ? format.money(releaseQuote.fee) : 'none' });
}

/**
 * What the member can do with its booking. One from the waiting list is held until the member confirms it or, if
 * bookings need approval, until it is approved.
 */
function Actions(props: BookingProps) {
  const visit = useAssetVisit();
  const { t, format } = visit;
  const { asset, booking } = props;
  const values = { bookingId: booking.id };
  const { status } = booking;
  const isWaiting = status === 'WAITLISTED';
  const hasBegun = status === 'IN_USE' || (status === 'CONFIRMED' && booking.start <= format.now);
  const breakdown = hasBegun && !asset.downtime && (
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
        {breakdown}
      </Stack>
    );
  return (
    <Stack isTight>
      <small>{isWaiting ? t('equipment.booking.onWaitingList') : describeCancellation(visit, props)}</small>
      <Row>
        {status === 'HELD' && !needsApproval(asset, booking) && (
          <Form mutation="confirmBooking" values={values} submit={t('equipment.booking.accept')} />
        )}
        <Form
          mutation="releaseBooking"
          values={values}
          look="plain"
          submit={t(isWaiting ? 'equipment.booking.leaveWaitingList' : 'equipment.booking.cancel')}
        />
      </Row>
      <MoveBooking {...props} />
      {!isWaiting && <Shorten {...props} />}
      {status === 'CONFIRMED' && <Extend {...props} />}
      {breakdown}
    </Stack>
  );
}

/**
 * A coordinator moves or cancels a member's booking with the paper that the member signed. A use that runs as booked is no task,
 * but its return can be recorded.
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

/** Keeps a shorter part of a booking, if it is long enough to have one. */
function Shorten({ asset: { rules, timeZone }, booking }: BookingProps) {
  const { t, format } = useAssetVisit();
  // The shorter part has to begin and to end within the booking.
  const choice = buildChoice(booking, booking, rules, timeZone);
  const starts = choice?.starts.filter((start) => start >= format.now) ?? [];
  // With only one start and one end, there is nothing to choose.
  if (!choice || starts.length + choice.ends.length < 3) return null;
  // A new booking replaces this one, and has only the purpose that is sent.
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
