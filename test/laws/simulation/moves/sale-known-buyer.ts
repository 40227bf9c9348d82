// The steps in which a sale to a known buyer differs from other sales.
import { sumBy } from 'es-toolkit';
import * as domain from '@jointly/domain';
import { etb, kg, paper, price, supplierId } from '@jointly/domain/testing';
import { buyerId, members } from '../founding';
import type { Play } from '../play';
import { receipt } from './record-statements';
import { saleOf } from './sale-state';

const grade = 'ordinary';

export const knownBuyerAt = (play: Play, unitPrice = price('2.6'), gatePrice = price('1.6')) => ({
  buyerId,
  prices: [{ grade, unitPrice }],
  evidence: paper,
  gatePrices: [{ grade, unitPrice: gatePrice }],
  comparedAt: play.now,
  ...(!play.dice.oneIn(4) && { comparisonEvidence: receipt }),
  promisesDueAt: play.inDays(0.01),
  deliveryDueAt: play.inDays(60),
});

/** Approves the sale's latest proposal of this kind, with further input. */
function approveLatest(play: Play, saleId: string, kind: string, input: object = {}): void {
  const proposal = play.world.log
    .map((event) => domain.lookUp(domain.allProposals.opened, event))
    .findLast((opened) => opened?.saleId === saleId && opened.kind === kind);
  if (proposal) play.decide({ ...proposal, data: { ...proposal.data, ...input } }, 'approve');
}

export function approveAtDeadline(play: Play, saleId: string): void {
  play.wait(0.01);
  approveLatest(play, saleId, 'AWARD');
}

/** Enters a sheet, which another officer confirms with the buyer's result. */
export function confirmWithResult(play: Play, saleId: string, sheet: object, accepted: number): void {
  play.interception = { type: 'RecordSaleDeliveries', instead: (data, send) => send(data, 'without approval') };
  const input = { saleId, deliveries: [], weighedAt: play.now, evidence: paper, ...sheet };
  if (play.officer(domain.RecordSaleDeliveries, input).refusal) return;
  approveLatest(play, saleId, 'CHANGE', {
    buyerResult: { lots: [{ grade, accepted: kg(accepted) }], evidence: receipt },
  });
}

/** Some members bring nothing, some have no row, and some have made no promise. The sheet may be typed late. */
export function weighOnSheet(play: Play, saleId: string): void {
  const weighedAt = play.now;
  const deliveries = play.dice
    .most(members.slice(0, 4))
    .map((enterpriseId) => ({ enterpriseId, grade, quantity: kg(play.dice.pick([100, 100, 61.5, 0])) }));
  const costs = [{ what: 'Transport', amount: etb(50), ...play.dice.maybe({ supplierId }) }];
  const sheet = { weighedAt, deliveries, costs, isLast: !play.dice.oneIn(4) };
  const weight = sumBy(deliveries, ({ quantity }) => Number(quantity.value));
  if (play.dice.oneIn(4) && saleOf(play, saleId).knownBuyer) play.wait(61);
  if (weight === 0 || play.dice.oneIn(3))
    play.officer(domain.RecordSaleDeliveries, { saleId, ...sheet, evidence: paper });
  else confirmWithResult(play, saleId, sheet, weight * play.dice.pick([1, 0.75]));
}
