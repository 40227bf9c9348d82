// These commands replace a whole entry of a purchase, a shared asset or a sale. If one of the `fields` is left out, as
// by an older program, it keeps the value that `findEarlier` finds.
import { Decimal, later, latest, millisecondsBetween } from '@jointly/kernel';
import { BuyAtKnownPrice } from '../../kinds/bulk-purchase/known-price/buy';
import { ChangeTerms, RecordDelivery, RecordInvoice, type Terms } from '../../kinds/bulk-purchase';
import { prepaymentRefusal } from '../../kinds/bulk-purchase/commands/pooling/open';
import { RecordSaleLotResult } from '../../kinds/joint-sale';
import {
  ChangeAccessRules,
  DeclareHireBaseline,
  RecordAcquisition,
  RecordAssetCost,
  RecordPastUse,
  SetTariff,
  tariffAt,
} from '../../kinds/shared-asset';
import { ifExisting, keeps } from './keeping';

/**
 * Returns the earlier prepayment. If its date no longer fits the new deadline for commitments, it moves with it: a
 * prepayment that was due three days after the old deadline is due three days after the new one.
 */
function findFittingPrepayment({ prepayment, commitmentsCloseAt }: Terms, newTerms: Terms) {
  if (!prepayment || !prepaymentRefusal({ ...newTerms, prepayment })) return prepayment;
  const timeToPay = millisecondsBetween(commitmentsCloseAt, prepayment.dueAt);
  return { ...prepayment, dueAt: later(newTerms.commitmentsCloseAt, timeToPay) };
}

export const ofPurchases = [
  keeps(ChangeTerms, {
    fields: [
      'terms.packSize',
      'terms.prepayment',
      'terms.prepayment.waivedForGoodRecord',
      'terms.taxRate',
      'terms.freightTaxRate',
    ],
    findEarlier(purchase, { data }) {
      const terms = ifExisting(purchase)?.terms;
      return terms && { terms: { ...terms, prepayment: findFittingPrepayment(terms, data.terms) } };
    },
  }),
  keeps(BuyAtKnownPrice, {
    fields: ['taxRate', 'freightTaxRate'],
    findEarlier: (purchase) => ifExisting(purchase)?.terms,
  }),
  keeps(RecordDelivery, {
    fields: ['freeQuantity'],
    findEarlier(purchase, { data: { corrects = '', quantity } }) {
      const free = ifExisting(purchase)?.deliveries.get(corrects)?.freeQuantity;
      if (!free || quantity.value === '0') return undefined;
      // No more can be free than the corrected delivery has.
      return { freeQuantity: new Decimal(free.value).gt(quantity.value) ? quantity : free };
    },
  }),
  keeps(RecordInvoice, {
    fields: ['returned'],
    findEarlier(purchase, { data: { corrects = '', credits, lines } }) {
      const creditsGoods = credits !== undefined && lines.some(({ kind }) => kind === 'GOODS');
      return creditsGoods ? ifExisting(purchase)?.invoices.get(corrects) : undefined;
    },
  }),
];

export const ofAssets = [
  keeps(ChangeAccessRules, {
    fields: ['rules.isBilledAsBooked', 'rules.isInvoicedMonthly'],
    findEarlier: (asset) => ({ rules: ifExisting(asset)?.rules }),
  }),
  keeps(DeclareHireBaseline, {
    fields: ['includedTaxRate'],
    findEarlier(asset, { now, data: { basis, corrects } }) {
      const rates = ifExisting(asset)?.baselines.filter((rate) => rate.basis === basis);
      // A new price of hiring follows the latest one with the same basis.
      return corrects ? rates?.get(corrects) : rates?.maxBy((rate) => rate.verifiedAt ?? rate.correctsFrom ?? now);
    },
  }),
  keeps(SetTariff, {
    fields: ['taxRate'],
    findEarlier(state, { now, data: { corrects, startsAt = now } }) {
      const asset = ifExisting(state);
      return corrects
        ? asset?.tariffs.find(({ tariffId }) => tariffId === corrects)
        : asset && tariffAt(asset, latest(startsAt, now));
    },
  }),
  keeps(RecordAssetCost, {
    fields: ['reclaimedTax'],
    findEarlier: (asset, { data: { corrects = '' } }) => ifExisting(asset)?.costs.get(corrects),
  }),
  keeps(RecordPastUse, {
    fields: ['pieces'],
    findEarlier: (asset, { data: { corrects = '' } }) => ifExisting(asset)?.bookings.get(corrects),
  }),
  keeps(RecordAcquisition, {
    fields: ['donated'],
    findEarlier: (asset) => ifExisting(asset)?.recorded ?? ifExisting(asset)?.acquisition,
  }),
];

export const ofSales = [
  keeps(RecordSaleLotResult, {
    fields: ['exchange'],
    findEarlier(sale, { data }) {
      const lot = ifExisting(sale)?.lots.get(data.lotId);
      // A corrected contract may be in another currency.
      return data.accepted && !lot?.correctedContract ? lot?.result : undefined;
    },
  }),
];
