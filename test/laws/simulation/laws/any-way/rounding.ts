// By how many cents two ways may differ. Each joint action draws its own lot for an odd cent.
import { union } from 'es-toolkit';
import { sumQuantities, type Case } from './cases';
import { listInvoiceLines } from './invoice';
import type { Outcome } from './outcome';

/** Counts the amounts that are shared among the members, and leave odd cents. */
function countOddShares(papers: Case): number {
  const { freight, commission, grant, shortfall, secondArticle } = papers;
  const amounts = [freight, commission, grant, shortfall?.amount ?? 0].filter((amount) => amount > 0);
  return amounts.filter((amount) => secondArticle || amount % sumQuantities(papers) !== 0).length;
}

/** Counts the rates of tax on a member's bill. A way may round each member's tax, or share the invoice's. */
function countTaxRates(papers: Case): number {
  if (papers.kind === 'SALE') return 0;
  const { purchaseFee, salesTax = '0' } = papers.rules;
  const rates = listInvoiceLines(papers).map(({ taxRate }) => taxRate);
  const onFee = papers.kind === 'PURCHASE' && purchaseFee ? [salesTax] : [];
  return [...rates, ...onFee].filter((rate) => rate !== '0').length;
}

const exactFigures = /took part|supplier_|third party|SUPPLIERS|UNSHARED|ACTION_INCOME|ACTION_COSTS|USE/;
const netFigures = /(Alone|Together|softSaved|subsidy)$/;

function countAllowedCents(name: string, papers: Case): number {
  if (exactFigures.test(name)) return 0;
  const { kind, rows, rules, bills, rebate } = papers;
  const oddShares = countOddShares(papers);
  // An odd cent of freight can tip the rounding of the fee. A credit note may round its own fee.
  const ofRebate = rebate ? 1 : 0;
  const ofFee = kind === 'PURCHASE' && rules.purchaseFee ? oddShares + ofRebate : 0;
  const ofTax = netFigures.test(name) && kind === 'PURCHASE' ? 0 : countTaxRates(papers);
  const ofMember = oddShares + ofFee + ofTax;
  // What is left of a bill is a rounded share of it. A write-off also brings one member's cents into the totals.
  // A partial loss is also shared between the goods and the fee.
  const sharesLossWithFee = bills === 'half written off' && kind === 'PURCHASE' && Boolean(rules.purchaseFee);
  const isLossRounded = ofMember + countTaxRates(papers) > 0 || sharesLossWithFee;
  const ofWriteOff = bills.endsWith('written off') && isLossRounded ? ofMember + 1 : 0;
  if (name.includes('enterprise_')) return Math.max(ofMember, ofWriteOff);
  // One rounding moves a member's amount by half a cent at most. A bill and its credit note are rounded once each.
  return (ofFee + ofTax) * (rebate ? rows.length : Math.ceil(rows.length / 2)) + ofWriteOff;
}

/** Replaces each figure by the expected one, if rounding explains the difference. */
export function withoutRounding(actual: Outcome, expected: Outcome, papers: Case): Outcome {
  const entries = union(Object.keys(actual), Object.keys(expected)).map((name) => {
    const difference = Math.abs((actual[name] ?? 0) - (expected[name] ?? 0));
    return [name, difference <= countAllowedCents(name, papers) ? expected[name] : actual[name]];
  });
  return Object.fromEntries(entries);
}
