// Tells those who pledged money how the funding ended.
import { mapAsync } from 'es-toolkit';
import { startOfNews, titleOf, type FindNews } from '../../joint-actions/news';

export const newsOfFundings: FindNews = async (member, models, viewer) => {
  const pledgedTo = (await models.fundings.endedSince(startOfNews(models))).filter(({ pledges }) =>
    pledges.some(({ enterpriseId, status }) => enterpriseId === member && status !== 'WITHDRAWN'),
  );
  return mapAsync(pledgedTo, async ({ action, outcome }) => ({
    subjectId: action.id,
    title: await titleOf(action.id, viewer, models),
    became: outcome === 'FAILED' || outcome === 'CANCELLED' ? outcome : 'GOES_AHEAD',
  }));
};
