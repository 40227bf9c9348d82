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

const update = (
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

/** The purchase without an offer that is corrected, and without the award of that offer. */
const withoutOffer = (purchase: PurchaseDocument, id = ''): PurchaseDocument => ({
  ...purchase,
  offers: withChangesWhere(purchase.offers, { id }, { expired: true }),
  award: purchase.award?.offerId === id ? null : purchase.award,
});

const setExpired =
  (expired: boolean) =>
  ({ data }: EventOfType<'OfferExpired' | 'PaperBidConfirmed'>, { offers }: PurchaseDocument) => ({
    offers: withChangesWhere(offers, { id: data.offerId }, { expired }),
  });

function withDelivery(event: EventOfType<'DeliveryRecorded'>, { deliveries, acceptedQuantity }: PurchaseDocument) {
  const {
    deliveryId: id,
    quantity,
    reference,
    evidence,
    corrects,
    keepsInspection,
    arrivedAt,
  } = dataWithSealPlaces(event);
  const corrected = deliveries.find((delivery) => delivery.id === corrects);
  const delivery = {
    id,
    quantity,
    ...ifSet({ reference, evidence: evidence ?? corrected?.evidence, originalId: corrected?.originalId ?? corrects }),
    recordedAt: arrivedAt ?? event.occurredAt,
    recordedById: event.metadata.actor,
    inspection: keepsInspection ? (corrected?.inspection ?? null) : null,
  };
  const listed = corrected ? deliveries.with(deliveries.indexOf(corrected), delivery) : [...deliveries, delivery];
  return {
    deliveries: listed.filter((entry) => entry.quantity.value !== '0'),
    // This is the total of all deliveries. It is unknown until the new one has been inspected too.
    acceptedQuantity: keepsInspection ? acceptedQuantity : null,
  };
}

const changeInvoice =
  (change: Partial<Invoice>) =>
  ({ data }: EventOfType<`Invoice${'Approved' | 'Questioned' | 'Voided'}`>, { invoices }: PurchaseDocument) => ({
    invoices: withChangesWhere(invoices, { id: data.invoiceId }, change),
  });

/** The changes, by event type. */
export const purchaseFolds = {
  BulkPurchaseOpened: (event, { purchases }) => purchases.put(event.data.purchaseId, newPurchase(event)),
  PaperBidRejected: documentsUnchanged,
  PurchaseOrderCorrected: (event, tables) => {
    const { purchaseId, quantity, unitPrice, landedCost, costs } = event.data;
    update(event, tables, ({ confirmation }) => ({
      confirmation: confirmation && { ...confirmation, quantity, unitPrice, landedCost },
    }));
    for (const { enterpriseId, minor } of costs)
      tables.participants.update([purchaseId, enterpriseId], { confirmedCost: money(minor, landedCost.currency) });
  },
  CostsAllocated: (event, tables) => {
    const { allocationId, invoiceIds, again } = event.data;
    // Invoices that are only shared again, by other quantities, keep their first allocation.
    if (again) return;
    update(event, tables, ({ invoices }) => ({
      invoices: invoices.map((invoice) =>
        invoiceIds.includes(invoice.id)
          ? { ...invoice, awaitsApproval: false, allocationId: invoice.voided ? null : allocationId }
          : invoice,
      ),
    }));
  },
  ...changeFolds(update)({
    TermsChanged: ({ data, occurredAt }, { terms, movedAt }) => ({
      terms: data.terms,
      ...(data.keepsAnswers &&
        data.terms.demandClosesAt !== terms.demandClosesAt && { movedAt: { ...movedAt, demandClosesAt: occurredAt } }),
    }),
    PurchaseDatesMoved: ({ data, occurredAt }, { terms, movedAt }) => {
      const moved = pick(data, ['demandClosesAt', 'commitmentsCloseAt', 'deliveryAt']);
      return { terms: termsWithDates(terms, data), movedAt: { ...movedAt, ...mapValues(moved, () => occurredAt) } };
    },
    BaselineDeclared: (event, { baselines }) => {
      const { baselineId: id, ...declared } = dataWithSealPlaces(event);
      const status = { status: 'DECLARED', declaredById: event.metadata.actor, verifiedById: null } as const;
      return { baselines: [...baselines, { id, ...declared, ...status }] };
    },
    BaselineVerified: (event, { baselines }) => {
      const verification = { status: 'VERIFIED', verifiedById: event.metadata.actor } as const;
      const standing = baselines.filter(({ id }) => id !== event.data.corrects);
      return { baselines: withChangesWhere(standing, { id: event.data.baselineId }, verification) };
    },
    BaselineRejected: ({ data }, { baselines }) => ({
      baselines: baselines.filter(({ id }) => id !== data.baselineId),
    }),
    OfferRecorded: (event, purchase) => {
      const corrected = withoutOffer(purchase, event.data.corrects);
      return { ...withOffer(event, corrected), award: corrected.award };
    },
    PaperBidEntered: withOffer,
    PaperBidConfirmed: (event, purchase) => {
      const corrected = withoutOffer(purchase, event.data.corrects);
      return { ...setExpired(false)(event, corrected), award: corrected.award };
    },
    OfferExpired: setExpired(true),
    AwardProposed: (event) => {
      const { approvalsNeeded: approvalsOutstanding, ...proposed } = dataWithSealPlaces(event);
      const decisions = { proposedById: event.metadata.actor, approvedByIds: [], approvalsOutstanding };
      return { award: { ...proposed, ...decisions } };
    },
    AwardApproved: (event, { award }) => ({
      award: award && {
        ...award,
        approvedByIds: [...award.approvedByIds, event.metadata.actor],
        approvalsOutstanding: event.data.approvalsOutstanding,
      },
    }),
    AwardRejected: () => ({ award: null }),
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
    InvoiceApproved: changeInvoice({ awaitsApproval: false }),
    InvoiceQuestioned: changeInvoice({ awaitsApproval: true }),
    InvoiceVoided: changeInvoice({ voided: true }),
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
  ...ifSet({ foreignAmount: data.foreignAmount }),
  evidence: withSealPlaces(data.evidence, event),
  ...ifSet({ invoicedAt: data.invoicedAt }),
  dueAt: data.dueAt,
  creditsId: data.credits ?? null,
  awaitsApproval: data.awaitsApproval ?? false,
  voided: false,
  allocationId: null,
});
