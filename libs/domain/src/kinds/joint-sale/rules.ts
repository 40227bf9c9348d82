// Rules and calculations that several commands on joint sales share. Goods are sold by grade, which is a class of
// quality. "Gate prices" are what traders pay at the farm gate to a member that sells alone.
import { isEqual } from 'es-toolkit';
import {
  Decimal,
  orThrow,
  quantityFromDecimal,
  roundMoney,
  sumDecimalsBy,
  sumMoney,
  type Currency,
  type EnterpriseId,
  type Instant,
  type Money,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { findFirstRefusal } from '../../framework/first-refusal';
import type { ByEnterprise } from '../../framework/lookups';
import type { ActionRule } from '../../joint-action/commands-on';
import { moneyRefusal } from '../../joint-action/amounts';
import { toBookCurrency } from '../../parts/exchange';
import type { PriceList, Promised } from './events';
import { refusal } from './refusals';
import { requireContract, type Offer, type Sale } from './state';

/** A rule about the sale itself. */
export type SaleRule<Data = unknown, Lookups = unknown> = ActionRule<Sale, Data, Lookups>;

/** The largest number of members in a sale. A sharing has an event for each, and all must fit in one append. */
export const mostMembers = 500;

/** The members that promised or delivered something. Every member that has delivered has an entry in `credits`. */
export const participants = ({ promises, credits }: Sale): ReadonlySet<EnterpriseId> =>
  new Set([...promises.keys(), ...credits.keys()]);

export const hasRoomForMember: SaleRule<ByEnterprise> = (sale, { data }) => {
  const members = participants(sale);
  return members.has(data.enterpriseId) || members.size < mostMembers
    ? undefined
    : refusal('SALE_FULL', { most: mostMembers });
};

export const noContractWaits: SaleRule = ({ proposed }) => (proposed ? refusal('CONTRACT_PENDING') : undefined);

export const isNotShared: SaleRule = ({ shared }) =>
  shared?.isFinal ? refusal('ALREADY_DECIDED', { status: 'shared out', field: 'enterpriseId' }) : undefined;

export const isContracted: SaleRule = ({ contract }) => (contract ? undefined : refusal('NOT_CONTRACTED'));

/** Refuses a list that names an unknown grade, names one twice, or lacks one although it needs every grade. */
export function gradesRefusal(
  grades: readonly string[],
  entries: readonly { readonly grade: string }[],
  { field, needsEveryGrade = false }: { readonly field: string; readonly needsEveryGrade?: boolean },
): Refusal | undefined {
  const namedGrades = new Set(entries.map(({ grade }) => grade));
  const hasUnknown = [...namedGrades].some((grade) => !grades.includes(grade));
  const hasRepeated = namedGrades.size !== entries.length;
  const lacksGrade = needsEveryGrade && namedGrades.size !== grades.length;
  return hasUnknown || hasRepeated || lacksGrade
    ? refusal('WRONG_GRADES', { grades: grades.join(', '), field })
    : undefined;
}

/** The currency of all prices in a list. A list in another currency than the sale's has an `exchange` rate. */
export function listCurrency({ currency }: Pick<Sale, 'currency'>, { prices, exchange }: PriceList): Currency {
  if (!exchange) return currency;
  const [firstPrice] = prices;
  return firstPrice?.unitPrice.currency ?? currency;
}

/** Checks a price list. Each price must be valid in the list's currency, and once it is converted. */
export const pricesRefusal = (
  sale: Pick<Sale, 'terms' | 'currency'>,
  list: PriceList,
  options: Parameters<typeof gradesRefusal>[2],
): Refusal | undefined =>
  gradesRefusal(sale.terms.grades, list.prices, options) ??
  findFirstRefusal(list.prices, ({ grade, unitPrice }, index) => {
    const field = `${options.field}.${index}.unitPrice`;
    const amount = orThrow(findGradePrice(list, grade), 'the price of a listed grade').toFixed();
    const converted = { amount, currency: sale.currency };
    return (
      moneyRefusal({ currency: listCurrency(sale, list) }, unitPrice, field) ?? moneyRefusal(sale, converted, field)
    );
  });

export const arePrices =
  (options: { readonly needsEveryGrade?: true } = {}): SaleRule<PriceList> =>
  (sale, { data }) =>
    pricesRefusal(sale, data, { field: 'prices', ...options });

/** The price of a grade in the sale's currency. */
export function findGradePrice({ prices, exchange }: PriceList, grade: string): Decimal | undefined {
  const gradePrice = prices.find((price) => price.grade === grade);
  return gradePrice && toBookCurrency(new Decimal(gradePrice.unitPrice.amount), exchange);
}

/** Returns the gate prices that were last noted by this time. For a time before all notes, it returns the first. */
export const gatePricesAt = ({ gatePrices }: Sale, at: Instant): PriceList =>
  gatePrices.findLast(({ notedAt }) => notedAt <= at) ?? gatePrices[0] ?? noPrices;

export const noPrices: PriceList = { prices: [] };

/** The traders' latest prices. */
export const gatePricesNow = ({ gatePrices }: Sale): PriceList => gatePrices.at(-1) ?? noPrices;

/** Whether every grade has a gate price. A grade lacks one if it was added after the prices were noted. */
export const hasAllGatePrices = (sale: Sale): boolean =>
  sale.terms.grades.every((grade) => findGradePrice(gatePricesNow(sale), grade));

interface Graded {
  readonly grade: string;
  readonly quantity: Quantity;
}

/** The value of these quantities at these prices. */
export const calculateGradedWorth = ({ currency }: Sale, graded: readonly Graded[], prices: PriceList): Money => {
  const amounts = graded.map(({ grade, quantity }) => findGradePrice(prices, grade)?.times(quantity.value) ?? 0);
  return roundMoney(Decimal.sum(0, ...amounts), currency);
};

export const sumGradedQuantities = (entries: readonly Pick<Graded, 'quantity'>[]): Decimal =>
  sumDecimalsBy(entries, ({ quantity }) => quantity.value);

/** The sum as a quantity in the unit of what is sold. */
export const totalGradedQuantity = (item: Sale['item'], entries: readonly Pick<Graded, 'quantity'>[]): Quantity =>
  quantityFromDecimal(sumGradedQuantities(entries), item.unit);

/** Lists the grades of a member's promise that bind it: those for which these prices reach its least price. */
export const findBindingPromises = (
  { promises }: Sale,
  prices: PriceList,
  enterprise: EnterpriseId,
): readonly Promised[] =>
  (promises.get(enterprise) ?? []).filter(({ grade, leastPrice }) =>
    findGradePrice(prices, grade)?.gte(leastPrice?.amount ?? 0),
  );

/** Whether a member's goods may be missing only because no weighing sheet has its final weight. */
export function isUnweighed(sale: Sale, id: EnterpriseId): boolean {
  const { ended, knownBuyer, weighedIds, deliveries } = sale;
  const usesSheets = knownBuyer !== undefined || weighedIds !== undefined;
  if (!ended || !usesSheets || weighedIds?.has(id)) return false;
  const delivered = sumGradedQuantities([...deliveries.values()].filter(({ enterpriseId }) => enterpriseId === id));
  return delivered.lt(sumGradedQuantities(findBindingPromises(sale, requireContract(sale), id)));
}

/**
 * Whether a shortfall has no consequence: it is excused, the member has not accepted a moved deadline, or nobody has
 * stated the member's weight.
 */
export function isReleased(sale: Sale, id: EnterpriseId): boolean {
  const standing = sale.dateStandings?.get(id);
  return sale.excused.has(id) || standing === 'WITHDRAWN' || standing === 'MUST_AGREE' || isUnweighed(sale, id);
}

/** The members that have delivered less than the contract binds them to, and have neither an excuse nor withdrawn. */
export const findShortMembers = (sale: Sale): EnterpriseId[] => {
  const deliveriesByMember = sale.deliveries.groupBy(({ enterpriseId }) => enterpriseId);
  return [...sale.promises.keys()].filter((member) => {
    if (sale.excused.has(member) || sale.dateStandings?.get(member) === 'WITHDRAWN') return false;
    const delivered = sumGradedQuantities([...(deliveriesByMember.get(member)?.values() ?? [])]);
    const promised = sumGradedQuantities(findBindingPromises(sale, requireContract(sale), member));
    return delivered.lt(promised);
  });
};

/**
 * Whether this date moves a deadline that is still running, so that members have to be asked. After the deadline, a new
 * one is only a second chance, and binds nobody for longer.
 */
export const movesDeadline = ({ contract, ended }: Sale, deliveryDueAt: Instant): boolean =>
  contract !== undefined && !ended && contract.deliveryDueAt !== deliveryDueAt;

/**
 * Whether an offer has the contract's buyer and last day, and binds the members to the same quantities. Such a
 * correction is still possible once the offer has expired or the last day has passed.
 */
export function changesOnlyPrices(sale: Sale, offer: Omit<Offer, 'expiresAt'>): boolean {
  const { contract, promises } = sale;
  if (contract?.buyerId !== offer.buyerId || contract.deliveryDueAt !== offer.deliveryDueAt) return false;
  const bindsAlike = (id: EnterpriseId) =>
    isEqual(findBindingPromises(sale, contract, id), findBindingPromises(sale, offer, id));
  return promises.keySeq().every(bindsAlike);
}

/** The value at these prices of everything that members have promised. */
export const poolValue = (sale: Sale, prices: PriceList): Money =>
  sumMoney(
    [...sale.promises.keys()].map((id) => calculateGradedWorth(sale, findBindingPromises(sale, prices, id), prices)),
    sale.currency,
  );

/** Whether a delivery is in a lot. */
export const isSent = ({ lots }: Sale, id: string, exceptLot?: string): boolean =>
  lots.some(({ deliveries }, lotId) => lotId !== exceptLot && deliveries.some(({ deliveryId }) => deliveryId === id));

/** A known buyer's price holds for the goods of its delivery day, so it can be approved after that day. */
export const mayBeApprovedLate = ({ knownBuyer, contract }: Sale, offer: Offer): boolean =>
  knownBuyer !== undefined && !contract && offer.expiresAt >= offer.deliveryDueAt;

export const isOfferValid = (sale: Sale, offer: Offer, now: Instant): boolean =>
  (offer.expiresAt > now && offer.deliveryDueAt > now) || mayBeApprovedLate(sale, offer);

/** Whether the last day for deliveries had passed before any contract bound the members. */
export const wasApprovedLate = ({ knownBuyer, contract }: Sale): boolean =>
  contract !== undefined && knownBuyer?.missedDueAt === contract.deliveryDueAt;
