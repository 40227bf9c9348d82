// Mediators of a dispute can lower a member's prepayment before the supplier's invoice has come, so their credit note
// has to assume a rate of tax. If the member's bill then has other rates, that note is cancelled and issued again.
//
// Example: 200 are taken off at an assumed 7 %, which is 13.08 of tax. The bill has 15 %, so the new note states 26.09.
import type { Static } from '@sinclair/typebox';
import { isEqual, pick } from 'es-toolkit';
import { Map } from 'immutable';
import { addMoney, negateMoney, partId, type Instant, type Money } from '@jointly/kernel';
import { isPrepayment } from '../accounts/state/item-ids';
import { buildDecisionContent, type GrossAmounts } from './decision-lines';
import type { DecisionInvoiced } from './events';

/**
 * A credit note or an invoice for a decision of mediators. `itemId` is its item on the member's account, and `undoes`
 * the item that it changes.
 */
type DecisionDocument = Static<typeof DecisionInvoiced.schema>;

/** `total` is what is left of the reduction. */
export type LoweredPrepayment = Omit<DecisionDocument, 'memberInvoice'> & { readonly total: Money };

/** By the id of the reduction's item on the member's account. */
export type LoweredPrepayments = Map<string, LoweredPrepayment>;

/** Notes a document that lowers a prepayment, or that takes such a reduction back. */
export function notePrepayment(lowered: LoweredPrepayments = Map(), document: DecisionDocument): LoweredPrepayments {
  const { undoes, itemId, memberInvoice } = document;
  const reduction = lowered.get(undoes);
  if (reduction) {
    const total = addMoney(reduction.total, memberInvoice.total);
    return total.minor === 0 ? lowered.delete(undoes) : lowered.set(undoes, { ...reduction, total });
  }
  const place = pick(document, ['action', 'enterpriseId', 'itemId', 'undoes']);
  return isPrepayment(undoes) ? lowered.set(itemId, { ...place, total: memberInvoice.total }) : lowered;
}

const billingPrefix = 'retaxed';

/** Whether the document is one of the two that give a credit note the rates of the bill. */
export const isRetaxing = ({ billingId }: { readonly billingId: string }): boolean =>
  billingId.startsWith(billingPrefix);

/** The id of the transfer that books a document's tax. Digits are added if the item has several documents. */
export function nameTaxTransfer({ itemId, memberInvoice }: DecisionDocument): string {
  const digits = isRetaxing(memberInvoice) ? Number.parseInt(memberInvoice.billingId.slice(-10), 16) : '';
  return `${itemId}_tax${digits}`;
}

/** The rates "0.20" and "0.2" are the same. */
const listTaxes = (total: Money, rates: GrossAmounts) =>
  buildDecisionContent(total, rates).taxes.map(({ rate, tax }) => [Number(rate), tax]);

/** The amounts at each rate of tax: as the credit note assumed them, and as the member's bill has them. */
interface Rates {
  readonly assumed: GrossAmounts;
  readonly billed: GrossAmounts;
}

/** Returns the two documents that give a reduction the rates of the bill, or none if its tax is right. */
export function reissueAtBilledRates(
  { total, ...place }: LoweredPrepayment,
  { assumed, billed }: Rates,
  { billingId, now }: { readonly billingId: string; readonly now: Instant },
): DecisionDocument[] {
  if (isEqual(listTaxes(total, assumed), listTaxes(total, billed))) return [];
  const build = (part: string, amount: Money, rates: GrossAmounts) => ({
    billingId: partId(billingPrefix, billingId, `${place.itemId} ${part}`),
    deliveredAt: now,
    dueAt: now,
    ...buildDecisionContent(amount, rates),
    total: amount,
  });
  return [
    { ...place, undoes: place.itemId, memberInvoice: build('cancelled', negateMoney(total), assumed) },
    { ...place, memberInvoice: build('issued again', total, billed) },
  ];
}
