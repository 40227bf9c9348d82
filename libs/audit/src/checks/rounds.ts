// Checks order rounds. In a round, members fill baskets from a supplier's price list. Each article is allotted to the
// members for the order, and again when it arrives. Each member is then billed for what it took.
import { sumBy } from 'es-toolkit';
import {
  fitsMillionths,
  getOrThrow,
  heaviestFor,
  listPriceOf,
  millionths,
  minorAt,
  getKeptQuantity,
  withExtras,
  type Articles,
  type Round,
  type RoundData,
  type RoundEvent,
  type SupplierPriceList,
} from '@jointly/domain';
import { addTo, Decimal, orThrow, parseStreamId, sumMinor, type RecordedEvent } from '@jointly/kernel';
import type { Invariant } from './check';

/**
 * Returns the decimals of an article's unit. An article counts as weighed if its unit has decimals. If an export hides
 * the price list, any article may be a weighed one.
 */
function findUnitDecimals(articles: Articles | undefined, code: string): number {
  const decimalsIfUnknown = 1;
  return articles?.get(code)?.unitDecimals ?? decimalsIfUnknown;
}

/** Whether the quantities together exceed a limit, with the margin of weighed goods. */
function areAboveLimit(quantities: readonly string[], unitDecimals: number, limit = '0'): boolean {
  // Nearly all quantities need no margin, which whole numbers show much sooner than `Decimal`.
  if (fitsMillionths(limit) && quantities.every(fitsMillionths)) {
    const total = quantities.reduce((sum, quantity) => sum + millionths(quantity), 0n);
    if (total <= millionths(limit)) return false;
  }
  const maximum = heaviestFor({ unitDecimals }, limit).toDecimalPlaces(unitDecimals, Decimal.ROUND_UP);
  return maximum.lt(Decimal.sum(0, ...quantities));
}

/**
 * Checks that no member is allotted more of an article than its basket accepts, and that all shares together don't
 * exceed the order. Weighed goods may arrive 10 % heavier, and a member's share of them may be rounded up.
 */
function allotmentFaults(
  { baskets, order }: Round,
  articles: Articles | undefined,
  { article, of: stage, shares }: RoundData<'ArticleAllotted'>,
): string[] {
  // Nothing is weighed yet at the time of the order.
  const unitDecimals = stage === 'ORDER' ? 0 : findUnitDecimals(articles, article);
  const excessiveShares = shares.filter(({ enterpriseId, quantity }) => {
    const line = baskets.get(enterpriseId)?.lines.find((basketLine) => basketLine.article === article);
    // `most` is the largest quantity that the member accepts to help fill a case.
    const acceptedQuantity = line?.most ?? line?.quantity;
    return areAboveLimit([quantity], unitDecimals, acceptedQuantity);
  });
  const allottedQuantities = shares.map(({ quantity }) => quantity);
  const orderedQuantity = order?.lines.get(article)?.quantity;
  const isAboveOrder = areAboveLimit(allottedQuantities, unitDecimals, orderedQuantity);
  return [
    ...excessiveShares.map(({ enterpriseId }) => `${enterpriseId} is allotted more of ${article} than it accepted`),
    ...(isAboveOrder ? [`more of ${article} is allotted than was ordered`] : []),
  ];
}

/**
 * Checks that a member is billed for the quantities that it kept, at no more than the list prices. `listedArticles` is
 * undefined if an export hides the price list.
 */
function billFaults(
  round: Round,
  listedArticles: Articles | undefined,
  { enterpriseId, sums }: RoundData<'RoundMemberBilled'>,
): string[] {
  const goods = getOrThrow(round.bills, enterpriseId).lines.filter(({ kind }) => kind === 'GOODS');
  const articles = listedArticles && withExtras(round, listedArticles);
  const wrongLines = goods.filter(({ code, quantity, minor }) => {
    // A line that names no article must have no quantity either.
    if (code === undefined) return quantity !== undefined;
    if (getKeptQuantity(round, enterpriseId, code) !== quantity) return true;
    const article = articles?.get(code);
    if (article === undefined) return false;
    const minorAtListPrice = minorAt(listPriceOf(article), orThrow(quantity, 'the billed quantity'));
    return minor > minorAtListPrice;
  });
  return [
    ...wrongLines.map(
      ({ code }) => `${enterpriseId} is not billed for what it took of ${code}, at the list price or less`,
    ),
    ...(sumMinor(goods) === sums.goods ? [] : [`the lines of ${enterpriseId} differ from their sum`]),
  ];
}

/**
 * Checks that the money of a round adds up, in minor units:
 * members' invoices + cost that the association bears + deposits that it claims = supplier's cost + its fee + tax that it owes.
 */
function balanceFaults({ billing, invoices, salesTax }: Round, billedTotal: number): string[] {
  const {
    sums,
    borne: borneByAssociation,
    awaited: awaitedInvoice,
    deposits,
  } = orThrow(billing, 'the billing of the round');
  // The supplier's cost is without the tax that the association recovers. It includes an invoice that is still to come.
  const invoicedCost = sumBy(invoices, ({ owed }) => owed.total.minor - owed.recovered.minor);
  const supplierCost = invoicedCost + (awaitedInvoice?.minor ?? 0);
  const taxOwed = salesTax === undefined ? 0 : sums.tax;
  const claimed = deposits ? deposits.paid - deposits.settled : 0;
  const difference = billedTotal + claimed + borneByAssociation.minor - supplierCost - sums.fee - taxOwed;
  return difference === 0 ? [] : [`the members’ invoices are off by ${difference}`];
}

/** Creates the check of each allotment, each member's bill and each finished billing. */
export function billedAsOrdered(): Invariant {
  /** The articles of each price list, by association and id. */
  const articlesByPriceList = new Map<string, Articles>();
  /** The totals of all members' documents, by the stream of their round. */
  const totalsByRound = new Map<string, number>();
  return (anyEvent, stateAfter) => {
    const event = anyEvent as RecordedEvent<RoundEvent>;
    const round = stateAfter as Round;
    const { stream, association } = event;
    const findListedArticles = () => articlesByPriceList.get(`${association} ${round.priceListId}`);
    if (anyEvent.type === 'ArticlesListed') {
      const priceListId = parseStreamId(stream).id;
      articlesByPriceList.set(`${association} ${priceListId}`, (stateAfter as SupplierPriceList).articles);
    }
    if (event.type === 'ArticleAllotted') return allotmentFaults(round, findListedArticles(), event.data);
    if (event.type === 'RoundBillingFinished') return balanceFaults(round, totalsByRound.get(stream) ?? 0);
    if (event.type !== 'RoundMemberBilled') return [];
    addTo(totalsByRound, stream, event.data.memberInvoice.total.minor);
    return billFaults(round, findListedArticles(), event.data);
  };
}
