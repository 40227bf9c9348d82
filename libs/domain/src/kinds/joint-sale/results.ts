// Translates a sale into the facts behind members' results: who delivered (`tookPart`), when (`happened`), and what
// each member's proceeds are compared with (`compared`). Two more facts are stated:
// - `proceeds` is what members have earned while the buyer has paid only a part.
// - `charged` is the association's commission, which is a cost without a supplier. It is no gain until members bear it.
//   A commission of 50 is stated as 50. Sharing the proceeds adds -50 under the id 'shared', so nothing is left.
import { latest, type EnterpriseId, type Instant, type RecordedEvent, type ResultFact } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import type { ResultTable } from '../../framework/fact-table';
import type { JointSaleEvent, SaleData } from './events';
import { describeInterimProceeds, hasInterimProceeds, listGateBaselines, sumCommission } from './interim-proceeds';
import { isOpen, isPaidAsBilled } from './phase';
import { actionOf, creditedTo, latestShares, type JointSaleState, type Sale } from './state';
import { isGainProven } from './proof';

export const jointSaleResults: ResultTable<JointSaleState, JointSaleEvent> = {
  SaleDelivered: (before, event, sale) => {
    const { enterpriseId: enterprise } = event.data;
    const memberDeliveries = [...sale.deliveries.values()].filter(({ enterpriseId }) => enterpriseId === enterprise);
    const times = memberDeliveries.map(({ weighedAt }) => weighedAt);
    const amounts = [...changedGains(before, event, sale), ...(event.data.movedDays ? redatedFacts(sale) : [])];
    return [{ fact: 'tookPart', action: actionOf(sale), enterprise, times }, ...amounts];
  },

  SaleProceedsShared: (before, event, sale) => [
    ...happened(sale),
    ...sharedCharges(before, event, sale),
    ...interimProceeds(before, event, sale),
  ],

  SaleCostRecorded: (before, event, sale) => {
    const { supplierId, itemId: id, difference, tradedAt: at = event.occurredAt } = event.data;
    const proceeds = interimProceeds(before, event, sale);
    if (supplierId !== undefined) return proceeds;
    return [charged(sale, id, difference.minor, at), ...proceeds];
  },
  JointSaleCancelled: sharedCharges,

  MemberProceedsShared: (_before, { data, occurredAt }, sale) => [compareShare(sale, data, occurredAt)],
  GatePricesNoted: changedGains,
  SalePricesChecked: changedGains,
  SaleGainVerified: changedGains,
  SaleGainRejected: changedGains,
  SaleDateMoved: changedGains,
  SaleLotSent: changedGains,
  SaleLotJudged: changedGains,
  SaleLotBilledAgain: changedGains,
  SaleAdvanceCorrected: changedGains,
  SaleSettlementRecorded: changedGains,
  SaleContracted: interimProceeds,
  SaleHandOverEnded: endedDeliveries,
  SalePricesRejected: interimProceeds,
  SalePromised: interimProceeds,
  SalePromiseExcused: interimProceeds,
  SaleWeighingClosed: endedDeliveries,
};

/** States a commission of the association. A later fact with the same id replaces it. */
const charged = (sale: Sale, id: string, minor: number, at: Instant): ResultFact => ({
  fact: 'charged',
  action: actionOf(sale),
  id,
  minor,
  at,
});

function happened(sale: Sale): ResultFact[] {
  const times = [...sale.deliveries.values()].map(({ weighedAt }) => weighedAt);
  return times.length > 0 ? [{ fact: 'happened', action: actionOf(sale), at: times.reduce(latest) }] : [];
}

/**
 * States the sale and its commissions again after a corrected weighing has moved their day. A corrected commission has
 * several account items. Its present amount is stated for the first item, and zero for the others.
 */
function redatedFacts(sale: Sale): ResultFact[] {
  const charges = [...sale.costs.values()].flatMap(({ supplierId, itemIds = [], amount, tradedAt }) =>
    supplierId || !tradedAt
      ? []
      : itemIds.map((id, index) => charged(sale, id, index === 0 ? amount.minor : 0, tradedAt)),
  );
  const sharing = sale.datedSharings?.at(-1);
  return sharing
    ? [...happened(sale), ...charges, charged(sale, 'shared', 0 - sharing.commission, sharing.tradedAt)]
    : charges;
}

/** A sharing puts the association's own charges on the members, and a cancellation makes them a loss. */
function sharedCharges(_before: JointSaleState, { data, occurredAt }: RecordedEvent, sale: Sale): ResultFact[] {
  const { tradedAt: at = occurredAt } = data as { readonly tradedAt?: Instant };
  return [charged(sale, 'shared', 0 - sumCommission(sale), at)];
}

/** States what members have earned while the buyer has paid only a part, and clears that afterwards. */
function interimProceeds(state: JointSaleState, { type, occurredAt: at }: RecordedEvent, sale: Sale): ResultFact[] {
  const before = requireExisting(state);
  if (!hasInterimProceeds(sale) && !hasInterimProceeds(before)) return [];
  const settlesNoLot = sale.lots.every((_lot, lotId) => isOpen(sale, lotId) === isOpen(before, lotId));
  if (type === 'SaleSettlementRecorded' && settlesNoLot) return [];
  const proceeds = describeInterimProceeds(sale, type === 'SaleProceedsShared');
  return [{ fact: 'proceeds', action: actionOf(sale), at, ...proceeds }];
}

/**
 * A shared gain counts again when reopened deliveries end. If a release up to 0.6 shared it, the sale has no
 * `datedSharings`, and the gain waits for the next sharing.
 */
function endedDeliveries(before: JointSaleState, event: RecordedEvent, sale: Sale): ResultFact[] {
  return sale.datedSharings ? changedGains(before, event, sale) : interimProceeds(before, event, sale);
}

/**
 * Compares members' shares again. That concerns all members if the sale has become complete or incomplete, or its
 * gain proven or unproven, and otherwise only the members whose advance has changed.
 */
function changedGains(state: JointSaleState, event: RecordedEvent, sale: Sale): ResultFact[] {
  const before = requireExisting(state);
  const hasCompletenessChanged = isPaidAsBilled(sale) !== isPaidAsBilled(before);
  const concernsAll = hasCompletenessChanged || isGainProven(sale) !== isGainProven(before);
  const isCreditedAnew = (id: EnterpriseId) => creditedTo(sale, id).inAll.minor !== creditedTo(before, id).inAll.minor;
  const comparisons = latestShares(sale)
    .filter(({ enterpriseId }) => concernsAll || isCreditedAnew(enterpriseId))
    .map((share) => compareShare(sale, share, event.occurredAt));
  return [...comparisons, ...interimProceeds(before, event, sale)];
}

/**
 * Compares what a member got (`due`) with what traders would have paid it (`alone`). The comparison has a baseline only
 * if the share is final, the buyer has paid everything, and the member's credit still equals the share.
 */
function compareShare(sale: Sale, share: SaleData<'MemberProceedsShared'>, at: Instant): ResultFact {
  const { enterpriseId: enterprise, due, isFinal } = share;
  const isComparable = isFinal && isPaidAsBilled(sale) && creditedTo(sale, enterprise).inAll.minor === due.minor;
  return {
    fact: 'compared',
    action: actionOf(sale),
    enterprise,
    // Results are stated as costs, so income is negative.
    bill: -due.minor,
    compared: -due.minor,
    baselines: isComparable ? listGateBaselines(share) : [],
    ...(!isGainProven(sale) && { isUnchecked: true }),
    at,
  };
}
