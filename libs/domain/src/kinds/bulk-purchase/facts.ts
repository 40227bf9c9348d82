// Translates a purchase's events into facts, from which participation, savings and reliability are computed. A saving
// compares a member's joint cost with a baseline, the price of buying alone. It is stated in three stages: ESTIMATED at
// the commitment, CONTRACTED at the order, and REALISED at the bill. Stating a saving of zero cancels an earlier one.
import { money, type EnterpriseId, type Money, type NewFact, type Quantity, type SavingStage } from '@jointly/kernel';
import { prepaymentPrefix } from '../../accounts/state/item-ids';
import { getOrThrow } from '../../framework/get-or-throw';
import { forInertEvents } from '../../framework/collect';
import { noFacts, withoutFacts, type FactTable, type FactWithoutAction } from '../../framework/fact-table';
import { amountAt } from '../../framework/price';
import { baselineClass } from '../../joint-action/baseline';
import { bulkPurchaseEvents, type BulkPurchaseEvent, type RecordedBulkPurchaseEvent } from './events';
import { withoutSupplierTax } from './rules/estimate';
import { withoutTax } from './rules/tax';
import { memberCostOf } from './state/evolve/settlement';
import type { Commitment, Purchase } from './state/purchase';
import { factsOfLeftTie, leftoverFacts, movedPartFacts, tieFacts } from './buyer-facts';
import { factIds } from '../../parts/fact-ids';
import { withVerifiedBaseline } from './state/evolve/baseline';
import { findKeptQuantity } from './state/returns';

/** Each function gets the purchase as it was before the event, the event, and the purchase after it. */
export const bulkPurchaseFacts: FactTable<Purchase, BulkPurchaseEvent> = {
  EnterpriseInvited: (_before, { data }) => [purchaseFact(data, { fact: 'invited', enterprise: data.enterpriseId })],
  InvitationDeclined: (_before, { data }) => {
    const { enterpriseId: enterprise, reason } = data;
    return [purchaseFact(data, { fact: 'responded', enterprise, response: 'DECLINED', reason })];
  },
  DemandRegistered: (before, event) => [...joinedFacts(before, event.data.enterpriseId), intendedFact(before, event)],
  DemandRevised: (before, event) => [intendedFact(before, event)],
  DemandWithdrawn: (before, event) => [intendedFact(before, event)],
  BaselineVerified: (before, event) => {
    const { baselineId: baseline, basis } = event.data;
    const lockedFact = purchaseFact(before, { fact: 'baselineLocked', baseline, basis, class: baselineClass[basis] });
    return [lockedFact, ...restatedSavingFacts(before, withVerifiedBaseline(before, event))];
  },
  CommitmentMade: committedFacts,
  CommitmentWithdrawn: endedCommitmentFacts,
  CommitmentReleased: endedCommitmentFacts,
  PurchasePartLapsed: (before, event) => [
    ...(before.demands.has(event.data.enterpriseId) ? [intendedFact(before, event)] : []),
    ...(before.commitments.has(event.data.enterpriseId) ? endedCommitmentFacts(before, event) : []),
  ],
  MemberShareConfirmed: (before, { data: { enterpriseId, quantity, cost } }) =>
    savingFacts(before, 'CONTRACTED', enterpriseId, quantity, cost),
  CommitmentCorrected: (before, event) => [...correctedFacts(before, event), ...factsOfLeftTie(before, event)],
  PurchasePartMoved: movedPartFacts,
  LeftoverGoodsGiven: leftoverFacts,
  PurchaseOrderCorrected: (before, { data: { costs } }) =>
    costs.flatMap(({ enterpriseId, minor }) => {
      const { quantity } = getOrThrow(before.commitments, enterpriseId);
      return savingFacts(before, 'CONTRACTED', enterpriseId, quantity, money(minor, before.currency));
    }),
  PurchaseFailed: calledOffFacts,
  // A member that received nothing lost its contracted saving, so its realised saving is zero.
  MemberDeliveryShared: (before, { data: { enterpriseId, quantity } }) =>
    quantity.value === '0' ? zeroSavingFacts(before, enterpriseId, 'REALISED') : [],
  CostsAllocated: tieFacts,
  MemberCostAllocated: (_before, event, after) => [...realisedFacts(after, event), ...prepaidFacts(event)],
  BulkPurchaseCancelled: calledOffFacts,
  ...withoutFacts(
    'BulkPurchaseOpened',
    'KnownPriceStated',
    'TermsChanged',
    'PurchaseDatesMoved',
    'ClusterCorrected',
    'TitleCorrected',
    'TextEdited',
    'DemandClosed',
    'PoolProgressTold',
    'BaselineDeclared',
    'BaselineRejected',
    'SuppliersInvited',
    'InvitationApproved',
    'InvitationWithdrawn',
    'BidDeadlineMoved',
    'NewBidDeadlineTold',
    'BidDeadlineMessageLost',
    'BidderAnswered',
    'BidLinksSent',
    'SuppliersReminded',
    'BidOpeningAgreed',
    'NoBidReceived',
    'PaperBidEntered',
    'PaperBidConfirmed',
    'PaperBidRejected',
    'OfferRecorded',
    'OfferExpired',
    'AwardProposed',
    'AwardApproved',
    'AwardRejected',
    'AwardWithdrawn',
    'ConflictOfInterestStated',
    'ConflictOfInterestEnded',
    'CommitmentsClosed',
    'PrepaymentChanged',
    'PurchaseConfirmed',
    'DeliveryRecorded',
    'DeliveryInspected',
    'InspectionWithdrawn',
    'DeliveryCompleted',
    'HandOutRecorded',
    'HandOutApproved',
    'HandOutRejected',
    'InvoiceRecorded',
    'InvoiceApproved',
    'InvoiceQuestioned',
    'InvoiceVoided',
    'SettlementRecorded',
    'BulkPurchaseClosed',
    'BulkPurchaseReopened',
  ),
  ...forInertEvents(bulkPurchaseEvents, noFacts),
};

interface OfPurchase {
  readonly purchaseId: string;
}

/** The fact, with the purchase that it is about. */
const purchaseFact = ({ purchaseId }: OfPurchase, fact: FactWithoutAction): NewFact => ({
  action: { kind: 'bulkPurchase', id: purchaseId },
  ...fact,
});

/** States that the member accepted its invitation, unless an earlier demand or commitment has stated that. */
function joinedFacts(purchase: Purchase, enterprise: EnterpriseId): NewFact[] {
  const hasJoined = purchase.invitations.get(enterprise)?.response === 'JOINED';
  return hasJoined ? [] : [purchaseFact(purchase, { fact: 'responded', enterprise, response: 'JOINED' })];
}

interface MemberEvent {
  readonly eventId: string;
  readonly data: { readonly enterpriseId: EnterpriseId; readonly quantity?: Quantity };
}

/** States the quantity that the member intends to buy, in place of its earlier demand. A withdrawal states zero. */
function intendedFact(purchase: Purchase, { data, eventId }: MemberEvent): NewFact {
  const { enterpriseId: enterprise, quantity = { value: '0', unit: purchase.item.unit } } = data;
  const ids = factIds('intended', eventId, purchase.demands.get(enterprise)?.statedBy);
  return purchaseFact(purchase, { fact: 'intended', enterprise, quantity, ...ids });
}

function committedFacts(purchase: Purchase, { data, eventId }: RecordedBulkPurchaseEvent<'CommitmentMade'>): NewFact[] {
  const commitment = { ...data, madeBy: eventId };
  return [...joinedFacts(purchase, data.enterpriseId), ...boundFacts(purchase, data.enterpriseId, commitment)];
}

/** Restates a corrected commitment. Its old savings are zeroed first, as a baseline may lack the new quantity. */
function correctedFacts(purchase: Purchase, { data, eventId }: RecordedBulkPurchaseEvent<'CommitmentCorrected'>) {
  const { enterpriseId: enterprise } = data;
  const earlier = getOrThrow(purchase.commitments, enterprise);
  const zeroContractedFacts = purchase.confirmation ? zeroSavingFacts(purchase, enterprise, 'CONTRACTED') : [];
  if (Number(data.quantity.value) === 0)
    return [...endedCommitmentFacts(purchase, { data, eventId }), ...zeroContractedFacts];
  return [
    ...zeroSavingFacts(purchase, enterprise, 'ESTIMATED'),
    ...zeroContractedFacts,
    ...boundFacts(purchase, enterprise, { ...earlier, ...data, madeBy: eventId }, earlier),
  ];
}

/** The facts of a commitment that binds the member. `earlier` is the commitment that it corrects. */
function boundFacts(purchase: Purchase, enterprise: EnterpriseId, commitment: Commitment, earlier?: Commitment) {
  const { quantity, maximumLandedUnitPrice, baselines, estimatedCost, madeBy } = commitment;
  const value = amountAt(maximumLandedUnitPrice, quantity);
  const ids = factIds('committed', madeBy, earlier?.madeBy);
  return [
    purchaseFact(purchase, { fact: 'committed', enterprise, quantity, value, binding: true, ...ids }),
    // The member is bound for this amount, and nothing of it is secured.
    purchaseFact(purchase, { fact: 'exposure', enterprise, value, secured: money(0, value.currency) }),
    ...savingFacts(purchase, 'ESTIMATED', enterprise, quantity, estimatedCost, baselines),
  ];
}

/** The member withdrew its commitment or was released from it. */
function endedCommitmentFacts(
  purchase: Purchase,
  { data: { enterpriseId: enterprise }, eventId }: MemberEvent,
): NewFact[] {
  const { madeBy, quantity } = getOrThrow(purchase.commitments, enterprise);
  const none = money(0, purchase.currency);
  const fact = { fact: 'committed' as const, enterprise, quantity, value: none, binding: false };
  return [
    purchaseFact(purchase, { ...fact, ...factIds('committed', eventId, madeBy) }),
    ...voidedFacts(purchase, enterprise),
  ];
}

/** Cancels what every committed member risks and saves, when the purchase fails or is cancelled. */
function calledOffFacts(purchase: Purchase): NewFact[] {
  const activeCommitments = purchase.commitments.filter(({ released }) => !released);
  return [...activeCommitments.keys()].flatMap((enterprise) => [
    ...voidedFacts(purchase, enterprise),
    ...(purchase.confirmation?.shares.has(enterprise) ? zeroSavingFacts(purchase, enterprise, 'CONTRACTED') : []),
  ]);
}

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

/**
 * States the member's realised saving from all its bills so far. Costs that the association bears for the member count
 * too. Nothing is stated until the goods are billed, since freight alone would look far cheaper than any baseline. If
 * the only invoice for the goods was voided, the saving is zero until a new invoice is shared.
 */
function realisedFacts(purchase: Purchase, { data }: RecordedBulkPurchaseEvent<'MemberCostAllocated'>): NewFact[] {
  const { cost, supplierTax, includesGoods } = memberCostOf(purchase, data.enterpriseId);
  if (!includesGoods) return [];
  return areGoodsBilled(purchase)
    ? withoutTax(savingFacts(purchase, 'REALISED', data.enterpriseId, data.acceptedQuantity, cost), supplierTax)
    : zeroSavingFacts(purchase, data.enterpriseId, 'REALISED');
}

const areGoodsBilled = ({ invoices }: Purchase): boolean =>
  invoices.some(({ allocationId, lines }) => allocationId !== undefined && lines.some(({ kind }) => kind === 'GOODS'));

/** Restates all savings after a baseline was corrected. If it has no price for a member, that saving becomes zero. */
function restatedSavingFacts(before: Purchase, after: Purchase): NewFact[] {
  const hasLostBasis = before.baselines.some((old) => !after.baselines.some(({ basis }) => basis === old.basis));
  return [...after.commitments.filter(({ released }) => !released)].flatMap(([enterprise, commitment]) => {
    const hasLostPrice = commitment.baselines.length < getOrThrow(before.commitments, enterprise).baselines.length;
    return listSavingStages(after, enterprise).flatMap(({ stage, quantity, cost }) => [
      ...(hasLostPrice || hasLostBasis ? zeroSavingFacts(before, enterprise, stage) : []),
      ...withoutTax(savingFacts(after, stage, enterprise, quantity, cost), memberCostOf(after, enterprise).supplierTax),
    ]);
  });
}

interface ReachedStage {
  readonly stage: SavingStage;
  readonly quantity: Quantity;
  readonly cost: Money;
}

/** Lists the stages that the member's saving has reached, each with its quantity and joint cost. */
function listSavingStages(purchase: Purchase, enterprise: EnterpriseId): ReachedStage[] {
  const { quantity, estimatedCost } = getOrThrow(purchase.commitments, enterprise);
  const share = purchase.confirmation?.shares.get(enterprise);
  const { cost, includesGoods, invoicedQuantity } = memberCostOf(purchase, enterprise);
  const receivedQuantity = findKeptQuantity(purchase, enterprise) ?? { ...quantity, value: invoicedQuantity };
  const isRealised = includesGoods && areGoodsBilled(purchase) && receivedQuantity.value !== '0';
  const stages: ReachedStage[] = [{ stage: 'ESTIMATED', quantity, cost: estimatedCost }];
  if (share) stages.push({ stage: 'CONTRACTED', quantity: share.quantity, cost: share.cost });
  if (isRealised) stages.push({ stage: 'REALISED', quantity: receivedQuantity, cost });
  return stages;
}

/** States how much of the member's prepayment this bill uses. The accounts of early releases don't record that. */
function prepaidFacts({ data }: RecordedBulkPurchaseEvent<'MemberCostAllocated'>): NewFact[] {
  const { enterpriseId: enterprise, prepaid } = data;
  const obligation = prepaymentPrefix;
  return prepaid
    ? [purchaseFact(data, { fact: 'obligationInvoiced', obligation, enterprise, billed: prepaid.minor })]
    : [];
}

/**
 * The saving against every baseline, at the price that was fixed when the member committed.
 * @param baselines those of a new commitment, which is not in the purchase's state yet
 */
const savingFacts = (
  purchase: Purchase,
  stage: SavingStage,
  enterprise: EnterpriseId,
  quantity: Quantity,
  cost: Money,
  baselines = getOrThrow(purchase.commitments, enterprise).baselines,
): NewFact[] =>
  baselines.map(({ baselineId, unitPrice }) => {
    const { basis } = getOrThrow(purchase.baselines, baselineId);
    const baselineCost = amountAt(unitPrice, quantity);
    return purchaseFact(purchase, {
      fact: 'saving',
      stage,
      enterprise,
      baseline: baselineId,
      basis,
      class: baselineClass[basis],
      quantity,
      baselineCost,
      jointCost: stage === 'ESTIMATED' ? withoutSupplierTax(purchase, enterprise, { quantity, cost }) : cost,
    });
  });
