// What the approver of a known price sees: the goods, both prices, the quantities and the deadline.
// The second price is the "price alone", which a member would pay by itself. The purchase stores it as a baseline. Its
// basis is STANDALONE if a recent, separate paper proves it.
import { pick } from 'es-toolkit';
import { ifSet, type Instant, type JsonObject } from '@jointly/kernel';
import { priceSmallestOrder, toStatedOffer, type Figures, type Statement } from './statement';
import type { Values } from '../../../framework/changes';
import { toMoney } from '../rules/bounds';
import { calculateOfferValue } from '../rules/pool';
import type { Purchase } from '../state/purchase';
import { judgeBasis } from './rules';

/**
 * The result is laid over the proposal's own fields, so undefined hides a field. For example, a single price tier is
 * shown as `unitPrice`, and `tiers` is hidden.
 */
function describeFigures(figures: Figures, purchase: Purchase, isSavingProven: boolean): Values {
  const { item, tiers, charges = [], priceAlone, minimumMembers = 1, maximumQuantity } = figures;
  const hasOnePrice = tiers.length === 1 && Number(tiers[0]?.from) === 0;
  const hasOnlyFreight = charges.length === 1 && charges[0]?.kind === 'FREIGHT';
  const parties = pick(figures, ['supplierId', 'supplierMemberId']);
  const rates = pick(figures, ['taxRate', 'freightTaxRate']);
  const bounds = pick(figures, ['minimumQuantity', 'maximumQuantity', 'maximumUnitPrice', 'commitmentsCloseAt']);
  const terms = pick(figures, ['payment', 'packSize', 'prepayment']);
  const value = calculateOfferValue(toStatedOffer(figures), purchase, maximumQuantity);
  return {
    ...parties,
    title: figures.title === item.name ? undefined : figures.title,
    item: pick(item, ['name', 'specification']),
    unitPrice: hasOnePrice ? tiers[0]?.unitPrice : undefined,
    tiers: hasOnePrice ? undefined : tiers,
    freight: hasOnlyFreight ? charges[0]?.amount : undefined,
    charges: hasOnlyFreight ? undefined : charges,
    ...rates,
    ...(priceAlone && { unitPriceAlone: priceAlone, comparedAt: figures.comparedAt, isSavingProven }),
    ...bounds,
    defaultMaximum: figures.maximumUnitPrice ? undefined : priceSmallestOrder(figures, purchase),
    ...terms,
    minimumMembers: minimumMembers > 1 ? minimumMembers : undefined,
    largestValue: toMoney(value, purchase),
    ...Object.fromEntries(hiddenFields.map((field) => [field, undefined])),
  };
}

const hiddenFields = ['priceAlone', 'estimatedValue', 'comparisonEvidence', 'clusterId', 'suggestionId', 'reason'];

/** Describes the price whose award is proposed or approved. Undefined in any other purchase. */
export function describeKnownPrice(purchase: Purchase): Values | undefined {
  const { knownPrice, award, offers, baselines, terms, title, item } = purchase;
  const offer = award && offers.get(award.offerId);
  if (!knownPrice || !offer) return undefined;
  const shownStatus = award.approvalsOutstanding > 0 ? 'DECLARED' : 'VERIFIED';
  const baseline = baselines.find(({ status }) => status === shownStatus);
  const comparison = ifSet({ priceAlone: baseline?.schedule[0]?.unitPrice });
  const figures = { ...terms, ...offer, ...knownPrice, ...comparison, title, item };
  return describeFigures(figures, purchase, baseline?.basis === 'STANDALONE');
}

/** The approver of a correction sees the new values (`effects`) beside the present ones (`before`). */
export const changesOfCorrectedPrice = {
  effects(input: JsonObject, purchase: Purchase, now: Instant): Values {
    const statement = input as Statement;
    return describeFigures(statement, purchase, judgeBasis(purchase, statement, now) === 'STANDALONE');
  },
  before: (_input: JsonObject, purchase: Purchase): Values => describeKnownPrice(purchase) ?? {},
};
