import { uniq } from 'es-toolkit';
import {
  earliest,
  gatePrice,
  neutral,
  quantityOutcome,
  type EnterpriseId,
  type Instant,
  type NewFact,
  type RecordedEvent,
  type RecordedEventOfType,
} from '@jointly/kernel';
import { getCounting } from '../../accounts/member-record/counting';
import { requireExisting } from '../../framework/existing';
import { forInertEvents } from '../../framework/collect';
import { noFacts, withoutFacts, type FactTable } from '../../framework/fact-table';
import { jointSaleEvents, type JointSaleEvent } from './events';
import { isPaidAsBilled } from './phase';
import { totalGradedQuantity, isReleased, participants, noPrices, sumGradedQuantities, wasApprovedLate } from './rules';
import {
  estimatedGains,
  expectedGains,
  gainFact,
  gainFacts,
  pricesInForce,
  promisedGain,
  reclassifiedGains,
  saleFact,
  sharedGains,
  withdrawnGains,
  withdrawnOrRestoredGains,
} from './gain-facts';
import { latestShares, requireContract, type JointSaleState, type Sale } from './state';

/**
 * Translates a joint sale into facts: what members promised and delivered, and what they gained over selling alone. A
 * gain is ESTIMATED by a proposed contract, then CONTRACTED, REALISED by the final sharing, and at last VERIFIED.
 * A member's later gain replaces its earlier gain of the same stage. So a gain is withdrawn by stating it again at
 * `noPrices`, which makes it zero. "Gate prices" are what traders pay a member that sells alone.
 */
export const jointSaleFacts: FactTable<JointSaleState, JointSaleEvent> = {
  // The terms say which traders' prices gains are measured against. So this is fixed before any offer arrives. `HARD`
  // means that these prices do not depend on the offers, which is not so if the buyer is known.
  JointSaleOpened: (_before, { data }) => [
    saleFact(data, {
      fact: 'baselineLocked',
      baseline: data.saleId,
      basis: gatePrice,
      class: data.promisesDueAt ? 'SOFT' : 'HARD',
    }),
  ],
  SalePromised: promiseFacts,
  SalePromiseLapsed: (_before, { data: { enterpriseId: enterprise } }, sale) => [
    saleFact(sale, { fact: 'intended', enterprise, quantity: promisedGain(sale, enterprise, noPrices).quantity }),
    ...restateEstimates(sale, enterprise),
  ],
  SaleContractProposed: estimatedGains,
  SaleContractRejected: estimatedGains,
  // `reclassifiedGains` states the gains again if the event has made them proven or unproven.
  SaleContracted: (before, event, sale) => [...listCommitments(event, sale), ...reclassifiedGains(before, event, sale)],
  SalePricesChecked: reclassifiedGains,
  SaleGainRejected: reclassifiedGains,
  JointSaleCancelled: (before, event, sale) => [
    ...estimatedGains(before, event, sale),
    ...listCommitments(event, sale),
  ],
  SaleDelivered: restateIfEnded,
  SaleHandOverEnded: restateDeliveries,
  SaleWeighingClosed: restateIfEnded,
  SalePromiseExcused: restateDeliveries,
  SaleDateMoved: restateDeliveries,
  SaleDateAnswered: restateDeliveries,
  SaleCostRecorded: (_before, _event, sale) => expectedGains(sale),
  GatePricesNoted: (before, event, sale) => [
    ...(event.data.corrects ? expectedGains(sale) : []),
    ...reclassifiedGains(before, event, sale),
  ],
  SaleProceedsShared: (before, event, sale) => [
    ...(event.data.isFinal ? tieFacts(requireExisting(before)) : []),
    ...reclassifiedGains(before, event, sale),
  ],
  MemberProceedsShared: (_before, { data }, sale) => (data.isFinal ? sharedGains(sale, data) : []),
  SaleGainVerified: (before, event, sale) => [
    // If the buyer's payment was returned, `withdrawnOrRestoredGains` counts the gain once the buyer pays again.
    ...(isPaidAsBilled(sale) ? latestShares(sale).map((share) => gainFact(sale, share, 'VERIFIED')) : []),
    ...reclassifiedGains(before, event, sale),
  ],
  SaleSettlementRecorded: withdrawnOrRestoredGains,
  ...withoutFacts(
    'GatePricesStated',
    'SalePromisesEnded',
    'SalePriceCheckAsked',
    'SalePricesRejected',
    'SaleTermsCorrected',
    'ClusterCorrected',
    'TitleCorrected',
    'TextEdited',
    'PoolProgressTold',
    'SaleOfferRecorded',
    'SaleLotSent',
    'SaleWaybillCorrected',
    'SaleLotJudged',
    'SaleLotBilledAgain',
    'SaleAdvanceCorrected',
  ),
  ...forInertEvents(jointSaleEvents, noFacts),
};

function promiseFacts(
  before: JointSaleState,
  event: RecordedEventOfType<JointSaleEvent, 'SalePromised'>,
  sale: Sale,
): NewFact[] {
  const { enterpriseId: enterprise, promised, movedTo } = event.data;
  const { item, promises: earlierPromises } = requireExisting(before);
  const facts: NewFact[] = [];
  if (!earlierPromises.has(enterprise))
    facts.push(saleFact(sale, { fact: 'responded', enterprise, response: 'JOINED' }));
  facts.push(saleFact(sale, { fact: 'intended', enterprise, quantity: totalGradedQuantity(item, promised) }));
  // The promise was entered for this member by mistake, so the member has not responded after all.
  if (movedTo) facts.push(saleFact(sale, { fact: 'responded', enterprise, response: 'NONE' }));
  // Under a contract, a promise changes only by a correction.
  facts.push(...listCommitments(event, sale, uniq([enterprise, ...sale.promises.keys()])));
  if (sale.contract && promised.length === 0) facts.push(...withdrawnGains(sale, enterprise));
  // While a contract waits, a promise changes only by a move to the right member.
  return [...facts, ...restateEstimates(sale, enterprise)];
}

/**
 * While a contract waits, withdraws this member's estimate, and states those of all members with a promise again. They
 * change too, since the members share the costs.
 */
function restateEstimates(sale: Sale, enterprise: EnterpriseId): NewFact[] {
  if (!sale.proposed) return [];
  const noGain = promisedGain(sale, enterprise, noPrices);
  return [gainFact(sale, noGain, 'ESTIMATED'), ...gainFacts(sale, sale.proposed, 'ESTIMATED')];
}

/**
 * States which members sold together, as a `tie`. The tie is a correction if an earlier final sharing included a member
 * whose deliveries have all been removed since.
 */
function tieFacts(sale: Sale): NewFact[] {
  const deliverers = new Set([...sale.deliveries.values()].map(({ enterpriseId }) => enterpriseId));
  const parties = [...deliverers].sort();
  const namedWrongMember = latestShares(sale).some(
    ({ enterpriseId, isFinal, quantity }) => isFinal && quantity.value !== '0' && !deliverers.has(enterpriseId),
  );
  if (namedWrongMember) return [saleFact(sale, { fact: 'tie', parties, isCorrection: true })];
  return parties.length > 1 ? [saleFact(sale, { fact: 'tie', parties })] : [];
}

/** Under a contract, states what these members are bound to deliver, and what all members gain at its prices. */
function listCommitments(event: RecordedEvent, sale: Sale, members = [...sale.promises.keys()]): NewFact[] {
  if (!sale.contract) return [];
  const commitments = members.flatMap((enterprise) => {
    const { quantity, due: value } = promisedGain(sale, enterprise, pricesInForce(sale));
    const commitment = { fact: 'committed' as const, enterprise, quantity, value, binding: quantity.value !== '0' };
    return [saleFact(sale, commitment), ...deliveryObligation(sale, enterprise, event)];
  });
  return [...commitments, ...gainFacts(sale, pricesInForce(sale), 'CONTRACTED')];
}

/**
 * States the obligation of the member that the event names, or else those of all members.
 * @param formula the association's time zone, and the version of the formula of reliability
 */
function restateDeliveries(
  _before: unknown,
  event: RecordedEvent,
  sale: Sale,
  ...formula: Parameters<typeof getCounting>
) {
  const { enterpriseId } = event.data as { enterpriseId?: EnterpriseId };
  const lateAfter = getCounting(...formula).lateAfter(requireContract(sale).deliveryDueAt);
  const ids = enterpriseId ? [enterpriseId] : [...participants(sale)];
  return ids.flatMap((id) => deliveryObligation(sale, id, event, lateAfter));
}

/** Deliveries are judged once the hand-over has ended. Only a change after that needs new facts. */
function restateIfEnded(...change: Parameters<typeof restateDeliveries>) {
  const [, , sale] = change;
  return sale.ended ? restateDeliveries(...change) : [];
}

/**
 * The obligation to deliver the promised quantity in time, over all grades. It is stated again whenever it changes. A
 * member that delivered without a promise took part too. Its obligation has the value 0, so it does not count in its
 * reliability.
 */
function deliveryObligation(
  sale: Sale,
  enterprise: EnterpriseId,
  { association: counterparty }: RecordedEvent,
  endOfDueDay?: Instant,
): NewFact[] {
  const { saleId, deliveries, ended, item } = sale;
  const { quantity, due: value } = promisedGain(sale, enterprise, pricesInForce(sale));
  const { deliveryDueAt: dueAt } = requireContract(sale);
  const obligation = `${saleId}_${enterprise}`;
  const obligationTerms = { counterparty, dueAt, graceDays: 0, value };
  const due = saleFact(sale, { fact: 'obligationDue', obligation, of: 'QUANTITY', enterprise, ...obligationTerms });
  // A deadline at midnight ends the day before, so a weighing at that very moment is late.
  const lastTimelyMoment = earliest(dueAt, endOfDueDay ?? dueAt);
  const timelyDeliveries = [...deliveries.values()].filter(
    (delivery) => delivery.enterpriseId === enterprise && delivery.weighedAt <= lastTimelyMoment,
  );
  // A neutral outcome counts neither for nor against the member's reliability.
  const tookNoPart = quantity.value === '0' && timelyDeliveries.length === 0;
  // A shortfall is not the member's fault if the contract was approved only after its date of delivery.
  const wasBoundTooLate = wasApprovedLate(sale) && sumGradedQuantities(timelyDeliveries).lt(quantity.value);
  const isNeutral = isReleased(sale, enterprise) || tookNoPart || wasBoundTooLate;
  if (!ended && !isNeutral) return [due];
  const outcome = isNeutral ? neutral : quantityOutcome(totalGradedQuantity(item, timelyDeliveries), quantity);
  // The outcome is about the whole obligation, so its share is 1.
  const observation = { outcome, share: '1', observedAt: dueAt };
  return [due, saleFact(sale, { fact: 'obligationDischarged', obligation, enterprise, ...observation })];
}
