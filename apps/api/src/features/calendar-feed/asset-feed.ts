import type { Secrets } from '@jointly/privacy';
import type { CalendarEntry } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { blockEntry, bookingEntry, takenEntry } from './entries';
import type { Feed, FeedEvent } from './ics';
import { windowAround } from './window';
import { loadTranslator } from './language';

/**
 * Builds the calendar feed of a shared asset. The bookings of the viewer's own enterprises are shown with their status.
 * Other members' bookings show only that the time is taken. Their ids and their status are hidden.
 */
export async function assetFeed(
  viewer: Viewer,
  id: string,
  models: ReadModels,
  secrets: Pick<Secrets, 'feedEntry'>,
): Promise<Feed | undefined> {
  const { association } = viewer;
  const asset = await models.sharedAssets.asset(id);
  if (!asset) return undefined;
  const now = models.clock.now();
  const takenTimes = await models.sharedAssets.calendar(id, windowAround(now), now);
  const ownEnterprises = await viewer.ownEnterprises();
  const t = await loadTranslator(models);
  const toFeedEvent = (entry: CalendarEntry): FeedEvent => {
    // An entry without an enterprise is not a booking, but a downtime, for example.
    if (!entry.enterpriseId) return blockEntry(entry, now, t);
    if (ownEnterprises.includes(entry.enterpriseId)) return bookingEntry(entry, t('calendar.ownBooking'));
    // `feedEntry` derives an id from the booking's id, so that the real id stays hidden.
    return takenEntry(secrets.feedEntry(association, entry.id), entry, t);
  };
  return { association, name: asset.title, events: takenTimes.map(toFeedEvent) };
}
