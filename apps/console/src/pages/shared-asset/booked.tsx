// Lists the coming bookings of a shared asset.
import { days } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { EmptyState, RowMenu, Table, Task, TaskCard } from '../../components';
import { joinWithCommas, joinWithDots } from '../../texts/join';
import { isStaff, type MemberVisit } from '../../visit';
import type { Asset } from './asset.query';
import { bookingsDocument, type Booking } from './booked.query';
import {
  ConfirmBooking,
  describeRelease,
  isToConfirm,
  MemberEntries,
  needsApproval,
  OfficerEntries,
} from './booking-forms';
import { describeSlot } from './times';
import { useAssetVisit } from './asset-visit';
import { ExchangeEntry, type ExchangesProps } from './exchanges';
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

/** Future bookings and places on the waiting list, with what can be done about each. */
export function Booked({ asset, bookings, toDo }: ExchangesProps & BookingListProps) {
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  const rows = bookings.filter(({ status }) => status !== 'DISPLACED');
  if (rows.length === 0 && !isStaff(visit)) return null;
  const isOfFirm = ({ enterprise }: Booking) => firm !== undefined && enterprise?.id === firm.id;
  const mayConfirm = (booking: Booking) => isOfFirm(booking) && isToConfirm(asset, booking);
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
          note: (booking) =>
            joinWithDots(format.span(booking), isOfFirm(booking) && describeRelease(visit, { asset, booking })),
        },
        member: showsOtherMembers && nameColumn(visit),
        pieces: rows.some((row) => row.pieces) && {
          label: t('change.field.pieces'),
          value: ({ pieces }) => pieces ?? 1,
        },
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
        step: rows.some(mayConfirm) && {
          label: t('common.nextStep'),
          cell: (booking) => mayConfirm(booking) && <ConfirmBooking booking={booking} />,
          place: 'end',
        },
      }}
      // The first column's value is made for sorting, so the menu gets a name of its own.
      menu={(booking) => (
        <RowMenu
          about={joinWithCommas(!isOfFirm(booking) && format.name(booking.enterprise), describeSlot(visit, booking))}
        >
          <ExchangeEntry asset={asset} toDo={toDo} bookingId={booking.id} />
          {isOfFirm(booking) ? (
            <MemberEntries asset={asset} booking={booking} />
          ) : (
            <OfficerEntries asset={asset} booking={booking} />
          )}
        </RowMenu>
      )}
    />
  );
}

/**
 * Lists the future bookings that were cancelled because the asset can't be used. Officers see which members they have
 * to tell.
 */
export function Displaced({ bookings }: BookingListProps) {
  const visit = useAssetVisit();
  const { t, format, firm } = visit;
  const displacedBookings = bookings.filter(({ status }) => status === 'DISPLACED');
  return (
    <TaskCard title={t('equipment.displaced.title')} note={t('equipment.displaced.help')} empty={false}>
      {displacedBookings.map(({ enterprise, ...slot }) => (
        <Task title={describeSlot(visit, slot)} note={enterprise?.id !== firm?.id && format.name(enterprise)} />
      ))}
    </TaskCard>
  );
}
