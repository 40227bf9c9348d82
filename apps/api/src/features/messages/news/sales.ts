// Tells those who promised goods that a sale has a buyer, or was cancelled.
import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews } from '../../joint-actions/news';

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
