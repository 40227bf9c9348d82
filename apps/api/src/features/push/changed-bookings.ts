// Tells a member what others have done with its coming bookings. Mails and text messages tell only of lost bookings.
import { mapAsync, uniqBy } from 'es-toolkit';
import type { News } from '@jointly/console-contract';
import type { BookingDocument } from '@jointly/read-models';
import { loadActionTitle, type FindNews } from '../joint-actions/news';

const toldStatuses: readonly string[] = ['REQUESTED', 'CONFIRMED', 'RELEASED'];

const isMovedTo = ({ releasedIn }: BookingDocument, { requestedIn }: BookingDocument): boolean =>
  Boolean(releasedIn?.commandId) && releasedIn?.commandId === requestedIn?.commandId;

function chooseNews(
  booking: BookingDocument,
  ownBookings: readonly BookingDocument[],
  reader: string,
): News['became'] | undefined {
  const { status, releasedIn, requestedIn, confirmedBy } = booking;
  if (status === 'RELEASED') {
    const isByOthers = releasedIn !== undefined && releasedIn.actor !== reader;
    return isByOthers && !ownBookings.some((later) => isMovedTo(booking, later)) ? 'BOOKING_RELEASED' : undefined;
  }
  if (confirmedBy === 'APPROVAL') return 'BOOKING_CONFIRMED';
  return requestedIn?.actor !== reader && ownBookings.some((former) => isMovedTo(former, booking))
    ? 'BOOKING_MOVED'
    : undefined;
}

export const newsOfChangedBookings: FindNews = async (enterprise, models, viewer) => {
  const { entries } = await models.bookings.bookings({ first: 100, backward: true }, { enterprise });
  const coming = entries.filter(({ start, status }) => start > models.clock.now() && toldStatuses.includes(status));
  const changes = coming.flatMap((booking) => {
    const became = chooseNews(booking, entries, viewer.person);
    // A series that is approved as a whole is told once.
    const version = (became === 'BOOKING_CONFIRMED' && booking.seriesId) || booking.id;
    return became ? { subjectId: booking.assetId, became, version, at: booking.start } : [];
  });
  return mapAsync(
    uniqBy(changes, ({ version }) => version),
    async (change) => ({ ...change, title: await loadActionTitle(change.subjectId, viewer, models) }),
  );
};
