// States what members gain over selling alone, at each stage of a sale.
import {
  gatePrice,
  money,
  type EnterpriseId,
  type NewFact,
  type RecordedEvent,
  type SavingStage,
} from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import type { FactWithoutAction } from '../../framework/fact-table';
import type { PriceList, SaleData } from './events';
import { isPaidAsBilled } from './phase';
import { isGainProven, isGainVerified } from './proof';
import { totalGradedQuantity, calculateGradedWorth, findBindingPromises, noPrices } from './rules';
import { expectedCosts } from './sharing';
import { latestShares, type JointSaleState, type Sale } from './state';

export const saleFact = ({ saleId: id }: { readonly saleId: string }, fact: FactWithoutAction): NewFact => ({
  ...fact,
  action: { kind: 'jointSale', id },
});

/** What a member earns in the sale (`due`), beside what traders would have paid it at the gate (`alone`). */
type Gain = Readonly<Pick<SaleData<'MemberProceedsShared'>, 'saleId' | 'enterpriseId' | 'quantity' | 'alone' | 'due'>>;

/** States a gain as a `saving` fact. In a sale, its fields `baselineCost` and `jointCost` hold income, not costs. */
export const gainFact = (
  sale: Sale,
  { saleId, enterpriseId: enterprise, quantity, alone, due }: Gain,
  stage: SavingStage,
): NewFact => {
  const baseline = { baseline: saleId, basis: gatePrice, class: isGainProven(sale) ? 'HARD' : 'SOFT' } as const;
  return saleFact(
    { saleId },
    { fact: 'saving', stage, enterprise, ...baseline, quantity, baselineCost: alone, jointCost: due },
  );
};

/** Sets the gains to zero if the buyer's payment is returned after the sharing, until the buyer pays again. */
export function withdrawnOrRestoredGains(before: JointSaleState, _event: RecordedEvent, sale: Sale): NewFact[] {
  const isPaid = isPaidAsBilled(sale);
  if (!sale.shared?.isFinal) return [];
  const wasPaid = isPaidAsBilled(requireExisting(before));
  if (isPaid === wasPaid) return [];
  return latestShares(sale).flatMap((share) => sharedGains(sale, share));
}

/** The gain by a member's final share. It is zero while the buyer's payment is returned. */
export function sharedGains(sale: Sale, share: Gain): NewFact[] {
  const nothing = money(0, sale.currency);
  const isReturned = sale.shared?.isFinal && !isPaidAsBilled(sale);
  const gain = isReturned
    ? { ...share, quantity: { ...share.quantity, value: '0' }, alone: nothing, due: nothing }
    : share;
  const stages = isGainVerified(sale) ? (['REALISED', 'VERIFIED'] as const) : (['REALISED'] as const);
  return stages.map((stage) => gainFact(sale, gain, stage));
}

/**
 * What the promised quantity would bring at these prices. A promise does not bind the member below its least price. If
 * nothing binds the member, the quantity is zero, which withdraws the earlier estimate.
 */
export function promisedGain(sale: Sale, enterpriseId: EnterpriseId, prices: PriceList): Gain {
  const { saleId, item } = sale;
  const bindingPromises = findBindingPromises(sale, prices, enterpriseId);
  const alone = calculateGradedWorth(sale, bindingPromises, gatePricesFor(sale, prices));
  return {
    saleId,
    enterpriseId,
    quantity: totalGradedQuantity(item, bindingPromises),
    alone,
    due: calculateGradedWorth(sale, bindingPromises, prices),
  };
}

/**
 * What traders paid when these prices were proposed or approved. Later prices of traders don't change the gain. Callers
 * pass the object `sale.proposed` itself for a proposal, so comparing by identity tells the two cases apart.
 */
const gatePricesFor = ({ proposed, gatePricesThen }: Sale, prices: PriceList): PriceList =>
  (prices === proposed ? gatePricesThen.proposed : gatePricesThen.contracted) ?? noPrices;

/** What members would gain at these prices, after the costs so far. */
export function gainFacts(sale: Sale, prices: PriceList, stage: SavingStage): NewFact[] {
  const costs = expectedCosts(sale, prices);
  return [...sale.promises.keys()].map((id) => {
    const { due, ...gain } = promisedGain(sale, id, prices);
    const costsOfMember = costs.get(id)?.toNumber() ?? 0;
    const dueAfterCosts = money(due.minor - costsOfMember, due.currency);
    return gainFact(sale, { ...gain, due: dueAfterCosts }, stage);
  });
}

/** The gains by the proposed contract. Without one, they are those of the approved contract, or nothing. */
export function estimatedGains(_before: JointSaleState, _event: RecordedEvent, sale: Sale): NewFact[] {
  return gainFacts(sale, sale.proposed ?? pricesInForce(sale), 'ESTIMATED');
}

export const withdrawnGains = (sale: Sale, enterprise: EnterpriseId): NewFact[] =>
  (['ESTIMATED', 'CONTRACTED'] as const).map((stage) =>
    gainFact(sale, promisedGain(sale, enterprise, noPrices), stage),
  );

/**
 * States the gains by the proposed contract and by the approved contract again, after costs or gate prices changed.
 */
export const expectedGains = (sale: Sale): NewFact[] => [
  ...(sale.proposed ? gainFacts(sale, sale.proposed, 'ESTIMATED') : []),
  ...(sale.contract ? gainFacts(sale, pricesInForce(sale), 'CONTRACTED') : []),
];

export const pricesInForce = ({ status, contract }: Sale): PriceList =>
  status === 'CANCELLED' ? noPrices : (contract ?? noPrices);

/** States the gains of all stages again, if the event has made them proven or unproven. */
export function reclassifiedGains(state: JointSaleState, event: RecordedEvent, sale: Sale): NewFact[] {
  const before = requireExisting(state);
  if (isGainProven(before) === isGainProven(sale) || !(sale.proposed ?? sale.contract)) return [];
  const finalShares = latestShares(sale).filter(({ isFinal }) => isFinal);
  const verifiedBefore = isGainProven(sale) ? [] : finalShares.map((share) => gainFact(before, share, 'VERIFIED'));
  return [
    ...estimatedGains(before, event, sale),
    ...gainFacts(sale, pricesInForce(sale), 'CONTRACTED'),
    ...finalShares.flatMap((share) => sharedGains(sale, share)),
    ...verifiedBefore.map((fact) => ({ ...fact, isWithdrawn: true as const })),
  ];
}
