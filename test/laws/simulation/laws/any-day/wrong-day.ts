// An officer who types late leaves a trade's day at today, and corrects it after the billing.
import * as domain from '@jointly/domain';
import { paper } from '@jointly/domain/testing';
import type { Instant, JsonObject } from '@jointly/kernel';
import { cloneDeepWith } from 'es-toolkit';
import { listEvents } from '../../deeds/records';
import { saleOf } from '../../moves/sale-state';
import type { Play } from '../../play';

const stepsOfArrival = ['RecordDelivery', 'InspectDelivery', 'RecordRoundReceipt'];

/** Returns the input and the time of a command that is typed with the wrong day. */
export function withWrongDay(type: string, data: JsonObject, at: Instant, wrongDay: Instant) {
  const field = type.includes('Campaign') ? 'happenedAt' : 'weighedAt';
  return {
    data: cloneDeepWith(data, (_value, key) => (key === field ? wrongDay : undefined)),
    at: stepsOfArrival.includes(type) ? wrongDay : at,
  };
}

export function correctDay(play: Play, day: Instant): void {
  for (const { data } of listEvents(play.world, 'DeliveryRecorded')) {
    const { purchaseId, quantity, deliveryId: corrects } = data;
    play.officer(domain.RecordDelivery, { purchaseId, quantity, corrects }, day);
  }
  for (const { data } of listEvents(play.world, 'RoundReceiptRecorded'))
    play.officer(domain.RecordRoundReceipt, { roundId: data.roundId, lines: data.lines, arrivedAt: day });
  for (const { data } of listEvents(play.world, 'CampaignEnded').slice(-1)) {
    const { campaignId, enterpriseIds } = data;
    play.officer(domain.EndCampaign, { campaignId, enterpriseIds, happenedAt: day });
  }
  for (const { data } of listEvents(play.world, 'JointSaleOpened')) correctWeighings(play, data.saleId, day);
}

function correctWeighings(play: Play, saleId: string, weighedAt: Instant): void {
  const { deliveries, shared } = saleOf(play, saleId);
  const slip = { saleId, weighedAt, evidence: paper };
  for (const [corrects, { enterpriseId, grade, quantity }] of deliveries)
    play.officer(domain.RecordSaleDelivery, { ...slip, corrects, enterpriseId, grade, quantity });
  if (shared?.isFinal && !saleOf(play, saleId).shared) play.officer(domain.ShareSaleProceeds, { saleId });
}
