import { sumBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { kg, paper } from '@jointly/domain/testing';
import { sale } from '../moves/sale';
import type { Play } from '../play';
import { reason, type Ending } from './ending';
import { saleOf } from '../moves/sale-state';

function sendRest(play: Play, saleId: string): void {
  const { deliveries, lots } = saleOf(play, saleId);
  const sent = [...lots.values()].flatMap((lot) => lot.deliveries.map(({ deliveryId }) => deliveryId));
  const unsentIds = [...deliveries.keys()].filter((deliveryId) => !sent.includes(deliveryId));
  const rest = unsentIds.map((deliveryId) => ({ deliveryId }));
  if (rest.length > 0) play.officer(domain.SendSaleLot, { saleId, reference: 'Last waybill', deliveries: rest });
}

function settle(play: Play, saleId: string): void {
  play.officer(domain.CloseSaleDeliveries, { saleId });
  sendRest(play, saleId);
  for (const [lotId, { result, deliveries, correctedContract }] of saleOf(play, saleId).lots) {
    const accepted = kg(sumBy(deliveries, ({ quantity }) => Number(quantity.value)));
    if (!result || correctedContract)
      play.officer(domain.RecordSaleLotResult, { saleId, lotId, accepted, evidence: paper });
  }
  play.officer(domain.ShareSaleProceeds, { saleId });
}

export const saleEnding: Ending = {
  course: sale,
  findUnfinished(play, saleId) {
    const phase = domain.salePhase(saleOf(play, saleId));
    return phase === 'CLOSED' || phase === 'CANCELLED' ? undefined : `its phase is ${phase}`;
  },
  proceed: settle,
  callOff: (play, saleId) => play.officer(domain.CancelJointSale, { saleId, reason }),
};
