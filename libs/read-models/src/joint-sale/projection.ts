// Computes the read model of joint sales. After each event, the documents are built again from the sale's state, and
// from some times and papers that the state does not keep.
import {
  totalGradedQuantity,
  changesWhatMembersRelyOn,
  creditedTo,
  getOrThrow,
  isAboutChange,
  isAboutConfirmation,
  isUnweighed,
  jointSale,
  judgeGainProof,
  type ChangeEvent,
  poolValue,
  salePhase,
  taxOfLot,
  type JointSaleEvent,
  type JointSaleState,
  type Sale,
} from '@jointly/domain';
import { ifSet, money, orThrow, sumDecimalsBy, type EnterpriseId, type Instant } from '@jointly/kernel';
import { defineProjection, documents, type Recorded, type StreamStates, type Writers } from '@jointly/projections';
import { bookIdOf } from '../document';
import { listed, withSealPlaces } from '../documents';
import type { JointSaleDocument, SaleDetails, SalePartDocument, SaleSheet } from './documents';
import { noteSheet } from './sheets';

/** What lists and pages need and the sale's own state does not contain. */
interface Extras {
  /** The number of the first event about the sale. */
  readonly since: number;
  readonly phaseSince: Instant;
  readonly movedAt?: Instant;
  readonly qualityEditedAt?: Instant;
  readonly termsCorrectedAt?: Instant;
  readonly deliveryCorrectedAt?: Instant;
  readonly weighingClosedAt?: Instant;
  readonly pricesRejectedAt?: Instant;
  readonly rejectionReason?: SaleDetails['rejectionReason'];
  /** The evidence. The key is the buyer's id for an offer, the date for gate prices, and the lot's id for a result. */
  readonly papers: Readonly<Record<string, SaleDetails['offers'][number]['evidence']>>;
}

const tables = {
  /** The `Extras` of each sale. Only the fold reads them. */
  beside: documents<Extras>(),
  sales: listed<JointSaleDocument>(),
  sheets: documents<SaleSheet>(),
  details: documents<SaleDetails>(),
  parts: listed<SalePartDocument, 'sale'>({ sale: 'saleId' }, [['sale']]),
};
type Tables = Writers<typeof tables>;

/** The read model of joint sales: as lists show them, in full, and each member's own part. */
export const jointSales = defineProjection({
  name: 'joint-sales',
  foldVersion: 12,
  categories: [jointSale.category],
  aggregates: [jointSale],
  tables,
  fold(event: Recorded<JointSaleEvent>, tables, { before, after }: StreamStates<JointSaleState>) {
    // These events are about commands and changes that wait for a second person. They change no sale.
    if (isAboutConfirmation(event)) return;
    const sale = after as Sale;
    if (isAboutChange(event)) return noteSheet(event as Recorded as Recorded<ChangeEvent>, sale.saleId, tables.sheets);
    const extras = updateExtras(event, tables, before as Sale, sale);
    tables.sales.putLazily(sale.saleId, () => toDocument(sale, extras));
    tables.details.putLazily(sale.saleId, () => toDetails(sale, extras));
    for (const enterpriseId of listAffectedMembers(event, sale)) storePart(event, tables, sale, enterpriseId);
  },
});

/** Stores the sale's extras as they are after the event, and returns them. */
function updateExtras(event: Recorded<JointSaleEvent>, { beside }: Tables, before: Sale, sale: Sale): Extras {
  const earlierExtras = beside.get(sale.saleId) ?? { since: event.sequence, phaseSince: event.occurredAt, papers: {} };
  const isSamePhase = event.type === 'JointSaleOpened' || salePhase(before) === salePhase(sale);
  const extras = {
    ...earlierExtras,
    ...findTimeOfChange(event, before, sale),
    ...findRejection(event),
    phaseSince: isSamePhase ? earlierExtras.phaseSince : event.occurredAt,
    papers: withPaper(earlierExtras, event),
  };
  beside.put(sale.saleId, extras);
  return extras;
}

function storePart(event: Recorded<JointSaleEvent>, { parts }: Tables, sale: Sale, enterpriseId: EnterpriseId): void {
  const key = [sale.saleId, enterpriseId];
  const storedPart = parts.get(key);
  const since = storedPart?.since ?? event.sequence;
  const correctedDelivery = findCorrectedDelivery(event) ?? storedPart?.correctedDelivery;
  parts.putLazily(key, () => ({ ...toPart(sale, enterpriseId), since, ...ifSet({ correctedDelivery }) }));
}

/** If the event is a change that people are told of, this returns its time in the field for that kind of change. */
function findTimeOfChange({ type, data, occurredAt }: Recorded<JointSaleEvent>, before: Sale, sale: Sale) {
  // An event that moves the deadline lists the members that are asked to agree.
  if ('askedIds' in data) return { movedAt: occurredAt };
  if (type === 'SaleDelivered' && data.corrects !== undefined) return { deliveryCorrectedAt: occurredAt };
  if (type === 'SaleWeighingClosed') return { weighingClosedAt: occurredAt };
  if (sale.priceCheck?.isRejected && !before.priceCheck?.isRejected) return { pricesRejectedAt: occurredAt };
  // The other changes matter only once a member has promised goods.
  if (sale.promises.isEmpty()) return {};
  if (type === 'SaleOfferRecorded' && sale.knownBuyer && !sale.contract) return { termsCorrectedAt: occurredAt };
  if (type === 'TextEdited' && data.edited === 'SPECIFICATION') return { qualityEditedAt: occurredAt };
  if (type === 'SaleTermsCorrected' && changesWhatMembersRelyOn(before, sale)) return { termsCorrectedAt: occurredAt };
  return {};
}

/** A person's reason for rejecting prices is kept until new ones wait or are approved. */
function findRejection(event: Recorded<JointSaleEvent>): Pick<Extras, 'rejectionReason'> {
  switch (event.type) {
    case 'SaleContractRejected':
    case 'SalePricesRejected': {
      // A correction also ends the waiting contract, with a reason that nobody typed.
      const isTyped = event.metadata.command?.startsWith('Reject');
      return { rejectionReason: isTyped ? withSealPlaces(event.data.reason, event) : null };
    }
    case 'SaleContractProposed':
    case 'SalePriceCheckAsked':
    case 'SalePricesChecked':
      return { rejectionReason: null };
    default:
      return {};
  }
}

function findCorrectedDelivery({ type, data, occurredAt: at }: Recorded<JointSaleEvent>) {
  if (type !== 'SaleDelivered' || data.corrects === undefined) return undefined;
  return { at, weighedAt: data.weighedAt, isRemoved: data.quantity.value === '0' };
}

const eventsAboutAll: readonly JointSaleEvent['type'][] = [
  'SaleTermsCorrected',
  'SaleContracted',
  'SaleDateMoved',
  'SaleHandOverEnded',
  'SaleWeighingClosed',
];

/** The members whose part an event changes. */
function listAffectedMembers(event: Recorded<JointSaleEvent>, { promises, credits }: Sale): Iterable<EnterpriseId> {
  if (eventsAboutAll.includes(event.type)) return new Set([...promises.keys(), ...credits.keys()]);
  return 'enterpriseId' in event.data ? [event.data.enterpriseId] : [];
}

function withPaper({ papers }: Extras, event: Recorded<JointSaleEvent>): Extras['papers'] {
  switch (event.type) {
    case 'SaleOfferRecorded':
      return { ...papers, [event.data.buyerId]: withSealPlaces(event.data.evidence, event) };
    case 'GatePricesStated':
    case 'GatePricesNoted':
      if (!event.data.evidence) return papers;
      return { ...papers, [event.data.notedAt]: withSealPlaces(event.data.evidence, event) };
    case 'SaleLotJudged':
      return { ...papers, [event.data.lotId]: withSealPlaces(event.data.evidence, event) };
    default:
      return papers;
  }
}

function toDocument(sale: Sale, { papers: _, rejectionReason: _reason, ...times }: Extras): JointSaleDocument {
  const { saleId: id, clusterId, title, item, terms, currency, openedAt, progress, promises, deliveries } = sale;
  return {
    id,
    bookId: bookIdOf(id),
    clusterId,
    title,
    item,
    terms,
    currency,
    openedAt,
    ...times,
    phase: salePhase(sale),
    promisesDueAt: sale.knownBuyer?.promisesDueAt ?? null,
    hasSeveralLots: sale.knownBuyer?.hasSeveralLots ?? false,
    gainProof: judgeGainProof(sale),
    // `told` is the coarse step of progress that was published to members. An exact figure could reveal a quantity.
    progress: progress.told,
    promised: totalGradedQuantity(sale.item, [...promises.values()].flat()),
    handedOver: totalGradedQuantity(sale.item, [...deliveries.values()]),
    contract: sale.contract ?? null,
  };
}

function toDetails(sale: Sale, { papers, rejectionReason = null }: Extras): SaleDetails {
  const { gatePrices, offers, lots, costs } = sale;
  return {
    gatePrices: gatePrices.map((notedPrices) => ({
      isCorrectedAfterOffer: false,
      ...notedPrices,
      ...ifSet({ evidence: papers[notedPrices.notedAt] }),
    })),
    offers: [...offers.values()].map((offer) => ({
      ...offer,
      value: poolValue(sale, offer),
      evidence: orThrow(papers[offer.buyerId], 'the evidence of a buyer’s offer'),
    })),
    rejectionReason,
    lots: [...lots.keys()].map((lotId) => toLot(sale, lotId, papers)),
    costs: [...costs.values()].map(({ costId: id, supplierId, what, amount, borneBy }) => ({
      id,
      what,
      amount,
      borneBy,
      ...ifSet({ supplierId }),
    })),
  };
}

function toLot(sale: Sale, lotId: string, papers: Extras['papers']): SaleDetails['lots'][number] {
  const lot = getOrThrow(sale.lots, lotId);
  const tax = lot.invoiced && money(taxOfLot(lot), sale.currency);
  return {
    id: lotId,
    reference: lot.reference,
    grade: lot.grade,
    result: lot.result ? { ...lot.result, ...ifSet({ tax, evidence: papers[lotId] }) } : null,
    awaitsNewBill: lot.correctedContract !== undefined,
    sentById: lot.sentBy,
    quantity: {
      value: sumDecimalsBy(lot.deliveries, ({ quantity }) => quantity.value).toFixed(),
      unit: sale.item.unit,
    },
    deliveries: lot.deliveries.map(({ deliveryId, quantity }) => {
      const { enterpriseId, plots } = getOrThrow(sale.deliveries, deliveryId);
      return { id: deliveryId, enterpriseId, quantity, ...ifSet({ plots }) };
    }),
  };
}

function toPart(sale: Sale, enterpriseId: EnterpriseId): Omit<SalePartDocument, 'since'> {
  const { saleId, promises, excused, deliveries } = sale;
  const { inAll: creditedAmount, share = null } = creditedTo(sale, enterpriseId);
  return {
    saleId,
    enterpriseId,
    promised: promises.get(enterpriseId) ?? [],
    isExcused: excused.has(enterpriseId),
    isUnweighed: isUnweighed(sale, enterpriseId),
    dateStanding: sale.dateStandings?.get(enterpriseId) ?? null,
    credited: creditedAmount,
    share,
    deliveries: [...deliveries]
      .filter(([, delivery]) => delivery.enterpriseId === enterpriseId)
      .map(([id, { enterpriseId: _, ...delivery }]) => ({ id, ...delivery })),
  };
}
