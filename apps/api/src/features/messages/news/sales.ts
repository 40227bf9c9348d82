// Tells those who promised goods that a sale has a buyer, a new last day or corrected terms, or was cancelled. Tells a
// member that its delivery was corrected.
// In each piece of news, `became` names what happened. `version` is the time of a change, so each change is told once.
import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

export const newsOfSales: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase: became, phaseSince, contract }) => {
    if (!isRecent(phaseSince, models) || (became !== 'CONTRACTED' && became !== 'CANCELLED')) return [];
    const [memberPart] = await models.jointSales.memberParts(subjectId, [member]);
    if (!memberPart?.promised.length) return [];
    return [{ subjectId, title, became, ...(contract && { dueAt: contract.deliveryDueAt }) }];
  });
};

export const newsOfSaleDates: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase, movedAt, contract }): Promise<FoundNews[]> => {
    if (!movedAt || !contract || phase === 'CANCELLED' || !isRecent(movedAt, models)) return [];
    const [memberPart] = await models.jointSales.memberParts(subjectId, [member]);
    const dueAt = contract.deliveryDueAt;
    return memberPart?.promised.length ? [{ subjectId, title, became: 'SALE_MOVED', version: movedAt, dueAt }] : [];
  });
};

export const newsOfSaleTerms: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(
    entries,
    async ({ id: subjectId, title, phase, termsCorrectedAt: version }): Promise<FoundNews[]> => {
      if (!version || phase === 'CANCELLED' || !isRecent(version, models)) return [];
      const [memberPart] = await models.jointSales.memberParts(subjectId, [member]);
      return memberPart?.promised.length ? [{ subjectId, title, became: 'SALE_TERMS_CORRECTED', version }] : [];
    },
  );
};

export const newsOfSaleDeliveries: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, deliveryCorrectedAt = null }): Promise<FoundNews[]> => {
    if (!isRecent(deliveryCorrectedAt, models)) return [];
    const [memberPart] = await models.jointSales.memberParts(subjectId, [member]);
    if (!memberPart?.correctedDelivery || !isRecent(memberPart.correctedDelivery.at, models)) return [];
    const { at: version, weighedAt: at, isRemoved } = memberPart.correctedDelivery;
    return [{ subjectId, title, became: isRemoved ? 'DELIVERY_REMOVED' : 'DELIVERY_CORRECTED', version, at }];
  });
};
