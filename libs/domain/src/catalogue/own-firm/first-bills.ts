// An officer must not decide alone on something that favours their own firm. Most gains show up as a lower debt on an
// account. But a first bill that is too low lowers no debt, since nothing was owed before it. This file finds the
// members who may gain by such a bill, by comparing the bill with what was agreed.
import { Decimal, lookUpFurther, type EnterpriseId } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../authority';
import { getOrThrow } from '../../framework/get-or-throw';
import { priceListStream } from '../../framework/streams';
import { agreedAndInvoiced } from '../../kinds/bulk-purchase/rules/contract';
import type { Purchase } from '../../kinds/bulk-purchase/state/purchase';
import { getRoundArticles } from '../../kinds/order-round/extras/articles';
import type { PriceListLookups } from '../../kinds/order-round/price-list/price-list';
import { agreedLine, isHigherPrice } from '../../kinds/order-round/rules/invoice';
import { getTakenQuantity } from '../../kinds/order-round/rules/quantities';
import { listSharedLines } from '../../kinds/order-round/rules/invoice';
import type { Round } from '../../kinds/order-round/state';
import type { Asset } from '../../kinds/shared-asset/state/asset';
import type { Known, TriedEvent } from './trial';

/** All buyers, if the awarded supplier's invoices stay below the agreement by more than the association's tolerance. */
function findBuyersBelowAgreed(purchase: Purchase, supplierId: unknown, known: Known): EnterpriseId[] {
  const { confirmation } = purchase;
  if (!confirmation || confirmation.supplierId !== supplierId) return [];
  const { agreed: agreedTotal, invoiced: invoicedTotal } = agreedAndInvoiced(purchase);
  const { invoiceTolerance } = getRules((known as unknown as AssociationLookups).association);
  const lowestToleratedTotal = agreedTotal.times(new Decimal(1).minus(invoiceTolerance)).floor();
  return invoicedTotal.lt(lowestToleratedTotal) ? [...confirmation.shares.keys()] : [];
}

/**
 * The members that take an article which the last invoice bills below its agreed price. If the invoice has a discount,
 * all members gain, since they share it.
 */
function findTakersBelowAgreed(round: Round, { event }: TriedEvent, known: Known): EnterpriseId[] {
  const invoice = round.invoices.at(-1);
  if (!invoice) return [];
  const members = [...round.baskets.keys()];
  if (listSharedLines(invoice).some(({ amount }) => amount.minor < 0)) return members;
  const stream = priceListStream(event.association, round.priceListId);
  const articles = getRoundArticles(round, lookUpFurther(known, { priceList: stream }) as unknown as PriceListLookups);
  const cheaperLines = invoice.lines.filter(({ article, unitPrice }) =>
    isHigherPrice(agreedLine(round, getOrThrow(articles, article)).unitPrice, unitPrice),
  );
  return members.filter((id) =>
    cheaperLines.some(({ article }) => new Decimal(getTakenQuantity(round, id, article)).gt(0)),
  );
}

/**
 * Lists the participants of a joint run that was completed, or cancelled after its start. Members that the event marks
 * as absent are left out. A run that is cancelled before its start favours nobody.
 */
function findRunParticipants({ event: { type, data, recordedAt }, before }: TriedEvent): EnterpriseId[] {
  const { participants, start } = getOrThrow((before as Asset).runs, data['runId'] as string);
  if (type === 'RunCancelled' && recordedAt < start) return [];
  const absentMembers = (data['absent'] ?? []) as readonly EnterpriseId[];
  return [...participants.keys()].filter((id) => !absentMembers.includes(id));
}

/**
 * The members who may gain by this event. An invoice that waits for approval is left out, since another person sees it
 * anyway. The invoice of an order round waits if it lists `grounds` for an approval. An invoice with `credits` is a
 * credit note, and so no first bill.
 * @throws LookupsMissing
 */
export function findGainersByFirstBill(triedEvent: TriedEvent, known: Known): EnterpriseId[] {
  const { type, data } = triedEvent.event;
  switch (type) {
    case 'InvoiceRecorded':
      if (data['credits'] || data['awaitsApproval']) return [];
      return findBuyersBelowAgreed(triedEvent.after as Purchase, data['supplierId'], known);
    case 'RoundInvoiceRecorded':
      if (data['credits'] || (data['grounds'] as readonly string[]).length > 0) return [];
      return findTakersBelowAgreed(triedEvent.after as Round, triedEvent, known);
    case 'RunCompleted':
      return findRunParticipants(triedEvent);
    case 'RunCancelled':
      return data['cause'] === 'COORDINATOR' ? findRunParticipants(triedEvent) : [];
    default:
      return [];
  }
}
