import { awardedOffer, demandPool, areBidsSealed, landedPrice, type Purchase } from '@jointly/domain';
import type { Invitation } from '@jointly/console-contract';

/**
 * The result as a supplier sees it, with the winning price per unit if the invitation promised to publish it. "OVER"
 * means that the purchase ended without a winner.
 */
export function resultFor(purchase: Purchase, supplierId: string): Pick<Invitation, 'result' | 'winningPrice'> {
  const { tender, status } = purchase;
  if (areBidsSealed(tender)) return { result: status === 'UNDERWAY' ? 'SEALED' : 'OVER' };
  const winner = awardedOffer(purchase);
  if (!winner) return { result: status === 'UNDERWAY' ? 'OPENED' : 'OVER' };
  const result = winner.supplierId === supplierId ? 'WON' : 'LOST';
  if (!purchase.tender?.tellsPrice) return { result };
  const pooledQuantity = demandPool(purchase).quantity;
  const winningPrice = landedPrice(winner, purchase, pooledQuantity);
  return { result, ...(winningPrice && { winningPrice }) };
}
