// Rules and calculations that several commands on joint sales share.
import { isEqual } from 'es-toolkit';
import {
  Decimal,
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
import { firstRefusalIn } from '../../framework/first-refusal';
import type { ByEnterprise } from '../../framework/lookups';
import type { ActionRule } from '../../joint-action/commands-on';
import { moneyRefusal } from '../../joint-action/amounts';
import { toBookCurrency } from '../../parts/exchange';
import type { PriceList, Promised } from './events';
import { refusal } from './refusals';
import type { Offer, Sale } from './state';

/** A rule about the sale itself. */
export type SaleRule<Data = unknown, Lookups = unknown> = ActionRule<Sale, Data, Lookups>;

/** The most members of a sale, since the parts of all of them are recorded in one append. */
const mostMembers = 500;

/** The members that promised or delivered something. Each delivery credits its member with an amount. */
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

/** The refusal if a list names an unknown grade or one twice, or if `all` are required and one is missing. */
export function gradesRefusal(
  grades: readonly string[],
  named: readonly { readonly grade: string }[],
  { field, all = false }: { readonly field: string; readonly all?: boolean },
): Refusal | undefined {
  const distinct = new Set(named.map(({ grade }) => grade));
  const areKnown = [...distinct].every((grade) => grades.includes(grade));
  return areKnown && distinct.size === named.length && (!all || distinct.size === grades.length)
    ? undefined
    : refusal('WRONG_GRADES', { grades: grades.join(', '), field });
}

/** The currency of all prices in a list. A list in another currency than the sale's has an `exchange` rate. */
export const listCurrency = ({ currency }: Pick<Sale, 'currency'>, { prices, exchange }: PriceList): Currency =>
  (exchange && prices[0]?.unitPrice.currency) ?? currency;

/** Checks a price list for some or all grades. */
export const arePrices =
  (options: { readonly all?: true } = {}): SaleRule<PriceList> =>
  (sale, { data: list }) =>
    gradesRefusal(sale.terms.grades, list.prices, { field: 'prices', ...options }) ??
    firstRefusalIn(list.prices, ({ grade, unitPrice }, place) => {
      const field = `prices.${place}.unitPrice`;
      const price = { amount: priceOf(list, grade)!.toFixed(), currency: sale.currency };
      return moneyRefusal({ currency: listCurrency(sale, list) }, unitPrice, field) ?? moneyRefusal(sale, price, field);
    });

/** The price of a grade in the sale's currency. */
export function priceOf({ prices, exchange }: PriceList, grade: string): Decimal | undefined {
  const found = prices.find((price) => price.grade === grade);
  return found && toBookCurrency(new Decimal(found.unitPrice.amount), exchange);
}

/** The prices at the gate at this time, or the first known ones. Traders pay them to members who sell alone. */
export const gatePricesAt = ({ gatePrices }: Sale, at: Instant): PriceList =>
  gatePrices.findLast(({ notedAt }) => notedAt <= at) ?? gatePrices[0] ?? noPrices;

export const noPrices: PriceList = { prices: [] };

/** The traders' latest prices. */
export const gatePricesNow = ({ gatePrices }: Sale): PriceList => gatePrices.at(-1) ?? noPrices;

/** A grade that was added after the traders' prices were noted has none yet. */
export const hasAllGatePrices = (sale: Sale): boolean =>
  sale.terms.grades.every((grade) => priceOf(gatePricesNow(sale), grade));

interface Graded {
  readonly grade: string;
  readonly quantity: Quantity;
}

/** The value of these quantities at these prices. */
export const worthOf = ({ currency }: Sale, graded: readonly Graded[], prices: PriceList): Money => {
  const amounts = graded.map(({ grade, quantity }) => priceOf(prices, grade)?.times(quantity.value) ?? 0);
  return roundMoney(Decimal.sum(0, ...amounts), currency);
};

export const totalOf = (all: readonly Pick<Graded, 'quantity'>[]): Decimal =>
  sumDecimalsBy(all, ({ quantity }) => quantity.value);

/** The part of a promise that binds the member at these prices. Grades below its least price do not. */
export const findBindingPromises = (
  { promises }: Sale,
  prices: PriceList,
  enterprise: EnterpriseId,
): readonly Promised[] =>
  (promises.get(enterprise) ?? []).filter(({ grade, leastPrice }) =>
    priceOf(prices, grade)?.gte(leastPrice?.amount ?? 0),
  );

/** Whether a shortfall has no consequence: it is excused, or the member has not accepted a moved deadline. */
export const isReleased = ({ excused, dateStandings }: Sale, id: EnterpriseId): boolean =>
  excused.has(id) || dateStandings?.get(id) === 'WITHDRAWN' || dateStandings?.get(id) === 'MUST_AGREE';

/** The members that have delivered less than the contract binds them to, and have neither an excuse nor withdrawn. */
export const findShortMembers = (sale: Sale): EnterpriseId[] => {
  const delivered = sale.deliveries.groupBy(({ enterpriseId }) => enterpriseId);
  return [...sale.promises.keys()].filter(
    (id) =>
      !sale.excused.has(id) &&
      sale.dateStandings?.get(id) !== 'WITHDRAWN' &&
      totalOf([...(delivered.get(id)?.values() ?? [])]).lt(totalOf(findBindingPromises(sale, sale.contract!, id))),
  );
};

/** After the deadline, a new one is only a second chance. Nobody is bound for longer by it. */
export const movesDeadline = ({ contract, ended }: Sale, deliveryDueAt: Instant): boolean =>
  contract !== undefined && !ended && contract.deliveryDueAt !== deliveryDueAt;

/**
 * Whether an offer has the contract's buyer and last day, and binds the members to the same quantities. Such a correction
 * is still possible once the offer has expired or the last day has passed.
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
    [...sale.promises.keys()].map((id) => worthOf(sale, findBindingPromises(sale, prices, id), prices)),
    sale.currency,
  );

/** Whether a delivery is in a lot. */
export const isSent = ({ lots }: Sale, id: string, exceptLot?: string): boolean =>
  lots.some(({ deliveries }, lotId) => lotId !== exceptLot && deliveries.some(({ deliveryId }) => deliveryId === id));
