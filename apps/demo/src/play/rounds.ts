import { orThrow } from '@jointly/kernel';
import type { Progress } from '@jointly/terminal';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import { requireMember, type Cast } from '../founding';
import { baskets, pickUp, priceList, terms, wholesaler } from '../story/supplies';
import type { Money } from './questions';
import type { Proposing } from '../actor';

/**
 * The shoemakers agree on a wholesaler's prices. Their first round is billed. The second is open, and the first member
 * has no basket in it yet. The clock is not moved, so that the figures of the other stories stay as they are.
 */
export async function orderSupplies(cast: Cast, clock: ServerClock, progress: Progress): Promise<void> {
  progress.begin('Shoemakers order from a price list', 3);
  const agreementId = await agree(cast, clock, { supplier: wholesaler, code: 'CUIR', priceList, terms });
  const openRound = (number: number): Promise<string> => {
    const round = { agreementId, number, clusterId: cast.clusterId, closesAt: clock.in(5), pickUp };
    return cast.by.coordinator.create('openOrderRound', round, 'roundId');
  };
  progress.step();
  const firstRoundId = await openRound(1);
  await fillBaskets(cast, firstRoundId, [0, 1, 2, 3, 4, 5]);
  await placeOrder(cast, firstRoundId);
  await receiveAndBill(cast, firstRoundId, wholesaler, 'F-0412');
  progress.step();
  await fillBaskets(cast, await openRound(2), [1, 2, 3, 4]);
  progress.end();
}

interface SupplierOffer {
  readonly supplier: string;
  readonly code: string;
  /** The text of the price list as it is pasted from a spreadsheet, with semicolons between the columns. */
  readonly priceList: string;
  readonly terms: object;
}

/** Agrees on a supplier's prices for a year. @returns the id of the agreement */
export async function agree(
  { by: { coordinator, approver } }: Cast,
  clock: ServerClock,
  offer: SupplierOffer,
): Promise<string> {
  const { supplier: name, code, priceList: text } = offer;
  const supplierId = await coordinator.create('registerSupplier', { name }, 'supplierId');
  const priceListId = await coordinator.create('importPriceListFile', { supplierId, text }, 'priceListId');
  const prices = (column: string): string[] => listPrices(text, column);
  const proposal = await coordinator.do<Proposing & { agreementId: string }>(
    'proposeSupplyTerms',
    {
      supplierId,
      priceListId,
      code,
      terms: { ...offer.terms, expiresAt: clock.in(360) },
      evidence: paper(`Offer of ${name}`, ...prices('Price')),
      pricesAlone: { quotedAt: clock.now, evidence: paper('Prices in the shops', ...prices('Shop price')) },
    },
    'agreementId proposals { id }',
  );
  await approver.decide(proposal);
  return proposal.agreementId;
}

/** Lists each article of a price list with its price in this column, such as "Heels: 400". */
function listPrices(priceListText: string, column: string): string[] {
  const [header, ...rows] = priceListText.split('\n').map((row) => row.split(';'));
  const priceIndex = orThrow(header, 'the header of the price list').indexOf(column);
  const nameIndex = 1;
  // A row without a name is the heading of a group of articles.
  return rows.filter((row) => row[nameIndex]).map((row) => `${row[nameIndex]}: ${row[priceIndex]}`);
}

/**
 * These members fill their baskets. They do it one after another, since that order decides ties when goods are
 * allotted.
 */
async function fillBaskets(cast: Cast, roundId: string, memberIndexes: readonly number[]): Promise<void> {
  for (const index of memberIndexes) {
    const { by, enterpriseId } = requireMember(cast, index);
    const basket = orThrow(baskets[index], `the basket of member ${index}`);
    const lines = Object.entries(basket).map(([article, quantity]) => ({ article, quantity: `${quantity}` }));
    await by.do('setBasket', { roundId, enterpriseId, lines });
  }
}

/** Closes the round at once, and places its order with the supplier. */
export async function placeOrder({ by: { coordinator } }: Cast, roundId: string): Promise<void> {
  await coordinator.do('changeRoundDeadline', { roundId });
  await coordinator.do('placeRoundOrder', { roundId });
}

/**
 * Records the delivery and the supplier's invoice, and bills the members. The invoice has the agreed prices.
 * @param number the number of the invoice
 * @param lines the articles that arrive in another quantity than was ordered
 */
export async function receiveAndBill(
  { by }: Cast,
  roundId: string,
  supplier: string,
  number: string,
  lines?: readonly object[],
): Promise<void> {
  const { inspector, treasurer } = by;
  await inspector.do('recordRoundReceipt', { roundId, lines });
  const { billing } = await treasurer.read<{ billing: { supplierTotal: Money } }>(
    'query Total($id: ID!) { orderRound(id: $id) { billing { supplierTotal { amount currency } } } }',
    { id: roundId },
  );
  const total = billing.supplierTotal;
  const evidence = paper(`Invoice ${number}`, supplier, `Total: ${total.amount} ${total.currency}`);
  await treasurer.do('recordRoundInvoice', { roundId, number, total, evidence });
  await treasurer.do('billRound', { roundId });
}
