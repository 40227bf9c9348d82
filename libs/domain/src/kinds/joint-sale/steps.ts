// Lists the steps that people should take next in a sale.
import type { Instant } from '@jointly/kernel';
import { findShortMembers, hasAllGatePrices, isSent, poolValue } from './rules';
import { hasSomethingToShare } from './sharing';
import type { Sale } from './state';

/**
 * Lists the names of the mutations that are due, the most urgent first. A step that does not apply is `false`.
 * The step 'decide' is no mutation: it means that a proposal waits for a second person.
 */
export function listSaleSteps(sale: Sale, now: Instant): (string | false)[] {
  if (sale.status === 'CANCELLED') return [];
  if (sale.proposed) return ['decide'];
  return sale.contract ? stepsUnderContract(sale) : stepsBeforeContract(sale, now);
}

function stepsBeforeContract(sale: Sale, now: Instant) {
  const { offers, promises } = sale;
  // An offer is of no use once it has expired, or if it is below the least price of every member.
  const hasOffer = offers.some(
    (offer) =>
      offer.expiresAt > now && offer.deliveryDueAt > now && (promises.isEmpty() || poolValue(sale, offer).minor > 0),
  );
  return [
    !hasAllGatePrices(sale) && 'noteGatePrices',
    hasOffer ? 'proposeSaleContract' : 'recordSaleOffer',
    promises.isEmpty() && 'promiseToSell',
  ];
}

function stepsUnderContract(sale: Sale) {
  const { ended, deliveries, lots, words: unconfirmed } = sale;
  const shortMembers = ended ? [] : findShortMembers(sale);
  return [
    !ended && shortMembers.length === 0 && unconfirmed.isEmpty() && 'closeSaleDeliveries',
    lots.some(({ result, correctedContract }) => !result || !!correctedContract) && 'recordSaleLotResult',
    hasSomethingToShare(sale) && 'shareSaleProceeds',
    // A delivery that waits for confirmation is not recorded again.
    shortMembers.some((id) => !unconfirmed.some(({ enterpriseId }) => enterpriseId === id)) && 'recordSaleDelivery',
    // A lot waits for those confirmations, so that it is complete.
    unconfirmed.isEmpty() && deliveries.some((_delivery, id) => !isSent(sale, id)) && 'sendSaleLot',
    sale.open.some((count) => count > 0) && 'enterPayments',
  ];
}
