// Tells a member that it has lost a booking, that a use was entered for it, or that its joint run was moved.
import { orThrow } from '@jointly/kernel';
import { mapAsync } from 'es-toolkit';
import { isRecent, loadActionTitle, type FindNews, type FoundNews, startOfNews } from '../../joint-actions/news';

const lostStatuses = ['DISPLACED', 'DECLINED', 'LAPSED', 'NO_SHOW'] as const;

export const newsOfBookings: FindNews = async (enterpriseId, models, viewer) => {
  const filter = { enterprise: enterpriseId, statuses: lostStatuses };
  const { entries } = await models.bookings.bookings({ first: 50, backward: true }, filter);
  const recentlyLostBookings = entries.filter(({ ending }) =>
    isRecent(orThrow(ending, 'the ending of a lost booking').at, models),
  );
  return mapAsync(
    recentlyLostBookings,
    async ({ id: version, assetId: subjectId, status, start: at }): Promise<FoundNews> => {
      const title = await loadActionTitle(subjectId, viewer, models);
      return {
        subjectId,
        title,
        became: status === 'NO_SHOW' ? 'BOOKING_MISSED' : 'BOOKING_LOST',
        version,
        at,
      };
    },
  );
};

export const newsOfEnteredUses: FindNews = async (member, models, viewer) => {
  const uses = await models.bookings.usesEnteredSince(startOfNews(models), member);
  return mapAsync(uses, async ({ id, assetId, start, end }): Promise<FoundNews> => {
    const title = await loadActionTitle(assetId, viewer, models);
    return { subjectId: assetId, title, became: 'USE_ENTERED', version: id, at: start, dueAt: end };
  });
};

export const newsOfRuns: FindNews = async (member, models) => {
  const movedRuns = await models.sharedAssets.runsMovedSince(startOfNews(models));
  const joinedRuns = movedRuns.filter(({ parts }) => parts.some(({ enterpriseId }) => enterpriseId === member));
  return joinedRuns.map(({ id, assetId, title, start, end, joiningEndsAt }) => {
    const version = [id, start, end, joiningEndsAt].join();
    return { subjectId: assetId, title, became: 'RUN_MOVED', version, at: start, dueAt: joiningEndsAt };
  });
};
