// Tells those who pledged money how the funding ended, or that its deadline or its target has changed.
import { mapAsync } from 'es-toolkit';
import { isRecent, startOfNews, loadActionTitle, type FindNews } from '../../joint-actions/news';
import type { FundingDocument } from '@jointly/read-models';

export const hasPledged = (member: string, { pledges }: FundingDocument): boolean =>
  pledges.some(({ enterpriseId, status }) => enterpriseId === member && status !== 'WITHDRAWN');

export const newsOfFundings: FindNews = async (member, models, viewer) => {
  const endedFundings = await models.fundings.endedSince(startOfNews(models));
  const pledgedTo = endedFundings.filter((funding) => hasPledged(member, funding));
  return mapAsync(pledgedTo, async ({ action, outcome }) => ({
    subjectId: action.id,
    title: await loadActionTitle(action.id, viewer, models),
    became: outcome === 'FAILED' || outcome === 'CANCELLED' ? outcome : 'GOES_AHEAD',
  }));
};

/** Only those who pledged are told. Other members are asked to pledge, and that request names the new deadline. */
export const newsOfFundingDeadlines: FindNews = async (member, models, viewer) => {
  const moved = (await models.fundings.open()).filter(
    (funding) => isRecent(funding.movedAt ?? null, models) && hasPledged(member, funding),
  );
  return mapAsync(moved, async ({ action, closesAt }) => ({
    subjectId: action.id,
    title: await loadActionTitle(action.id, viewer, models),
    became: 'FUNDING_MOVED' as const,
    version: closesAt,
    dueAt: closesAt,
  }));
};

export const newsOfFundingTargets: FindNews = async (member, models, viewer) => {
  const corrected = (await models.fundings.open()).filter(
    (funding) => isRecent(funding.targetCorrectedAt ?? null, models) && hasPledged(member, funding),
  );
  return mapAsync(corrected, async ({ action, targetCorrectedAt: version = '' }) => ({
    subjectId: action.id,
    title: await loadActionTitle(action.id, viewer, models),
    became: 'TARGET_CORRECTED' as const,
    version,
  }));
};
