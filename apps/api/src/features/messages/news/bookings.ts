// Tells a member that it has lost a booking.
import { mapAsync } from 'es-toolkit';
import { isRecent, titleOf, type FindNews, type FoundNews } from '../../joint-actions/news';

const statuses = ['DISPLACED', 'DECLINED', 'LAPSED', 'NO_SHOW'] as const;

export const newsOfBookings: FindNews = async (enterpriseId, models, viewer) => {
  const only = { enterprise: enterpriseId, statuses };
  const { entries } = await models.bookings.bookings({ first: 50, backward: true }, only);
  const recent = entries.filter(({ ending }) => isRecent(ending!.at, models));
  return mapAsync(recent, async ({ id: version, assetId: subjectId, status, start: at }): Promise<FoundNews> => {
    const title = await titleOf(subjectId, viewer, models);
    return {
      subjectId,
      title,
      became: status === 'NO_SHOW' ? 'BOOKING_MISSED' : 'BOOKING_LOST',
      version,
      at,
    };
  });
};
