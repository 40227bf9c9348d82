// Lists the steps that people should take next in a sale.
import type { EnterpriseId, Instant } from '@jointly/kernel';
import { findShortMembers, hasAllGatePrices, isOfferValid, isSent, poolValue } from './rules';
import { hasSomethingToShare } from './sharing';
import { awaitsWeights, type Sale } from './state';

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
  const { offers, promises, knownBuyer } = sale;
  const hasUsableOffer = offers.some((offer) => {
    if (!isOfferValid(sale, offer, now)) return false;
    if (promises.isEmpty()) return offer.deliveryDueAt > now;
    const meetsLeastPriceOfAnyMember = poolValue(sale, offer).minor > 0;
    return meetsLeastPriceOfAnyMember;
  });
  if (knownBuyer && hasUsableOffer && hasAllGatePrices(sale)) {
    if (knownBuyer.promisesDueAt <= now && !sale.words.isEmpty()) return ['decide'];
    // The deadline proposes the contract. If nobody has promised anything by then, it can be moved.
    if (!knownBuyer.havePromisesEnded) return ['promiseToSell'];
    if (promises.isEmpty()) return ['correctSaleTerms'];
  }
  // "Gate prices" are what traders pay a member that sells alone.
  return [
    !hasAllGatePrices(sale) && 'noteGatePrices',
    hasUsableOffer ? 'proposeSaleContract' : 'recordSaleOffer',
    promises.isEmpty() && 'promiseToSell',
  ];
}

function stepsUnderContract(sale: Sale) {
  const { deliveries, lots, words: unconfirmedCommands } = sale;
  const haveDeliveriesEnded = sale.ended && !awaitsWeights(sale);
  const isAllConfirmed = unconfirmedCommands.isEmpty();
  const awaitsConfirmation = (member: EnterpriseId) =>
    unconfirmedCommands.some(({ enterpriseId }) => enterpriseId === member);
  const membersYetToDeliver = haveDeliveriesEnded ? [] : findShortMembers(sale);

  const canCloseDeliveries = !haveDeliveriesEnded && membersYetToDeliver.length === 0 && isAllConfirmed;
  const hasLotToBill = lots.some(({ result, correctedContract }) => !result || correctedContract !== undefined);
  // A delivery that waits for confirmation is not recorded again.
  const hasDeliveryToRecord = membersYetToDeliver.some((member) => !awaitsConfirmation(member));
  // A lot waits for those confirmations, so that it is complete.
  const hasLotToSend = isAllConfirmed && deliveries.some((_delivery, id) => !isSent(sale, id));
  const hasUnpaidItems = sale.open.some((openItemCount) => openItemCount > 0);
  return [
    canCloseDeliveries && 'closeSaleDeliveries',
    hasLotToBill && 'recordSaleLotResult',
    hasSomethingToShare(sale) && 'shareSaleProceeds',
    hasDeliveryToRecord && (sale.knownBuyer ? 'recordSaleDeliveries' : 'recordSaleDelivery'),
    sale.ended && hasDeliveryToRecord && !deliveries.isEmpty() && 'closeSaleDeliveries',
    hasLotToSend && 'sendSaleLot',
    hasUnpaidItems && 'enterPayments',
  ];
}
