// Checks order rounds against their price lists and baskets.
import { sumBy } from 'es-toolkit';
import {
  getOrThrow,
  heaviestFor,
  listPriceOf,
  minorAt,
  listTakenQuantities,
  withExtras,
  type Articles,
  type Round,
  type RoundData,
  type RoundEvent,
  type SupplierPriceList,
} from '@jointly/domain';
import { addTo, Decimal, orThrow, parseStreamId, sumDecimalsBy, sumMinor, type RecordedEvent } from '@jointly/kernel';
import type { Invariant } from './check';

/**
 * Nobody is allotted more than it accepted, and no more is allotted than was ordered. Weighed goods may arrive 10 %
 * heavier, and a member's share of them may be rounded up.
 */
function allotmentFaults(
  { baskets, order }: Round,
  articles: Articles | undefined,
  { article, of: stage, shares }: RoundData<'ArticleAllotted'>,
): string[] {
  // If an export hides the list, any article may be weighed.
  const unitDecimals = stage === 'ORDER' ? 0 : (articles?.get(article)?.unitDecimals ?? 1);
  const calculateMaximum = (quantity = '0') =>
    heaviestFor({ unitDecimals }, quantity).toDecimalPlaces(unitDecimals, Decimal.ROUND_UP);
  const excessiveShares = shares.filter(({ enterpriseId, quantity }) => {
    const line = baskets.get(enterpriseId)?.lines.find((basketLine) => basketLine.article === article);
    return calculateMaximum(line?.most ?? line?.quantity).lt(quantity);
  });
  const allotted = sumDecimalsBy(shares, ({ quantity }) => quantity);
  const isAboveOrder = calculateMaximum(order?.lines.get(article)?.quantity).lt(allotted);
  return [
    ...excessiveShares.map(({ enterpriseId }) => `${enterpriseId} is allotted more of ${article} than it accepted`),
    ...(isAboveOrder ? [`more of ${article} is allotted than was ordered`] : []),
  ];
}

/** A member pays for what it takes, at no more than list prices. `listed` is absent if an export hides the list. */
function billFaults(
  round: Round,
  listed: Articles | undefined,
  { enterpriseId, sums }: RoundData<'RoundMemberBilled'>,
): string[] {
  const taken = listTakenQuantities(round, getOrThrow(round.baskets, enterpriseId));
  const goods = getOrThrow(round.bills, enterpriseId).lines.filter(({ kind }) => kind === 'GOODS');
  const articles = listed && withExtras(round, listed);
  const wrong = goods.filter(({ code, quantity, minor }) => {
    if (code === undefined) return quantity !== undefined;
    if (taken.get(code) !== quantity) return true;
    const article = articles?.get(code);
    return article !== undefined && minor > minorAt(listPriceOf(article), orThrow(quantity, 'the billed quantity'));
  });
  return [
    ...wrong.map(({ code }) => `${enterpriseId} is not billed for what it took of ${code}, at the list price or less`),
    ...(sumMinor(goods) === sums.goods ? [] : [`the lines of ${enterpriseId} differ from their sum`]),
  ];
}

/** What members pay and the association bears is what the supplier gets, with the fee and the tax that is owed. */
function balanceFaults({ billing, invoices, salesTax }: Round, billed: number): string[] {
  const { sums, borne, awaited } = orThrow(billing, 'the billing of the round');
  const supplier = sumBy(invoices, ({ owed }) => owed.total.minor - owed.recovered.minor) + (awaited?.minor ?? 0);
  const taxOwed = salesTax === undefined ? 0 : sums.tax;
  const difference = billed + borne.minor - supplier - sums.fee - taxOwed;
  return difference === 0 ? [] : [`the members’ invoices are off by ${difference}`];
}

export function billedAsOrdered(): Invariant {
  /** The articles of each price list, by association and id. */
  const lists = new Map<string, Articles>();
  /** The totals of all members' documents, by the stream of their round. */
  const billed = new Map<string, number>();
  return (recorded, after) => {
    const event = recorded as RecordedEvent<RoundEvent>;
    const round = after as Round;
    const { stream, association } = event;
    if (recorded.type === 'ArticlesListed')
      lists.set(`${association} ${parseStreamId(stream).id}`, (after as SupplierPriceList).articles);
    if (event.type === 'ArticleAllotted')
      return allotmentFaults(round, lists.get(`${association} ${round.priceListId}`), event.data);
    if (event.type === 'RoundBillingFinished') return balanceFaults(round, billed.get(stream) ?? 0);
    if (event.type !== 'RoundMemberBilled') return [];
    addTo(billed, stream, event.data.memberInvoice.total.minor);
    return billFaults(round, lists.get(`${association} ${round.priceListId}`), event.data);
  };
}
