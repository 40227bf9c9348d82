// Tells the members who take part that the required quality of goods, or a campaign's rule for sales, was edited.
// In each piece of news, `became` names what happened. `version` is the time of the edit, so each edit is told once.
import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';
import { hasPledged } from './fundings';

const phases = ['OPEN', 'POOLED', 'TENDERING', 'AWARDED', 'COMMITTING', 'ORDERED', 'DELIVERING', 'SETTLING'] as const;

export const newsOfPurchaseQuality: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases });
  return flatMapAsync(entries, async ({ id: subjectId, title, item }): Promise<FoundNews[]> => {
    const { qualityEditedAt: version } = (await models.bulkPurchases.purchase(subjectId)) ?? {};
    if (!version || !isRecent(version, models)) return [];
    const { demand, commitment } = (await models.bulkPurchases.participant(subjectId, member)) ?? {};
    // A member takes part with a binding commitment or, if it has made no commitment yet, with a demand.
    const takesPart = commitment ? commitment.status === 'BINDING' : Boolean(demand);
    return takesPart ? [{ subjectId, title, became: 'QUALITY_EDITED', version, wording: item.specification }] : [];
  });
};

export const newsOfSaleQuality: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(
    entries,
    async ({ id: subjectId, title, item, phase, qualityEditedAt: version }): Promise<FoundNews[]> => {
      if (!version || !isRecent(version, models) || phase === 'CANCELLED') return [];
      const [part] = await models.jointSales.memberParts(subjectId, [member]);
      const hasPromisedGoods = Boolean(part?.promised.length);
      return hasPromisedGoods
        ? [{ subjectId, title, became: 'QUALITY_EDITED', version, wording: item.specification }]
        : [];
    },
  );
};

export const newsOfSalesRules: FindNews = async (member, models) => {
  const { entries } = await models.campaigns.campaigns(wholeList);
  return flatMapAsync(entries, async (campaign): Promise<FoundNews[]> => {
    const { id: subjectId, title, salesRule: wording, salesRuleEditedAt: version, sales, ended } = campaign;
    if (!version || !isRecent(version, models) || ended === 'CANCELLED') return [];
    const takesPart =
      sales.some(({ enterpriseId }) => enterpriseId === member) ||
      (await models.fundings.ofAction(subjectId)).some((funding) => hasPledged(member, funding));
    return takesPart ? [{ subjectId, title, became: 'SALES_RULE_EDITED', version, wording }] : [];
  });
};

export const newsOfFairs: FindNews = async (member, models) => {
  const { entries } = await models.campaigns.campaigns(wholeList);
  return flatMapAsync(
    entries,
    async ({ id: subjectId, title, fairCorrectedAt: version, ended }): Promise<FoundNews[]> => {
      if (!version || !isRecent(version, models) || ended) return [];
      const hasJoined = (await models.fundings.ofAction(subjectId)).some((funding) => hasPledged(member, funding));
      return hasJoined ? [{ subjectId, title, became: 'FAIR_CORRECTED', version }] : [];
    },
  );
};
