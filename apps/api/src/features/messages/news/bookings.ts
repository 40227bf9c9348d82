// Tells a member that it has lost a booking, that a use was entered for it, or that its joint run was moved.
import { mapAsync } from 'es-toolkit';
import { isRecent, titleOf, type FindNews, type FoundNews, startOfNews } from '../../joint-actions/news';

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

export const newsOfEnteredUses: FindNews = async (member, models, viewer) =>
  mapAsync(
    await models.bookings.usesEnteredSince(startOfNews(models), member),
    async ({ id: version, assetId: subjectId, start: at, end: dueAt }): Promise<FoundNews> => {
      const title = await titleOf(subjectId, viewer, models);
      return { subjectId, title, became: 'USE_ENTERED', version, at, dueAt };
    },
  );

export const newsOfRuns: FindNews = async (member, models) =>
  (await models.sharedAssets.runsMovedSince(startOfNews(models)))
    .filter(({ parts }) => parts.some(({ enterpriseId }) => enterpriseId === member))
    .map(({ id, assetId: subjectId, title, start: at, end, joiningEndsAt: dueAt }) => {
      return { subjectId, title, became: 'RUN_MOVED', version: [id, at, end, dueAt].join(), at, dueAt };
    });
