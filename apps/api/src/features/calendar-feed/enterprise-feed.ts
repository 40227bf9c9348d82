import { uniq } from 'es-toolkit';
import type { EnterpriseId } from '@jointly/kernel';
import type { BookingDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { bookingEntry } from './entries';
import type { Feed } from './ics';
import { windowAround } from './window';
import { loadTranslator } from './language';

/** No enterprise has more bookings in the period of a feed: a whole series has at most 300. */
const maxEntries = 5_000;

/** An enterprise's bookings of all assets, each with the name of its asset. */
export async function enterpriseFeed(viewer: Viewer, id: string, models: ReadModels): Promise<Feed | undefined> {
  const { association } = viewer;
  const [enterprise] = await models.directory.enterprisesById([id]);
  if (!enterprise) return undefined;
  const only = { enterprise: id as EnterpriseId, period: windowAround(models.clock.now()) };
  const { entries } = await models.bookings.bookings({ first: maxEntries }, only);
  const shownBookings = entries.filter(({ status }) => status !== 'WAITLISTED');
  const titles = await loadAssetTitles(shownBookings, models);
  const events = shownBookings.map((booking) => bookingEntry(booking, titles.get(booking.assetId) ?? booking.assetId));
  // If the enterprise's name was erased, the calendar is called "Bookings" (`all`).
  const t = await loadTranslator(models);
  return { association, name: models.name(enterprise.name) ?? t('calendar.defaultName'), events };
}

async function loadAssetTitles(bookings: readonly BookingDocument[], models: ReadModels) {
  const ids = uniq(bookings.map(({ assetId }) => assetId));
  const assets = await models.sharedAssets.assetsById(ids);
  return new Map(assets.map((asset) => [asset.id, asset.title]));
}
