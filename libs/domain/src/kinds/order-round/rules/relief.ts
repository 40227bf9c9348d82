// With its basket, a member accepts a limit: its largest quantities at list prices, with all the freight, the fee and
// the deposits. A supplier's surcharge or a higher rate of tax can take a bill above that limit. The association then
// takes the excess off the bill as a "relief", and bears it. Amounts are in minor units.
import { money, sumMinor } from '@jointly/kernel';
import { buildReliefLines } from '../../../billing/member-bill';
import { isAtMost } from '../../../framework/decimal-texts';
import { getOrThrow } from '../../../framework/get-or-throw';
import { sumWithTax, type BilledLine } from '../../../invoices/content';
import { indexArticles, type Articles } from '../price-list/price-list';
import type { Basket, Round } from '../state';
import { cutToLimit } from './article-limits';
import { highestAmounts } from './order';
import { listAcceptedQuantities } from './slips';

/**
 * Returns the total that the member was billed already, which may stay above the limit. Earlier releases billed a
 * higher rate of tax without a relief, and such a total stays valid. Those releases had no unlisted articles, so the
 * result is zero for a bill that has one.
 */
function findTotalThatStays({ bills, extras }: Round, { enterpriseId }: Basket): number {
  const bill = bills.get(enterpriseId);
  if (!bill) return 0;
  const hasUnlistedArticle = bill.lines.some(({ code = '' }) => extras?.has(code));
  return hasUnlistedArticle ? 0 : bill.sums.total;
}

/** Returns a function that says by how much lines exceed the basket's limit, without tax or with it. */
function createExcessMeter(round: Round, articles: Articles, basket: Basket, chargedLines: readonly BilledLine[]) {
  const acceptedQuantities = listAcceptedQuantities(basket);
  for (const [code, quantity] of acceptedQuantities)
    acceptedQuantities.set(code, cutToLimit(getOrThrow(indexArticles(articles), code), quantity));
  // The limit grows by the goods that the member takes beyond it.
  for (const { kind, code = '', quantity = '0' } of chargedLines)
    if (kind === 'GOODS' && isAtMost(acceptedQuantities.get(code) ?? '0', quantity))
      acceptedQuantities.set(code, quantity);
  const mostQuantities = [...acceptedQuantities].map(([article, quantity]) => ({ article, quantity }));
  const hasSharedCharges = chargedLines.some(({ kind }) => kind === 'OTHER');
  const totalThatStays = hasSharedCharges ? 0 : findTotalThatStays(round, basket);
  const amounts = highestAmounts(round, articles, mostQuantities);
  const grossLimit = Math.max(totalThatStays, sumWithTax(amounts));
  const netLimit = sumMinor(amounts);
  return (lines: readonly BilledLine[]) => {
    const netExcess = sumMinor(lines) - netLimit;
    const grossExcess = sumWithTax(lines) - grossLimit;
    return Math.max(0, netExcess, grossExcess);
  };
}

/**
 * Finds the lines that can take a bill above the limit: shares of a supplier's surcharge (OTHER), and goods with
 * another rate of tax than on the price list.
 */
const findCauses = (articles: Articles, chargedLines: readonly BilledLine[]): BilledLine[] =>
  chargedLines.filter(({ kind, code = '', minor, taxRate }) => {
    if (minor <= 0) return false;
    if (kind === 'OTHER') return true;
    return kind === 'GOODS' && taxRate !== getOrThrow(indexArticles(articles), code).taxRate;
  });

/** Finds the smallest reduction that makes the bill fit, by a binary search between zero and `enough`. */
function findSmallestReduction(
  buildLines: (net: number) => BilledLine[],
  fits: (lines: BilledLine[]) => boolean,
  enough: number,
) {
  let tooLittle = 0;
  let smallest = enough;
  while (smallest - tooLittle > 1) {
    const middle = Math.floor((smallest + tooLittle) / 2);
    if (fits(buildLines(middle))) smallest = middle;
    else tooLittle = middle;
  }
  return buildLines(smallest);
}

/** Whether the member was billed this relief without tax, as earlier versions did. Such a bill keeps its figures. */
const wasBilledUntaxed = ({ bills }: Round, { enterpriseId }: Basket, excess: number): boolean =>
  (bills.get(enterpriseId)?.lines ?? []).some(
    ({ kind, minor, taxRate }) => kind === 'RELIEF' && taxRate === undefined && minor === -excess,
  );

/**
 * Builds the lines that bring a bill down to its basket's limit. If the invoice states tax, the relief lowers the taxed
 * amounts, and so the tax too. A smaller relief than the excess may then be enough, and the smallest is searched for.
 */
export function reliefLines(round: Round, articles: Articles, basket: Basket, chargedLines: readonly BilledLine[]) {
  const causes = findCauses(articles, chargedLines);
  if (causes.length === 0) return [];
  const measureExcess = createExcessMeter(round, articles, basket, chargedLines);
  const excess = measureExcess(chargedLines);
  if (excess === 0) return [];
  const untaxedRelief: BilledLine[] = [{ kind: 'RELIEF', minor: -excess }];
  const doesInvoiceStateTax = round.salesTax !== undefined;
  if (!doesInvoiceStateTax || wasBilledUntaxed(round, basket, excess)) return untaxedRelief;
  return findSmallestReduction(
    (net) => buildReliefLines(money(net, round.currency), causes, String(round.number)),
    (reduction) => measureExcess([...chargedLines, ...reduction]) === 0,
    excess,
  );
}
