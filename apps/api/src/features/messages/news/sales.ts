// Tells those who promised goods that a sale has a buyer or a new last day, or was cancelled.
import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

export const newsOfSales: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase: became, phaseSince, contract }) => {
    if (!isRecent(phaseSince, models) || (became !== 'CONTRACTED' && became !== 'CANCELLED')) return [];
    const [part] = await models.jointSales.memberParts(subjectId, [member]);
    return part?.promised.length
      ? [{ subjectId, title, became, ...(contract && { dueAt: contract.deliveryDueAt }) }]
      : [];
  });
};

export const newsOfSaleDates: FindNews = async (member, models) => {
  const { entries } = await models.jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase, movedAt, contract }): Promise<FoundNews[]> => {
    if (!movedAt || !contract || phase === 'CANCELLED' || !isRecent(movedAt, models)) return [];
    const [part] = await models.jointSales.memberParts(subjectId, [member]);
    const dueAt = contract.deliveryDueAt;
    return part?.promised.length ? [{ subjectId, title, became: 'SALE_MOVED', version: movedAt, dueAt }] : [];
  });
};
