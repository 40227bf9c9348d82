// Reads and checks a credit note for goods that went back. Its lines follow from the returned quantities. If its total
// is not their value, those who gave the goods back share the difference by value.
import { omit } from 'es-toolkit';
import { allocate, Decimal, inputRefusal, money, orThrow, type Money, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { getOrThrow } from '../../../framework/get-or-throw';
import { noSuch } from '../../../framework/refusals';
import type { CreditedReturn, ReturnedArticle } from '../events/returns';
import type { Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { withFreeQuantity } from '../rules/free-deposits';
import { calculateInvoiceGross, linesByArticle, standingPapers, type Invoiced } from '../rules/invoice';
import {
  getChargedQuantity,
  getKeptQuantity,
  getReceivedQuantity,
  sumTakenQuantities,
  getTakenQuantity,
} from '../rules/quantities';
import {
  countFreeReturned,
  countPaidReturned,
  countReturned,
  listReturns,
  listReturnsOf,
  type ReturnWithFreePart,
} from '../rules/returns';
import type { Round } from '../state';
import { decimalsRefusal } from './round-command';

type Returns = readonly ReturnWithFreePart[];

const listOwn = (returns: Returns, goods: ReturnedArticle): Returns =>
  returns.filter(({ enterpriseId }) => enterpriseId === goods.enterpriseId);

/** Goods that were paid for go back first. A member that took 66 kg for the price of 60, and returns 63, returns 3 free ones. */
export function withFreeParts(round: Round, invoice: Invoiced, returns: Returns): Returns {
  const lines = linesByArticle(invoice);
  const earlier: ReturnWithFreePart[] = [];
  for (const goods of returns) {
    const { enterpriseId, article, quantity } = goods;
    const invoiced = Decimal.sub(getOrThrow(lines, article).quantity, countPaidReturned(earlier, article));
    const charged = enterpriseId
      ? Decimal.sub(
          getChargedQuantity(round, enterpriseId, article),
          countPaidReturned(listOwn(earlier, goods), article),
        )
      : invoiced;
    const free = Decimal.sub(quantity, Decimal.min(invoiced, charged));
    earlier.push(free.gt(0) ? { ...goods, freeQuantity: free.toFixed() } : goods);
  }
  return earlier;
}

export const withoutReturned = (invoice: Invoiced, returns: Returns): Invoiced => ({
  ...invoice,
  lines: invoice.lines.map((line) => ({
    ...withFreeQuantity(line, Decimal.sub(line.freeQuantity ?? 0, countFreeReturned(returns, line.article))),
    quantity: Decimal.sub(line.quantity, countPaidReturned(returns, line.article)).toFixed(),
  })),
});

/** What the goods of a credit note that does not count yet were invoiced at, with tax and deposits. */
export function valueReturnedArticles(
  round: Round,
  { credits = '', returned }: { readonly credits?: string; readonly returned?: Returns },
): Money | undefined {
  const invoice = standingPapers(round).get(credits);
  if (!invoice || !returned) return undefined;
  const lines = linesByArticle(invoice);
  if (returned.some(({ article }) => !lines.has(article))) return undefined;
  const rest = withoutReturned(invoice, withFreeParts(round, invoice, returned));
  return money(calculateInvoiceGross(round, invoice) - calculateInvoiceGross(round, rest), round.currency);
}

/** Shares what the supplier withholds, with tax, among the returns. */
export function creditReturns(round: Round, invoice: Invoiced, returns: Returns, withheld: Money): CreditedReturn[] {
  const lines = linesByArticle(invoice);
  const shares = returns.map((goods, index) => {
    const line = { ...omit(getOrThrow(lines, goods.article), ['freeQuantity']), quantity: goods.quantity };
    const weight = Decimal.max(1, calculateInvoiceGross(round, { lines: [line], freight: 0 }));
    return { id: String(index), weight, goods, taxRate: line.taxRate };
  });
  const parts = allocate(withheld, shares, { action: String(round.number), line: 'returned' });
  // Suppliers round the tax of each line in their own way.
  const isRounding = Math.abs(withheld.minor) <= shares.filter(({ taxRate }) => Number(taxRate) > 0).length;
  return shares.map(({ id, goods, taxRate }) => {
    const gross = isRounding ? 0 : orThrow(parts.get(id), 'a return’s part of the credit').minor;
    const net = Decimal.div(gross, Decimal.sum(1, taxRate)).round().toNumber();
    return { ...goods, taxRate, ...(net !== 0 && { withheld: money(net, round.currency) }) };
  });
}

/** What the member still has of the article or, without a member, what is left over. */
const countHeld = (round: Round, { enterpriseId, article }: Omit<ReturnedArticle, 'quantity'>): Decimal =>
  enterpriseId
    ? new Decimal(getKeptQuantity(round, enterpriseId, article))
    : Decimal.sub(getReceivedQuantity(round, article), sumTakenQuantities(round).get(article) ?? 0);

/** Nobody gives back more than it has, and no more goes back than the invoice charges, apart from free goods. */
export function returnsRefusal(
  round: Round,
  articles: Articles,
  invoice: Invoiced,
  returns: Returns,
): Refusal | undefined {
  const lines = linesByArticle(invoice);
  return findFirstRefusal(returns, (goods, index) => {
    const line = lines.get(goods.article);
    if (!line) return noSuch('article on this invoice', `returned.${index}.article`);
    const field = `returned.${index}.quantity`;
    if (goods.quantity === '0') return inputRefusal(field, 'must be above zero');
    const article = getOrThrow(articles, goods.article);
    const earlier = returns.slice(0, index);
    const held = countHeld(round, goods).minus(countReturned(listOwn(earlier, goods), article.code));
    const delivered = Decimal.sum(line.quantity, round.receipt?.free?.get(article.code)?.quantity ?? 0);
    const most = held.clamp(0, delivered.minus(countReturned(earlier, article.code)));
    if (most.gte(goods.quantity)) return decimalsRefusal(goods, article, `returned.${index}`);
    return refusal('RETURN_ABOVE_TAKEN', { most: { value: most.toFixed(), unit: article.unit }, field });
  });
}

/** Refuses a count or a hand-out after which more would have gone back than a member took, or than was left over. */
export function belowReturnedRefusal(roundAfter: Round): Refusal | undefined {
  const isUncovered = listReturns(roundAfter).some(({ enterpriseId, article }) => {
    if (!enterpriseId) return countHeld(roundAfter, { article }).lt(0);
    return countReturned(listReturnsOf(roundAfter, enterpriseId), article).gt(
      getTakenQuantity(roundAfter, enterpriseId, article),
    );
  });
  return isUncovered ? refusal('GOODS_WENT_BACK') : undefined;
}
