// Records and corrects buyers' offers.
import { isEqual } from 'es-toolkit';
import { accept, Decimal, described, firstRefusal, ifSet, optional, type Command } from '@jointly/kernel';
import {
  coordinatorsOnly,
  requiresRole,
  supplierIsActive,
  type AssociationLookups,
  type SupplierLookups,
  type PolicyOn,
} from '../../../authority';
import { withSupplier } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema } from '../../../framework/schemas';
import { amountRefusal } from '../../../joint-action/amounts';
import { evidenceSchema } from '../../../parts/evidence';
import { newSaleOfferFields, type JointSaleEvent, type PriceList } from '../events';
import { refusal } from '../refusals';
import { arePrices, changesOnlyPrices, mayBeApprovedLate, poolValue, type SaleRule } from '../rules';
import type { Offer, Sale } from '../state';
import { contractProposedEvent } from './contract';
import { saleCommand } from './sale-command';

const buyerIsActive: PolicyOn<SupplierLookups> = (...args) => {
  const supplierRefusal = supplierIsActive(...args);
  return supplierRefusal && { ...supplierRefusal, field: 'buyerId' };
};

const mayRecordOffers: readonly PolicyOn<AssociationLookups & SupplierLookups>[] = [
  requiresRole('COORDINATOR', 'CDA'),
  buyerIsActive,
];

/** An offer's dates must be in the future, unless it withdraws an offer or corrects only the contract's prices. */
const isInTheFuture: SaleRule<Offer & { readonly corrects?: string }> = (sale, { data, now }) => {
  // An offer can be withdrawn after it has expired.
  const isWithdrawal = data.prices.length === 0;
  if (isWithdrawal) return undefined;
  const correctsSameBuyer = data.corrects === data.buyerId;
  if (correctsSameBuyer && changesOnlyPrices(sale, data)) return undefined;
  const keepsDay = sale.offers.get(data.corrects ?? '')?.deliveryDueAt === data.deliveryDueAt;
  if (keepsDay && mayBeApprovedLate(sale, data)) return undefined;
  if (data.deliveryDueAt <= now) return refusal('DEADLINE_PASSED', { field: 'deliveryDueAt' });
  return data.expiresAt <= now ? refusal('OFFER_EXPIRED', { field: 'expiresAt' }) : undefined;
};

/**
 * Checks the correction of an offer. `corrects` is the id of the buyer whose offer was wrong. If a contract rests on
 * that offer, the correction proposes the contract again, which only a coordinator may do.
 */
const canCorrectOffer: SaleRule<PriceList & { readonly corrects?: string }, AssociationLookups> = (
  sale,
  command,
  known,
) => {
  const { corrects } = command.data;
  if (corrects === undefined) return undefined;
  if (!sale.offers.has(corrects)) return noSuch('offer', 'corrects');
  const latestContract = sale.proposed ?? sale.contract;
  if (latestContract?.buyerId !== corrects) return undefined;
  const value = new Decimal(poolValue(sale, command.data).minor);
  return firstRefusal(coordinatorsOnly, command, sale, known) ?? amountRefusal(value, 'prices');
};

const contractTerms = ({ buyerId, prices, exchange, deliveryDueAt }: Omit<Offer, 'expiresAt'>) => [
  buyerId,
  prices,
  exchange,
  deliveryDueAt,
];

/**
 * Proposes a contract from the corrected offer, if the proposed or approved contract rests on the wrong offer. A
 * contract that waits for approval is rejected. An approved contract stands until the new one is approved.
 */
function proposeAgain(
  sale: Sale,
  offer: Offer,
  { id, data }: Command<{ readonly corrects?: string }>,
): JointSaleEvent[] {
  const { saleId, proposed, contract } = sale;
  const wrongOfferBuyerId = data.corrects;
  const latestContract = proposed ?? contract;
  if (wrongOfferBuyerId === undefined || latestContract?.buyerId !== wrongOfferBuyerId) return [];
  const reason = 'The offer was corrected.';
  // The new proposal corrects the approved contract. If it replaces a waiting proposal, it corrects whatever that
  // proposal corrected, which may be nothing.
  const correctedContractId = proposed ? proposed.corrects : contract?.contractId;
  const isApprovedAlready = contract !== undefined && isEqual(contractTerms(contract), contractTerms(offer));
  const needsNewContract = !isApprovedAlready && poolValue(sale, offer).minor > 0;
  const events: JointSaleEvent[] = [];
  if (proposed)
    events.push({ type: 'SaleContractRejected', data: { saleId, contractId: proposed.contractId, reason } });
  if (needsNewContract)
    events.push(contractProposedEvent(sale, { ...offer, ...ifSet({ corrects: correctedContractId }) }, id, reason));
  return events;
}

export const RecordSaleOffer = saleCommand({
  type: 'RecordSaleOffer',
  description:
    'A coordinator records a buyer’s price list by grade. It replaces the buyer’s earlier offer; without prices, that offer is withdrawn. One person is enough: prices count only once another person approves them.',
  fields: {
    ...newSaleOfferFields,
    evidence: described(evidenceSchema, 'The offer as it was received.'),
    corrects: optional(
      idSchema,
      'The buyer for whom a wrong offer was recorded. This one replaces it, and a contract that rests on it is proposed again. Its approval bills the lots and credits the advances again.',
    ),
  },
  // Buyers are entered among the suppliers.
  lookups: ({ association, data }) => withSupplier({ association, data: { ...data, supplierId: data.buyerId } }),
  allowed: mayRecordOffers,
  rules: [isInTheFuture, arePrices(), canCorrectOffer],
  decide: (command, sale) => {
    const { exchange, corrects, evidence, ...terms } = command.data;
    const isForeign = terms.prices[0]?.unitPrice.currency !== sale.currency;
    const offer = { ...terms, ...(exchange && isForeign && { exchange }) };
    const events: JointSaleEvent[] = [];
    // An offer without prices withdraws the one that was recorded for the wrong buyer.
    if (corrects && corrects !== offer.buyerId)
      events.push({ type: 'SaleOfferRecorded', data: { ...terms, buyerId: corrects, prices: [], evidence } });
    events.push({ type: 'SaleOfferRecorded', data: { ...offer, evidence } });
    return accept(...events, ...proposeAgain(sale, offer, command));
  },
});
