// The day of a trade is corrected after its billing.
import * as domain from '@jointly/domain';
import { paper, testAssociation } from '@jointly/domain/testing';
import { daysAfter, later, latest, earliest, type Instant } from '@jointly/kernel';
import { listEvents } from '../deeds/records';
import type { Play } from '../play';
import { saleOf } from './sale-state';

/** Waits, and picks another day between the order and now. */
function anyOtherDay(play: Play, day: Instant, orderedAt: Instant = day): Instant {
  play.wait(3);
  const otherDay = daysAfter(day, play.dice.pick([2, -2, 40, -40]));
  return earliest(latest(otherDay, orderedAt), later(play.now, -60_000));
}

export function correctDeliveryDay(play: Play, purchaseId: string): void {
  const { deliveries, confirmation }: domain.Purchase = play.world.state(
    domain.bulkPurchaseStream(testAssociation, purchaseId),
  );
  const [corrects, { quantity, freeQuantity, arrivedAt }] = play.dice.pick([...deliveries]);
  const delivery = { purchaseId, corrects, quantity, ...(freeQuantity && { freeQuantity }) };
  play.officer(domain.RecordDelivery, delivery, anyOtherDay(play, arrivedAt, confirmation?.orderedAt));
}

export function correctReceiptDay(play: Play, roundId: string): void {
  const receipts = listEvents(play.world, 'RoundReceiptRecorded').filter(({ data }) => data.roundId === roundId);
  const { data, occurredAt } = play.dice.pick(receipts.slice(-1));
  const order = listEvents(play.world, 'RoundOrderPlaced').find((event) => event.data.roundId === roundId);
  const arrivedAt = anyOtherDay(play, occurredAt, order?.occurredAt);
  play.officer(domain.RecordRoundReceipt, { roundId, lines: data.lines, arrivedAt });
}

export function correctWeighingDay(play: Play, saleId: string): void {
  const deliveries = [...saleOf(play, saleId).deliveries];
  const contract = listEvents(play.world, 'SaleContracted').find(({ data }) => data.saleId === saleId);
  const weighedAt = anyOtherDay(play, play.dice.pick(deliveries)[1].weighedAt, contract?.occurredAt);
  for (const [corrects, { enterpriseId, grade, quantity }] of play.dice.most(deliveries))
    play.officer(domain.RecordSaleDelivery, {
      saleId,
      corrects,
      enterpriseId,
      grade,
      quantity,
      weighedAt,
      evidence: paper,
    });
}

export function correctCampaignDay(play: Play, campaignId: string): void {
  const endings = listEvents(play.world, 'CampaignEnded').filter(({ data }) => data.campaignId === campaignId);
  const { data, occurredAt } = play.dice.pick(endings.slice(-1));
  const happenedAt = anyOtherDay(play, occurredAt, endings[0]?.occurredAt);
  play.officer(domain.EndCampaign, { campaignId, enterpriseIds: data.enterpriseIds, happenedAt });
}
