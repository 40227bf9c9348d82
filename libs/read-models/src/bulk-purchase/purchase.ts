// Keeps the part of a purchase that all members share up to date: offers, award, deliveries and invoices.
import type { BulkPurchaseEvent } from '@jointly/domain';
import { ifSet, parseStreamId } from '@jointly/kernel';
import type { Recorded, Change } from '@jointly/projections';
import { withChangesWhere, documentsUnchanged, withSealPlaces, type FoldsInto } from '../documents';
import type { PurchaseDocument } from './documents';
import type { BulkPurchaseTables } from './tables';

type EventOfType<Type extends BulkPurchaseEvent['type']> = Recorded<Extract<BulkPurchaseEvent, { type: Type }>>;

const update = (
  { stream }: Recorded<BulkPurchaseEvent>,
  { purchases }: BulkPurchaseTables,
  change: Change<PurchaseDocument>,
): void => purchases.update(parseStreamId(stream).id, change);

type Baseline = PurchaseDocument['baselines'][number];
type Invoice = PurchaseDocument['invoices'][number];
type Delivery = PurchaseDocument['deliveries'][number];

function addOffer(event: EventOfType<'OfferRecorded' | 'PaperBidEntered'>, tables: BulkPurchaseTables): void {
  const { offerId: id, ...offer } = withSealPlaces(event.data, event);
  update(event, tables, ({ offers }) => ({
    // A bid on paper is not valid until another person has confirmed it.
    offers: [...offers, { id, ...offer, expired: event.type === 'PaperBidEntered' }],
  }));
}

const setExpired =
  (expired: boolean) => (event: EventOfType<'OfferExpired' | 'PaperBidConfirmed'>, tables: BulkPurchaseTables) =>
    update(event, tables, ({ offers }) => ({
      offers: withChangesWhere(offers, { id: event.data.offerId }, { expired }),
    }));

const changeInvoice =
  (change: Partial<Invoice>) =>
  (event: EventOfType<`Invoice${'Approved' | 'Questioned' | 'Voided'}`>, tables: BulkPurchaseTables) =>
    update(event, tables, ({ invoices }) => ({
      invoices: withChangesWhere(invoices, { id: event.data.invoiceId }, change),
    }));

/** The changes, by event type. */
export const purchaseFolds = {
  BulkPurchaseOpened: (event, { purchases }) => purchases.put(event.data.purchaseId, newPurchase(event)),
  TermsChanged: (event, tables) => update(event, tables, { terms: event.data.terms }),
  BaselineDeclared: (event, tables) => {
    const { baselineId: id, ...declared } = withSealPlaces(event.data, event);
    const status = { status: 'DECLARED', declaredById: event.metadata.actor, verifiedById: null } as const;
    update(event, tables, ({ baselines }) => ({ baselines: [...baselines, { id, ...declared, ...status }] }));
  },
  BaselineVerified: (event, tables) => {
    const verification: Partial<Baseline> = { status: 'VERIFIED', verifiedById: event.metadata.actor };
    update(event, tables, ({ baselines }) => ({
      baselines: withChangesWhere(baselines, { id: event.data.baselineId }, verification),
    }));
  },
  BaselineRejected: (event, tables) =>
    update(event, tables, ({ baselines }) => ({
      baselines: baselines.filter(({ id }) => id !== event.data.baselineId),
    })),
  OfferRecorded: addOffer,
  PaperBidEntered: addOffer,
  PaperBidConfirmed: setExpired(false),
  PaperBidRejected: documentsUnchanged,
  OfferExpired: setExpired(true),
  AwardProposed: (event, tables) => {
    const { approvalsNeeded: approvalsOutstanding, ...proposed } = withSealPlaces(event.data, event);
    const decisions = { proposedById: event.metadata.actor, approvedByIds: [], approvalsOutstanding };
    update(event, tables, { award: { ...proposed, ...decisions } });
  },
  AwardApproved: (event, tables) =>
    update(event, tables, ({ award }) => ({
      award: award && {
        ...award,
        approvedByIds: [...award.approvedByIds, event.metadata.actor],
        approvalsOutstanding: event.data.approvalsOutstanding,
      },
    })),
  AwardRejected: (event, tables) => update(event, tables, { award: null }),
  // The supplier will not deliver, so its offer is no longer valid either.
  AwardWithdrawn: (event, tables) =>
    update(event, tables, ({ offers }) => ({
      award: null,
      offers: withChangesWhere(offers, { id: event.data.offerId }, { expired: true }),
    })),
  ConflictOfInterestStated: (event, tables) =>
    update(event, tables, ({ conflictsOfInterest: conflicts }) => ({
      conflictsOfInterest: [...conflicts, { personId: event.data.personId }],
    })),
  ConflictOfInterestEnded: (event, tables) =>
    update(event, tables, ({ conflictsOfInterest: conflicts }) => ({
      conflictsOfInterest: conflicts.filter(({ personId }) => personId !== event.data.personId),
    })),
  PurchaseConfirmed: (event, tables) => update(event, tables, { confirmation: event.data }),
  PurchaseFailed: (event, tables) => update(event, tables, { endReason: event.data.reason }),
  BulkPurchaseCancelled: (event, tables) => update(event, tables, { endReason: event.data.reason }),
  DeliveryRecorded: (event, tables) => {
    const { deliveryId: id, quantity, reference, evidence } = withSealPlaces(event.data, event);
    const note = ifSet({ reference, evidence });
    const delivery = { id, quantity, ...note, recordedAt: event.occurredAt };
    update(event, tables, ({ deliveries }) => ({
      deliveries: [...deliveries, { ...delivery, inspection: null }],
      // This is the total of all deliveries. It is unknown until the new one has been inspected too.
      acceptedQuantity: null,
    }));
  },
  DeliveryInspected: (event, tables) => update(event, tables, withInspection(event, withSealPlaces(event.data, event))),
  InspectionWithdrawn: (event, tables) =>
    update(event, tables, (purchase) => ({ ...withInspection(event, null)(purchase), acceptedQuantity: null })),
  DeliveryCompleted: (event, tables) => update(event, tables, { acceptedQuantity: event.data.accepted }),
  InvoiceRecorded: (event, tables) =>
    update(event, tables, ({ invoices }) => ({ invoices: [...invoices, newInvoice(event)] })),
  InvoiceApproved: changeInvoice({ awaitsApproval: false }),
  InvoiceQuestioned: changeInvoice({ awaitsApproval: true }),
  InvoiceVoided: changeInvoice({ voided: true }),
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
} satisfies Partial<FoldsInto<BulkPurchaseTables, BulkPurchaseEvent>>;

const withInspection =
  ({ data }: EventOfType<'DeliveryInspected' | 'InspectionWithdrawn'>, inspection: Delivery['inspection']) =>
  ({ deliveries }: PurchaseDocument): Partial<PurchaseDocument> => ({
    deliveries: withChangesWhere(deliveries, { id: data.deliveryId }, { inspection }),
  });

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
