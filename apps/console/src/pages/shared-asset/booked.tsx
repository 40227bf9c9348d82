import { entriesFor } from '../../api/all';
import type { Table } from '../../download';
import { MutationForm, EvidenceField } from '../../forms';
import type { MemberVisit } from '../../visit';
import { bookingsDocument, type Asset } from './asset.query';
import { choiceIn } from './hours';
import { isCoordinator } from './on-behalf';
import { Times } from './times';

interface Parts {
  readonly visit: MemberVisit;
  readonly asset: Asset;
}

type Booking = Asset['bookings']['nodes'][number];

/** All future bookings, for a spreadsheet. */
export async function bookingsTable({ visit, asset }: Parts, from: string): Promise<Table | undefined> {
  const { t, format, address } = visit;
  const ask = async (after: string) =>
    (await visit.query(bookingsDocument, { id: asset.id, from, after })).sharedAsset?.bookings;
  const all = (await entriesFor(address, asset.bookings, ask)).filter(({ status }) => currentStatuses.has(status));
  if (all.length === 0) return undefined;
  return {
    name: asset.title,
    head: [
      t('purchase.fields.member'),
      t('equipment.booking.from'),
      t('equipment.booking.until'),
      t('equipment.cost', { currency: asset.currency }),
    ],
    rows: all.map(({ enterprise, start, end, expectedCharge }) => [
      enterprise?.name,
      ...[start, end].map((moment) => `${format.field(moment)} ${format.time(moment)}`),
      expectedCharge && Number(expectedCharge.amount),
    ]),
  };
}

const currentStatuses = new Set(['REQUESTED', 'HELD', 'CONFIRMED', 'WAITLISTED']);

/** Future bookings and places on the waiting list, with what can be done about each. */
export function Booked({ visit, asset }: Parts) {
  const { t, format, firm } = visit;
  const currentBookings = asset.bookings.nodes.filter(({ status }) => currentStatuses.has(status));
  if (currentBookings.length === 0) return null;
  return (
    <section>
      <h2>{t('equipment.booking.listTitle')}</h2>
      <ul class="todo">
        {currentBookings.map((booking) => (
          <li>
            <div>
              <p>{format.weekday(booking.start)}</p>
              <b>{format.span(booking)}</b>
              <p class="small">
                {booking.enterprise?.id !== firm?.id && `${booking.enterprise?.name ?? ''} `}
                {booking.status === 'WAITLISTED' ? t('equipment.booking.onWaitingList') : costOf(visit, booking)}
              </p>
              {needsApproval(asset, booking) && <p class="small">{t('people.awaitingApproval')}</p>}
            </div>
            {firm && booking.enterprise?.id === firm.id ? (
              <Actions visit={visit} asset={asset} booking={booking} />
            ) : (
              booking.enterprise && isCoordinator(visit) && <GiveBackOnPaper visit={visit} booking={booking} />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Future bookings that ended because the asset can't be used. Officers see whom they have to tell. */
export function Displaced({ visit, asset }: Parts) {
  const { t, format, firm } = visit;
  const displaced = asset.bookings.nodes.filter(({ status }) => status === 'DISPLACED');
  if (displaced.length === 0) return null;
  return (
    <section>
      <h2>{t('equipment.displaced.title')}</h2>
      <p class="small">{t('equipment.displaced.help')}</p>
      <ul class="rows">
        {displaced.map(({ enterprise, ...booked }) => (
          <li>
            {enterprise?.id !== firm?.id && `${enterprise?.name ?? t('common.erasedName')}, `}
            {format.weekday(booked.start)}, {format.span(booked)}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Whether a custodian or a coordinator still has to approve the booking. */
const needsApproval = ({ rules }: Asset, { status }: Booking): boolean =>
  status === 'REQUESTED' || (status === 'HELD' && rules.approval === 'REQUIRED');

const costOf = ({ t, format }: MemberVisit, { expectedCharge, cutOffAt }: Booking): string =>
  [
    expectedCharge && `${format.money(expectedCharge)}.`,
    cutOffAt > format.now &&
      t('equipment.booking.freeCancellation', { day: format.weekday(cutOffAt), time: format.time(cutOffAt) }),
  ]
    .filter(Boolean)
    .join(' ');

/**
 * What the member can do with its booking. One from the waiting list is held until the member confirms it or, if
 * bookings need approval, until it is approved.
 */
function Actions({ visit, asset, booking }: Parts & { readonly booking: Booking }) {
  const { t } = visit;
  const ids = { bookingId: booking.id };
  return (
    <>
      {booking.status === 'HELD' && !needsApproval(asset, booking) && (
        <MutationForm mutation="confirmBooking" values={ids}>
          <button class="do">{t('equipment.booking.accept')}</button>
        </MutationForm>
      )}
      <MutationForm mutation="releaseBooking" values={ids}>
        <button>
          {booking.status === 'WAITLISTED' ? t('equipment.booking.leaveWaitingList') : t('equipment.booking.cancel')}
        </button>
      </MutationForm>
      {booking.status !== 'WAITLISTED' && <Change visit={visit} asset={asset} booking={booking} />}
    </>
  );
}

/** Gives a member's booking back for it, with the paper that the member signed. */
function GiveBackOnPaper({ visit: { t }, booking }: { readonly visit: MemberVisit; readonly booking: Booking }) {
  return (
    <details class="plain">
      <summary>{t('equipment.booking.cancel')}</summary>
      <MutationForm mutation="releaseBooking" values={{ bookingId: booking.id }} class="line">
        <EvidenceField label={t('equipment.onBehalf.paper')} required />
        <button>{t('equipment.booking.cancel')}</button>
      </MutationForm>
    </details>
  );
}

/** Keeps a shorter part of a booking, if it is long enough to have one. */
function Change({ visit, asset: { rules, timeZone }, booking }: Parts & { readonly booking: Booking }) {
  const { t, format } = visit;
  // The shorter part has to begin and to end within the booking.
  const choice = choiceIn(booking, booking, rules, timeZone);
  const starts = choice?.starts.filter((start) => start >= format.now) ?? [];
  // With only one start and one end, there is nothing to choose.
  if (!choice || starts.length + choice.ends.length < 3) return null;
  return (
    <details class="plain">
      <summary>{t('equipment.booking.shorten')}</summary>
      <MutationForm mutation="changeBooking" values={{ bookingId: booking.id }} class="line">
        <Times visit={visit} of={{ starts, ends: choice.ends }} end={booking.end} />
        <button>{t('equipment.booking.submitShorter')}</button>
      </MutationForm>
    </details>
  );
}
