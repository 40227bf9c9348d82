// Finds the news for push notifications about a member's future bookings of equipment: that somebody else has
// confirmed, moved or released one. Mails and text messages don't have this news, and tell only of lost bookings.
import { mapAsync, uniqBy } from 'es-toolkit';
import type { News } from '@jointly/console-contract';
import type { BookingDocument } from '@jointly/read-models';
import { loadActionTitle, type FindNews } from '../joint-actions/news';

const toldStatuses: readonly string[] = ['REQUESTED', 'CONFIRMED', 'RELEASED'];

/** Moving a booking releases it and requests a new one in the same command. This says whether two are such a pair. */
const isMovedTo = ({ releasedIn }: BookingDocument, { requestedIn }: BookingDocument): boolean =>
  Boolean(releasedIn?.commandId) && releasedIn?.commandId === requestedIn?.commandId;

/** @param reader the person to notify, who is not told of a move or a release of their own */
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
    // News with the same `version` is told once. So the approval of a whole series of bookings is one piece of news.
    const version = (became === 'BOOKING_CONFIRMED' && booking.seriesId) || booking.id;
    return became ? { subjectId: booking.assetId, became, version, at: booking.start } : [];
  });
  return mapAsync(
    uniqBy(changes, ({ version }) => version),
    async (change) => ({ ...change, title: await loadActionTitle(change.subjectId, viewer, models) }),
  );
};
