import { uniq } from 'es-toolkit';
import { indexBy, type EnterpriseId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { bookingEntry } from './entries';
import type { Feed } from './ics';
import { windowAround } from './window';
import { loadTranslator } from './language';

/** The most bookings that a feed reads. The limit is ample, since a series of repeated bookings has at most 300. */
const maxEntries = 5_000;

/** An enterprise's bookings of all assets, each with the name of its asset. */
export async function enterpriseFeed(id: string, models: ReadModels): Promise<Feed | undefined> {
  const { association } = models;
  const [enterprise] = await models.directory.enterprisesById([id]);
  if (!enterprise) return undefined;
  const filter = { enterprise: id as EnterpriseId, period: windowAround(models.clock.now()) };
  const { entries } = await models.bookings.bookings({ first: maxEntries }, filter);
  const shownBookings = entries.filter(({ status }) => status !== 'WAITLISTED');
  const assetIds = uniq(shownBookings.map(({ assetId }) => assetId));
  const assets = indexBy(await models.sharedAssets.assetsById(assetIds), 'id');
  const events = shownBookings.map((booking) =>
    bookingEntry(booking, assets.get(booking.assetId)?.title ?? booking.assetId),
  );
  // If the enterprise's name was erased, the calendar is called "Bookings".
  const t = await loadTranslator(models);
  return { association, name: models.name(enterprise.name) ?? t('calendar.defaultName'), events };
}
