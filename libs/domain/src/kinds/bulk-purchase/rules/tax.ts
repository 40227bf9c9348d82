// Sales tax on suppliers' invoices and on members' charges. An association that is "registered" for tax reclaims the
// supplier's tax, and adds tax to members' bills. `salesTax` is its own rate. `terms.taxRate` is the rate on the goods,
// which a purchase may leave out.
import { addMoney, money, sumMoney, type Currency, type Money, type NewFact, ifSet } from '@jointly/kernel';
import { getRules, type AssociationLookups } from '../../../authority';
import type { Terms, InvoiceLine } from '../events/schemas';
import { findAgreedRate } from '../state/supplier-tax';
import { outputTax, taxOn } from '../../../parts/tax';
import type { Invoice, Purchase } from '../state/purchase';

type Line = Pick<InvoiceLine, 'amount' | 'taxRate' | 'tax'>;

/** The amount with its tax. */
const grossAmount = ({ amount, taxRate, tax = taxOn(amount, taxRate) }: Line): Money => addMoney(amount, tax);

export const sumGrossOfLines = (lines: readonly Line[], currency: Currency): Money =>
  sumMoney(lines.map(grossAmount), currency);

const isTaxed = ({ taxRate }: Line): boolean => taxRate !== undefined;

/** How many minor units an invoice’s total may differ from its lines: suppliers round tax by line or by invoice. */
export const allowedRounding = (lines: readonly Line[]): number => lines.filter(isTaxed).length;

/**
 * Adjusts the lines' taxes, so that the lines add up to the total that the invoice states. Each taxed line changes by
 * at most one minor unit. Example: if the total is 2 cents above the sum, the first two taxed lines get 1 cent more
 * tax.
 */
export function withTotal<L extends Line>(lines: readonly L[], total: Money): L[] {
  let difference = total.minor - sumGrossOfLines(lines, total.currency).minor;
  return lines.map((line) => {
    const step = isTaxed(line) ? Math.sign(difference) : 0;
    if (step === 0) return line;
    difference -= step;
    return { ...line, tax: addMoney(taxOn(line.amount, line.taxRate), money(step, total.currency)) };
  });
}

/** The total without tax, which is compared with offers and accepted goods. */
export const sumNetOfLines = (lines: readonly Line[], currency: Currency): Money =>
  sumMoney(
    lines.map(({ amount }) => amount),
    currency,
  );

/** The part of a line that members share. Tax that the association gets back is left out. */
export const sharedCost = ({ recovered }: Pick<Invoice, 'recovered'>, line: Line): Money =>
  recovered ? line.amount : grossAmount(line);

/** Takes the suppliers' tax out of the cost in realised savings, since baselines are without tax. */
export const withoutTax = (facts: readonly NewFact[], tax = 0): NewFact[] =>
  facts.map((fact) => {
    if (tax === 0 || fact.fact !== 'saving' || fact.stage !== 'REALISED') return fact;
    return { ...fact, jointCost: money(fact.jointCost.minor - tax, fact.jointCost.currency), tax };
  });

/**
 * Finds the association's own rate for this purchase. Undefined if it is not registered. If the terms have a `taxRate`,
 * the own rate was stored with them. Otherwise it is that of the first billing ("allocation") whose invoice still
 * stands or is being corrected.
 */
export function findOutputTax(purchase: Purchase, rules: { readonly salesTax?: string }): string | undefined {
  const { invoices, allocations, terms, salesTax } = purchase;
  if (terms.taxRate !== undefined) return salesTax;
  const billed = invoices.find(({ allocationId }) => allocationId !== undefined);
  const correction = invoices.find(({ voided, corrects }) => !voided && corrects !== undefined);
  const allocationId = billed?.allocationId ?? invoices.get(correction?.corrects ?? '')?.firstAllocationId;
  return allocationId === undefined ? findRateBeforeBilling(purchase, rules) : allocations.get(allocationId)?.taxRate;
}

/**
 * Before the first billing, the association's present rule applies, unless an invoice was entered under another
 * registration. Tax that was entered as a cost gets no tax on top, and tax that was reclaimed is still charged.
 */
function findRateBeforeBilling(purchase: Purchase, rules: { readonly salesTax?: string }): string | undefined {
  const presentRate = outputTax(purchase, rules);
  const findRate = ({ lines }: Invoice) => lines.find((line) => grossAmount(line).minor !== line.amount.minor)?.taxRate;
  const taxed = purchase.invoices.find((invoice) => !invoice.voided && findRate(invoice) !== undefined);
  if (!taxed) return presentRate;
  return taxed.recovered ? (presentRate ?? findRate(taxed)) : undefined;
}

/**
 * Terms with a rate of tax also store the association's own rate, if it is registered. That decides whether maximum
 * prices include tax, so it stays once a member has committed.
 */
export function salesTaxField(terms: Terms, { association }: AssociationLookups, before?: Purchase) {
  if (terms.taxRate === undefined) return {};
  const isFixed = before?.terms.taxRate !== undefined && !before.commitments.isEmpty();
  return ifSet({ salesTax: isFixed ? before.salesTax : outputTax({ terms }, getRules(association)) });
}

/**
 * Whether a line has a higher rate than the terms state. Members' maximum prices don't limit the tax that a registered
 * association adds, so only this check protects them.
 */
export const exceedsAgreedRate = ({ terms }: Purchase, lines: readonly InvoiceLine[]): boolean =>
  lines.some(({ kind, amount, taxRate }) => amount.minor > 0 && Number(taxRate) > Number(findAgreedRate(terms, kind)));
