import { money, type EnterpriseId, type Money, type NewFact, type Quantity, type SavingStage } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { requireExisting } from '../../framework/existing';
import { noFacts, type FactTable, type FactWithoutAction } from '../../framework/fact-table';
import { amountAt } from '../../framework/price';
import { baselineClass } from '../../parts/baseline';
import type { BulkPurchaseEvent, RecordedBulkPurchaseEvent } from './events';
import { memberCostWith } from './state/evolve/settlement';
import type { FrozenBaseline } from './events/schemas';
import type { BulkPurchaseState, Purchase } from './state/purchase';

/** The facts that follow from each event of a bulk purchase. The indicators are computed from facts. */
export const bulkPurchaseFacts: FactTable<BulkPurchaseState, BulkPurchaseEvent> = {
  BulkPurchaseOpened: noFacts,
  TermsChanged: noFacts,
  TitleCorrected: noFacts,
  EnterpriseInvited: (_before, { data }) => [purchaseFact(data, { fact: 'invited', enterprise: data.enterpriseId })],
  InvitationDeclined: (_before, { data }) => {
    const { enterpriseId: enterprise, reason } = data;
    return [purchaseFact(data, { fact: 'responded', enterprise, response: 'DECLINED', reason })];
  },
  DemandRegistered: (before, event) => [...joinedFacts(before, event.data), intendedFact(before, event)],
  DemandRevised: (before, event) => [intendedFact(before, event)],
  DemandWithdrawn: (before, { data, eventId }) => [
    withdrawnDemandFact(requireExisting(before), data.enterpriseId, eventId),
  ],
  DemandClosed: noFacts,
  PoolProgressTold: noFacts,
  BaselineDeclared: noFacts,
  BaselineRejected: noFacts,
  BaselineVerified: (_before, { data }) => {
    const { baselineId: baseline, basis } = data;
    return [purchaseFact(data, { fact: 'baselineLocked', baseline, basis, class: baselineClass[basis] })];
  },
  SuppliersInvited: noFacts,
  InvitationApproved: noFacts,
  InvitationWithdrawn: noFacts,
  BidderAnswered: noFacts,
  BidLinksSent: noFacts,
  SuppliersReminded: noFacts,
  BidOpeningAgreed: noFacts,
  NoBidReceived: noFacts,
  PaperBidEntered: noFacts,
  PaperBidConfirmed: noFacts,
  PaperBidRejected: noFacts,
  OfferRecorded: noFacts,
  OfferExpired: noFacts,
  AwardProposed: noFacts,
  AwardApproved: noFacts,
  AwardRejected: noFacts,
  AwardWithdrawn: noFacts,
  ConflictOfInterestStated: noFacts,
  ConflictOfInterestEnded: noFacts,
  CommitmentMade: committedFacts,
  CommitmentWithdrawn: (before, { data, eventId }) =>
    endedCommitmentFacts(requireExisting(before), data.enterpriseId, eventId),
  CommitmentReleased: (before, { data, eventId }) =>
    endedCommitmentFacts(requireExisting(before), data.enterpriseId, eventId),
  PurchasePartLapsed: (before, { data, eventId }) => lapsedFacts(requireExisting(before), data.enterpriseId, eventId),
  CommitmentsClosed: noFacts,
  PrepaymentChanged: noFacts,
  PurchaseConfirmed: noFacts,
  MemberShareConfirmed: (before, { data: { enterpriseId, quantity, cost } }) =>
    savingFacts(requireExisting(before), 'CONTRACTED', enterpriseId, quantity, cost),
  PurchaseFailed: (before) => calledOffFacts(requireExisting(before)),
  DeliveryRecorded: noFacts,
  DeliveryInspected: noFacts,
  InspectionWithdrawn: noFacts,
  DeliveryCompleted: noFacts,
  // A member that received nothing lost its contracted saving, so its realised saving is zero.
  MemberDeliveryShared: (before, { data: { enterpriseId, quantity } }) =>
    quantity.value === '0' ? zeroSavingFacts(requireExisting(before), enterpriseId, 'REALISED') : [],
  HandOutRecorded: noFacts,
  HandOutApproved: noFacts,
  HandOutRejected: noFacts,
  InvoiceRecorded: noFacts,
  InvoiceApproved: noFacts,
  InvoiceQuestioned: noFacts,
  InvoiceVoided: noFacts,
  CostsAllocated: tieFacts,
  MemberCostAllocated: realisedFacts,
  SettlementRecorded: noFacts,
  BulkPurchaseClosed: noFacts,
  BulkPurchaseReopened: noFacts,
  BulkPurchaseCancelled: (before) => calledOffFacts(requireExisting(before)),
};

interface OfPurchase {
  readonly purchaseId: string;
}

/** The fact, with the purchase that it is about. */
const purchaseFact = ({ purchaseId }: OfPurchase, fact: FactWithoutAction): NewFact => ({
  ...fact,
  action: { kind: 'bulkPurchase', id: purchaseId },
});

/** The ids of facts follow from the events that state them, so that a later fact can supersede an earlier one. */
const intendedFactId = (eventId: string): string => `${eventId}/intended`;
const committedFactId = (eventId: string): string => `${eventId}/committed`;

/** The first demand answers the invitation. Later changes do not answer it again. */
function joinedFacts(before: BulkPurchaseState, data: OfPurchase & { readonly enterpriseId: EnterpriseId }): NewFact[] {
  const answered = requireExisting(before).invitations.get(data.enterpriseId)?.response === 'JOINED';
  return answered ? [] : [purchaseFact(data, { fact: 'responded', enterprise: data.enterpriseId, response: 'JOINED' })];
}

function intendedFact(
  before: BulkPurchaseState,
  { data, eventId }: RecordedBulkPurchaseEvent<'DemandRegistered' | 'DemandRevised'>,
): NewFact {
  const earlier = requireExisting(before).demands.get(data.enterpriseId);
  const { enterpriseId: enterprise, quantity } = data;
  const fact = { fact: 'intended' as const, enterprise, quantity, id: intendedFactId(eventId) };
  return purchaseFact(data, earlier ? { ...fact, supersedes: intendedFactId(earlier.statedBy) } : fact);
}

function committedFacts(
  before: BulkPurchaseState,
  { data, eventId }: RecordedBulkPurchaseEvent<'CommitmentMade'>,
): NewFact[] {
  const purchase = requireExisting(before);
  const { enterpriseId: enterprise, quantity, baselines, estimatedCost } = data;
  const value = amountAt(data.maximumLandedUnitPrice, quantity);
  return [
    ...joinedFacts(before, data),
    purchaseFact(data, { fact: 'committed', enterprise, quantity, value, binding: true, id: committedFactId(eventId) }),
    // The member is bound for this amount, and nothing of it is secured.
    purchaseFact(data, { fact: 'exposure', enterprise, value, secured: money(0, value.currency) }),
    ...savingFactsAgainst(purchase, baselines, 'ESTIMATED', enterprise, quantity, estimatedCost),
  ];
}

function withdrawnDemandFact(purchase: Purchase, enterprise: EnterpriseId, eventId: string): NewFact {
  const { statedBy } = getOrThrow(purchase.demands, enterprise);
  const fact = { fact: 'intended' as const, enterprise, quantity: { value: '0', unit: purchase.item.unit } };
  return purchaseFact(purchase, { ...fact, id: intendedFactId(eventId), supersedes: intendedFactId(statedBy) });
}

const lapsedFacts = (purchase: Purchase, enterprise: EnterpriseId, eventId: string): NewFact[] => [
  ...(purchase.demands.has(enterprise) ? [withdrawnDemandFact(purchase, enterprise, eventId)] : []),
  ...(purchase.commitments.has(enterprise) ? endedCommitmentFacts(purchase, enterprise, eventId) : []),
];

/** The member withdrew its commitment or was released from it. */
function endedCommitmentFacts(purchase: Purchase, enterprise: EnterpriseId, eventId: string): NewFact[] {
  const { madeBy, quantity } = getOrThrow(purchase.commitments, enterprise);
  const none = money(0, purchase.currency);
  const fact = { fact: 'committed' as const, enterprise, quantity, value: none, binding: false };
  return [
    purchaseFact(purchase, { ...fact, id: committedFactId(eventId), supersedes: committedFactId(madeBy) }),
    ...voidedFacts(purchase, enterprise),
  ];
}

/**
 * When a purchase fails or is cancelled, commitments stay on record, but they bind nobody and save nothing any more.
 */
const calledOffFacts = (purchase: Purchase): NewFact[] =>
  [...purchase.commitments.filter(({ released }) => !released).keys()].flatMap((enterprise) => [
    ...voidedFacts(purchase, enterprise),
    ...(purchase.confirmation?.shares.has(enterprise) ? zeroSavingFacts(purchase, enterprise, 'CONTRACTED') : []),
  ]);

/** The member no longer has to pay anything (`exposure`), and its estimated saving is zero. */
function voidedFacts(purchase: Purchase, enterprise: EnterpriseId): NewFact[] {
  const nothing = money(0, purchase.currency);
  return [
    purchaseFact(purchase, { fact: 'exposure', enterprise, value: nothing, secured: nothing }),
    ...zeroSavingFacts(purchase, enterprise, 'ESTIMATED'),
  ];
}

const zeroSavingFacts = (purchase: Purchase, enterprise: EnterpriseId, stage: SavingStage): NewFact[] =>
  savingFacts(purchase, stage, enterprise, { value: '0', unit: purchase.item.unit }, money(0, purchase.currency));

/** A tie connects members that bought together. It is stated once, when the first costs are shared. */
function tieFacts(before: BulkPurchaseState, { data }: RecordedBulkPurchaseEvent<'CostsAllocated'>): NewFact[] {
  const { accepted, memberCosts } = requireExisting(before);
  if (!accepted || !memberCosts.isEmpty()) return [];
  return [purchaseFact(data, { fact: 'tie', parties: [...accepted.filter(({ value }) => value !== '0').keys()] })];
}

/**
 * The saving from all allocations so far, once they include the goods. Freight alone would look far cheaper than any
 * baseline. Later invoices state the saving again. Costs that the association pays for the member count as costs of
 * buying together. If the only invoice with the goods was voided, nothing is saved until there is a new one.
 */
function realisedFacts(
  before: BulkPurchaseState,
  { data }: RecordedBulkPurchaseEvent<'MemberCostAllocated'>,
): NewFact[] {
  const purchase = requireExisting(before);
  const { cost, includesGoods } = memberCostWith(purchase, data);
  if (!includesGoods) return [];
  const shared = purchase.invoices.filter(({ allocationId }) => allocationId !== undefined);
  return shared.some(({ lines }) => lines.some(({ kind }) => kind === 'GOODS'))
    ? savingFacts(purchase, 'REALISED', data.enterpriseId, data.acceptedQuantity, cost)
    : zeroSavingFacts(purchase, data.enterpriseId, 'REALISED');
}

/** The saving against every baseline, at the price that was fixed when the member committed. */
const savingFacts = (
  purchase: Purchase,
  stage: SavingStage,
  enterprise: EnterpriseId,
  quantity: Quantity,
  jointCost: Money,
): NewFact[] => {
  const { baselines } = getOrThrow(purchase.commitments, enterprise);
  return savingFactsAgainst(purchase, baselines, stage, enterprise, quantity, jointCost);
};

/** The same against given baselines, since a new commitment is not in the purchase's state yet. */
const savingFactsAgainst = (
  purchase: Purchase,
  baselines: readonly FrozenBaseline[],
  stage: SavingStage,
  enterprise: EnterpriseId,
  quantity: Quantity,
  jointCost: Money,
): NewFact[] =>
  baselines.map(({ baselineId, unitPrice }) => {
    const { basis } = getOrThrow(purchase.baselines, baselineId);
    const against = { baseline: baselineId, basis, class: baselineClass[basis] };
    const baselineCost = amountAt(unitPrice, quantity);
    return purchaseFact(purchase, { fact: 'saving', stage, enterprise, ...against, quantity, baselineCost, jointCost });
  });
