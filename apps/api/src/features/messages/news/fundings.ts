// Tells those who pledged money how the funding ended, or that its deadline or its target has changed.
// Only the funding of a trade fair has a `fixedPledge`, the one amount that members can pledge.
import { filterAsync, mapAsync } from 'es-toolkit';
import { isRecent, startOfNews, loadActionTitle, type FindNews } from '../../joint-actions/news';
import type { FundingDocument } from '@jointly/read-models';

export const hasPledged = (member: string, { pledges }: FundingDocument): boolean =>
  pledges.some(({ enterpriseId, status }) => enterpriseId === member && status !== 'WITHDRAWN');

export const newsOfFundings: FindNews = async (member, models, viewer) => {
  const endedFundings = await models.fundings.endedSince(startOfNews(models));
  const pledgedFundings = endedFundings.filter((funding) => hasPledged(member, funding));
  // A corrected fair replaces its funding, and has news of its own.
  const isReplaced = async ({ id, action, fixedPledge }: FundingDocument) =>
    fixedPledge && (await models.fundings.ofAction(action.id)).at(-1)?.id !== id;
  const toldFundings = await filterAsync(pledgedFundings, async (funding) => !(await isReplaced(funding)));
  return mapAsync(toldFundings, async ({ action, outcome, fixedPledge }) => {
    const fair = fixedPledge && (await models.campaigns.campaignsById([action.id]))[0]?.fair;
    return {
      subjectId: action.id,
      title: await loadActionTitle(action.id, viewer, models),
      became: outcome === 'FAILED' || outcome === 'CANCELLED' ? outcome : 'GOES_AHEAD',
      ...(fair && { place: fair.place, at: fair.heldAt }),
    };
  });
};

/**
 * Tells the members who pledged that the deadline of a funding was moved. Other members learn the new deadline from the
 * message that asks them to pledge.
 */
export const newsOfFundingDeadlines: FindNews = async (member, models, viewer) => {
  const movedFundings = (await models.fundings.open()).filter(
    (funding) => isRecent(funding.movedAt ?? null, models) && hasPledged(member, funding),
  );
  return mapAsync(movedFundings, async ({ action, closesAt }) => ({
    subjectId: action.id,
    title: await loadActionTitle(action.id, viewer, models),
    became: 'FUNDING_MOVED' as const,
    version: closesAt,
    dueAt: closesAt,
  }));
};

export const newsOfFundingTargets: FindNews = async (member, models, viewer) => {
  const correctedFundings = (await models.fundings.open()).filter(
    (funding) =>
      !funding.fixedPledge && isRecent(funding.targetCorrectedAt ?? null, models) && hasPledged(member, funding),
  );
  return mapAsync(correctedFundings, async ({ action, targetCorrectedAt: version = '' }) => ({
    subjectId: action.id,
    title: await loadActionTitle(action.id, viewer, models),
    became: 'TARGET_CORRECTED' as const,
    version,
  }));
};
