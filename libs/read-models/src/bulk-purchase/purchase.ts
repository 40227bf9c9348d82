// Keeps the part of a purchase that all members share up to date: offers, award, deliveries and invoices.
import { mapValues, pick } from 'es-toolkit';
import { type BulkPurchaseEvent, termsWithDates } from '@jointly/domain';
import { ifSet, money, parseStreamId } from '@jointly/kernel';
import type { Recorded, Change, RecordedOfType } from '@jointly/projections';
import {
  changeFolds,
  dataWithSealPlaces,
  withChangesWhere,
  documentsUnchanged,
  withSealPlaces,
  type FoldsInto,
} from '../documents';
import type { PurchaseDocument } from './documents';
import type { BulkPurchaseTables } from './tables';

type EventOfType<Type extends BulkPurchaseEvent['type']> = RecordedOfType<BulkPurchaseEvent, Type>;

const updatePurchase = (
  { stream }: Recorded<BulkPurchaseEvent>,
  { purchases }: BulkPurchaseTables,
  change: Change<PurchaseDocument>,
): void => purchases.update(parseStreamId(stream).id, change);

type Invoice = PurchaseDocument['invoices'][number];

function withOffer(event: EventOfType<'OfferRecorded' | 'PaperBidEntered'>, { offers }: PurchaseDocument) {
  const { offerId: id, ...offer } = dataWithSealPlaces(event);
  // A bid on paper is not valid until another person has confirmed it.
  const isOnPaper = event.type === 'PaperBidEntered';
  return { offers: [...offers, { id, ...offer, isOnPaper, expired: isOnPaper }] };
}

/** Marks an offer that was corrected as expired, and removes its award. Without an id, nothing changes. */
const retireOffer = (purchase: PurchaseDocument, id = ''): PurchaseDocument => ({
  ...purchase,
  offers: withChangesWhere(purchase.offers, { id }, { expired: true }),
  award: purchase.award?.offerId === id ? null : purchase.award,
});

/** Adds a delivery, or replaces the one that it corrects. A delivery that is corrected to zero is removed. */
function withDelivery(event: EventOfType<'DeliveryRecorded'>, { deliveries, acceptedQuantity }: PurchaseDocument) {
  const data = dataWithSealPlaces(event);
  const oldDelivery = deliveries.find((delivery) => delivery.id === data.corrects);
  const evidence = data.evidence ?? oldDelivery?.evidence;
  const originalId = oldDelivery?.originalId ?? data.corrects;
  const delivery = {
    id: data.deliveryId,
    quantity: data.quantity,
    ...ifSet({ reference: data.reference, freeQuantity: data.freeQuantity, evidence, originalId }),
    recordedAt: data.arrivedAt ?? event.occurredAt,
    recordedById: event.metadata.actor,
    inspection: data.keepsInspection ? (oldDelivery?.inspection ?? null) : null,
  };
  const newDeliveries = oldDelivery
    ? deliveries.with(deliveries.indexOf(oldDelivery), delivery)
    : [...deliveries, delivery];
  return {
    deliveries: newDeliveries.filter(({ quantity }) => quantity.value !== '0'),
    // This is the total of all deliveries. It is unknown until the new one has been inspected too.
    acceptedQuantity: data.keepsInspection ? acceptedQuantity : null,
  };
}

function withInvoiceChange({ invoices }: PurchaseDocument, id: Invoice['id'], change: Partial<Invoice>) {
  return { invoices: withChangesWhere(invoices, { id }, change) };
}

/** Links the invoices to the allocation that shares them among the members. */
function markInvoicesAllocated(event: EventOfType<'CostsAllocated'>, tables: BulkPurchaseTables): void {
  const { allocationId, invoiceIds, again } = event.data;
  // `again` means that the same invoices are shared anew after quantities changed. They keep their first allocation.
  if (again) return;
  const markAllocated = (invoice: Invoice): Invoice => {
    if (!invoiceIds.includes(invoice.id)) return invoice;
    return { ...invoice, awaitsApproval: false, allocationId: invoice.voided ? null : allocationId };
  };
  updatePurchase(event, tables, ({ invoices }) => ({ invoices: invoices.map(markAllocated) }));
}

/** The changes, by event type. A function inside `changeFolds` returns the fields of the purchase that change. */
export const purchaseFolds = {
  BulkPurchaseOpened: (event, { purchases }) => purchases.put(event.data.purchaseId, newPurchase(event)),
  PaperBidRejected: documentsUnchanged,
  PurchaseOrderCorrected: (event, tables) => {
    const { purchaseId, quantity, unitPrice, landedCost, costs } = event.data;
    updatePurchase(event, tables, ({ confirmation }) => ({
      confirmation: confirmation && { ...confirmation, quantity, unitPrice, landedCost },
    }));
    for (const { enterpriseId, minor } of costs)
      tables.participants.update([purchaseId, enterpriseId], { confirmedCost: money(minor, landedCost.currency) });
  },
  CostsAllocated: markInvoicesAllocated,
  ...changeFolds(updatePurchase)({
    KnownPriceStated: ({ data }) => ({ knownPrice: { ...data, rejectionReason: null } }),
    TermsChanged: ({ data, occurredAt }, { terms, movedAt }) => {
      const isDeadlineMoved = data.keepsAnswers && data.terms.demandClosesAt !== terms.demandClosesAt;
      if (!isDeadlineMoved) return { terms: data.terms };
      return { terms: data.terms, movedAt: { ...movedAt, demandClosesAt: occurredAt } };
    },
    PurchaseDatesMoved: ({ data, occurredAt }, { terms, movedAt }) => {
      const movedDates = pick(data, ['demandClosesAt', 'commitmentsCloseAt', 'deliveryAt']);
      return {
        terms: termsWithDates(terms, data),
        movedAt: { ...movedAt, ...mapValues(movedDates, () => occurredAt) },
      };
    },
    BaselineDeclared: (event, { baselines }) => {
      const { baselineId: id, declaredBy = event.metadata.actor, ...declaration } = dataWithSealPlaces(event);
      const status = { status: 'DECLARED', declaredById: declaredBy, verifiedById: null } as const;
      return { baselines: [...baselines, { id, ...declaration, ...status }] };
    },
    BaselineVerified: (event, { baselines }) => {
      const verification = { status: 'VERIFIED', verifiedById: event.metadata.actor } as const;
      const remainingBaselines = baselines.filter(({ id }) => id !== event.data.corrects);
      return { baselines: withChangesWhere(remainingBaselines, { id: event.data.baselineId }, verification) };
    },
    BaselineRejected: ({ data }, { baselines }) => ({
      baselines: baselines.filter(({ id }) => id !== data.baselineId),
    }),
    OfferRecorded: (event, purchase) => {
      const correctedPurchase = retireOffer(purchase, event.data.corrects);
      return { ...withOffer(event, correctedPurchase), award: correctedPurchase.award };
    },
    PaperBidEntered: withOffer,
    PaperBidConfirmed: (event, purchase) => {
      const correctedPurchase = retireOffer(purchase, event.data.corrects);
      const offers = withChangesWhere(correctedPurchase.offers, { id: event.data.offerId }, { expired: false });
      return { offers, award: correctedPurchase.award };
    },
    OfferExpired: ({ data }, { offers }) => ({
      offers: withChangesWhere(offers, { id: data.offerId }, { expired: true }),
    }),
    AwardProposed: (event) => {
      const { approvalsNeeded: approvalsOutstanding, ...proposal } = dataWithSealPlaces(event);
      const decisions = {
        proposedById: event.data.proposedBy ?? event.metadata.actor,
        approvedByIds: [],
        approvalsOutstanding,
      };
      return { award: { ...proposal, ...decisions } };
    },
    AwardApproved: (event, { award }) => ({
      award: award && {
        ...award,
        approvedByIds: [...award.approvedByIds, event.metadata.actor],
        approvalsOutstanding: event.data.approvalsOutstanding,
      },
    }),
    AwardRejected: (event, { knownPrice }) => ({
      award: null,
      ...(knownPrice && { knownPrice: { ...knownPrice, rejectionReason: dataWithSealPlaces(event).reason } }),
    }),
    // The supplier will not deliver, so its offer is no longer valid either.
    AwardWithdrawn: ({ data }, { offers }) => ({
      award: null,
      offers: withChangesWhere(offers, { id: data.offerId }, { expired: true }),
    }),
    ConflictOfInterestStated: ({ data }, { conflictsOfInterest: conflicts }) => ({
      conflictsOfInterest: [...conflicts, { personId: data.personId }],
    }),
    ConflictOfInterestEnded: ({ data }, { conflictsOfInterest: conflicts }) => ({
      conflictsOfInterest: conflicts.filter(({ personId }) => personId !== data.personId),
    }),
    PurchaseConfirmed: ({ data }) => ({ confirmation: data }),
    PurchaseFailed: ({ data }) => ({ endReason: data.reason }),
    BulkPurchaseCancelled: ({ data }) => ({ endReason: data.reason }),
    DeliveryRecorded: withDelivery,
    DeliveryInspected: (event, { deliveries }) => ({
      deliveries: withChangesWhere(
        deliveries,
        { id: event.data.deliveryId },
        { inspection: dataWithSealPlaces(event) },
      ),
    }),
    InspectionWithdrawn: ({ data }, { deliveries }) => ({
      deliveries: withChangesWhere(deliveries, { id: data.deliveryId }, { inspection: null }),
      acceptedQuantity: null,
    }),
    DeliveryCompleted: ({ data }) => ({ acceptedQuantity: data.accepted }),
    InvoiceRecorded: (event, { invoices }) => ({ invoices: [...invoices, newInvoice(event)] }),
    InvoiceApproved: ({ data }, purchase) => withInvoiceChange(purchase, data.invoiceId, { awaitsApproval: false }),
    InvoiceQuestioned: ({ data }, purchase) => withInvoiceChange(purchase, data.invoiceId, { awaitsApproval: true }),
    InvoiceVoided: ({ data }, purchase) => withInvoiceChange(purchase, data.invoiceId, { voided: true }),
  }),
} satisfies Partial<FoldsInto<BulkPurchaseTables, BulkPurchaseEvent>>;

const newPurchase = ({
  data,
  metadata,
  sequence,
  occurredAt: phaseSince,
}: EventOfType<'BulkPurchaseOpened'>): PurchaseDocument => ({
  openedBy: metadata.actor,
  phaseSince,
  since: sequence,
  disclosure: data.disclosure,
  ...ifSet({ fee: data.fee }),
  previous: data.previousPurchaseId
    ? { purchaseId: data.previousPurchaseId, supplierId: data.previousSupplierId ?? null }
    : null,
  terms: data.terms,
  baselines: [],
  offers: [],
  award: null,
  conflictsOfInterest: [],
  confirmation: null,
  deliveries: [],
  acceptedQuantity: null,
  invoices: [],
  endReason: null,
});

const newInvoice = ({ data, ...event }: EventOfType<'InvoiceRecorded'>): Invoice => ({
  id: data.invoiceId,
  supplierId: data.supplierId,
  number: data.number,
  lines: data.lines,
  total: data.total,
  ...ifSet({ foreignAmount: data.foreignAmount, returned: data.returned }),
  evidence: withSealPlaces(data.evidence, event),
  ...ifSet({ invoicedAt: data.invoicedAt }),
  dueAt: data.dueAt,
  creditsId: data.credits ?? null,
  awaitsApproval: data.awaitsApproval ?? false,
  voided: false,
  allocationId: null,
});
