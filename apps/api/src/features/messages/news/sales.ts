// Tells those who promised goods that a sale has a buyer, a new last day or corrected terms, or was cancelled. Tells a
// member that its delivery was corrected.
// In each piece of news, `became` names what happened. `version` is the time of a change, so each change is told once.
import { flatMapAsync } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import type { EnterpriseId } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

async function hasPromisedGoods(member: EnterpriseId, saleId: string, models: ReadModels): Promise<boolean> {
  const [memberPart] = await models.jointSales.memberParts(saleId, [member]);
  return Boolean(memberPart?.promised.length);
}

export const newsOfSales: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase, phaseSince, contract }) => {
    if (!isRecent(phaseSince, models)) return [];
    if (phase !== 'CONTRACTED' && phase !== 'CANCELLED') return [];
    if (!(await hasPromisedGoods(member, subjectId, models))) return [];
    return [{ subjectId, title, became: phase, ...(contract && { dueAt: contract.deliveryDueAt }) }];
  });
};

export const newsOfSaleDates: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase, movedAt, contract }): Promise<FoundNews[]> => {
    if (!contract || phase === 'CANCELLED') return [];
    if (!movedAt || !isRecent(movedAt, models)) return [];
    if (!(await hasPromisedGoods(member, subjectId, models))) return [];
    return [{ subjectId, title, became: 'SALE_MOVED', version: movedAt, dueAt: contract.deliveryDueAt }];
  });
};

export const newsOfSaleTerms: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase, termsCorrectedAt }): Promise<FoundNews[]> => {
    if (phase === 'CANCELLED') return [];
    if (!termsCorrectedAt || !isRecent(termsCorrectedAt, models)) return [];
    if (!(await hasPromisedGoods(member, subjectId, models))) return [];
    return [{ subjectId, title, became: 'SALE_TERMS_CORRECTED', version: termsCorrectedAt }];
  });
};

export const newsOfSaleDeliveries: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, deliveryCorrectedAt = null }): Promise<FoundNews[]> => {
    if (!isRecent(deliveryCorrectedAt, models)) return [];
    const [memberPart] = await models.jointSales.memberParts(subjectId, [member]);
    if (!memberPart?.correctedDelivery || !isRecent(memberPart.correctedDelivery.at, models)) return [];
    const { at: correctedAt, weighedAt, isRemoved } = memberPart.correctedDelivery;
    const became = isRemoved ? 'DELIVERY_REMOVED' : 'DELIVERY_CORRECTED';
    return [{ subjectId, title, became, version: correctedAt, at: weighedAt }];
  });
};

/** Members don't confirm their rows on a weighing sheet. So they are asked to look, also those that have no row. */
export const newsOfSaleWeights: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, weighingClosedAt }): Promise<FoundNews[]> => {
    if (!weighingClosedAt || !isRecent(weighingClosedAt, models)) return [];
    const [part] = await models.jointSales.memberParts(subjectId, [member]);
    const takesPart = part && part.promised.length + part.deliveries.length > 0;
    return takesPart ? [{ subjectId, title, became: 'SALE_WEIGHED', version: weighingClosedAt }] : [];
  });
};
