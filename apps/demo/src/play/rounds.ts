import type { Progress } from '@jointly/terminal';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import type { Cast } from '../founding';
import { baskets, pickUp, priceList, terms, wholesaler } from '../story/supplies';

/**
 * The shoemakers agree on a wholesaler's prices. Their first round is billed. The second is open, and the first member
 * has no basket in it yet. The clock stands still, so that no figure of the other stories ages.
 */
export async function orderSupplies(cast: Cast, clock: ServerClock, progress: Progress): Promise<void> {
  progress.begin('Shoemakers order from a price list', 3);
  const agreementId = await agree(cast, clock);
  const open = (number: number): Promise<string> => {
    const round = { agreementId, number, clusterId: cast.clusterId, closesAt: clock.in(5), pickUp };
    return cast.by.coordinator.create('openOrderRound', round, 'roundId');
  };
  progress.step();
  const first = await open(1);
  await fillBaskets(cast, first, [0, 1, 2, 3, 4, 5]);
  await orderAndBill(cast, first);
  progress.step();
  await fillBaskets(cast, await open(2), [1, 2, 3, 4]);
  progress.end();
}

async function agree({ by: { coordinator, approver } }: Cast, clock: ServerClock): Promise<string> {
  const supplierId = await coordinator.create('registerSupplier', { name: wholesaler }, 'supplierId');
  const priceListId = await coordinator.create('importPriceListFile', { supplierId, text: priceList }, 'priceListId');
  const proposed = await coordinator.do<{ agreementId: string; proposals: { id: string }[] }>(
    'proposeSupplyTerms',
    {
      supplierId,
      priceListId,
      code: 'CUIR',
      terms: { ...terms, expiresAt: clock.in(180) },
      evidence: paper(`Offer of ${wholesaler}`),
      pricesAlone: { quotedAt: clock.now, evidence: paper('Prices in the shops') },
    },
    'agreementId proposals { id }',
  );
  await approver.decide(proposed);
  return proposed.agreementId;
}

/** Members fill their baskets one after another, since that order decides ties. */
async function fillBaskets({ members }: Cast, roundId: string, places: readonly number[]): Promise<void> {
  for (const place of places) {
    const { by, enterpriseId } = members[place]!;
    const lines = Object.entries(baskets[place]!).map(([article, quantity]) => ({ article, quantity: `${quantity}` }));
    await by.do('setBasket', { roundId, enterpriseId, lines });
  }
}

/** Everything arrives as ordered, and the invoice has the agreed prices. */
async function orderAndBill({ by: { coordinator, inspector, treasurer } }: Cast, roundId: string): Promise<void> {
  await coordinator.do('changeRoundDeadline', { roundId });
  await coordinator.do('placeRoundOrder', { roundId });
  await inspector.do('recordRoundReceipt', { roundId });
  const { orderRound } = await treasurer.ask<{ orderRound: { billing: { supplierTotal: object } } }>(
    'query Total($id: ID!) { orderRound(id: $id) { billing { supplierTotal { amount currency } } } }',
    { id: roundId },
  );
  const total = orderRound.billing.supplierTotal;
  await treasurer.do('recordRoundInvoice', { roundId, number: 'F-0412', total, evidence: paper('Invoice F-0412') });
  await treasurer.do('billRound', { roundId });
}
