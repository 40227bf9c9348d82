import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import type { Appointment, FindAppointments } from '../joint-actions/appointment';

/**
 * Finds the sales for a member's list "Coming up": those that have a contract, and for which the member has promised
 * goods but delivered none yet.
 */
export const findGoodsToDeliver: FindAppointments = async (member, { jointSales, clock }) => {
  const { entries } = await jointSales.sales(wholeList);
  return flatMapAsync(entries, async ({ id: subjectId, title, phase, contract }): Promise<Appointment[]> => {
    const isRunning = phase === 'CONTRACTED' || phase === 'COLLECTING';
    if (!isRunning || !contract || contract.deliveryDueAt <= clock.now()) return [];
    const [part] = await jointSales.memberParts(subjectId, [member]);
    const isAwaited = part && part.promised.length > 0 && part.deliveries.length === 0 && !part.isExcused;
    return isAwaited && part.dateStanding !== 'WITHDRAWN'
      ? [{ kind: 'DELIVERY', subjectId, title, at: contract.deliveryDueAt }]
      : [];
  });
};
