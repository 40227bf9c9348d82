// By how many cents two ways may differ. Each joint action draws its own lot for an odd cent.
import { union } from 'es-toolkit';
import { sumQuantities, type Case } from './cases';
import type { Outcome } from './outcome';

/** Counts the amounts that are shared among the members, and leave odd cents. */
function countOddShares(papers: Case): number {
  const { freight, commission, grant, shortfall, secondArticle } = papers;
  const amounts = [freight, commission, grant, shortfall?.amount ?? 0].filter((amount) => amount > 0);
  return amounts.filter((amount) => secondArticle || amount % sumQuantities(papers) !== 0).length;
}

/** Counts the rates that are applied to a member's share. An odd cent can tip the rounding of each. */
function countRates({ kind, freightTaxRate, rules }: Case): number {
  if (kind !== 'PURCHASE') return 0;
  const feeRates = rules.purchaseFee ? [rules.purchaseFee, rules.salesTax ?? '0'] : [];
  return [freightTaxRate, ...feeRates].filter((rate) => rate !== '0').length;
}

function countAllowedCents(name: string, papers: Case): number {
  const oddShares = countOddShares(papers);
  if (oddShares === 0 || /took part|supplier_|third party|SUPPLIERS|UNSHARED/.test(name)) return 0;
  const rates = countRates(papers);
  if (name.includes('enterprise_')) return oddShares + rates;
  // A write-off brings one member's share into the totals.
  return rates * Math.floor(papers.rows.length / 2) + (papers.bills.endsWith('written off') ? oddShares + rates : 0);
}

/** Replaces each figure by the expected one, if rounding explains the difference. */
export function withoutRounding(actual: Outcome, expected: Outcome, papers: Case): Outcome {
  const entries = union(Object.keys(actual), Object.keys(expected)).map((name) => {
    const difference = Math.abs((actual[name] ?? 0) - (expected[name] ?? 0));
    return [name, difference <= countAllowedCents(name, papers) ? expected[name] : actual[name]];
  });
  return Object.fromEntries(entries);
}
