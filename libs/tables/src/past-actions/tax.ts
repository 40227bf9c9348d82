// A record has its amounts without tax, and the tax beside them. A list can give the tax as amounts or as a rate.
// `whole` has the figures of the whole action, and `parts` those of each participant. `costs` is freight. The result's
// `priceFactor` lets a later check accept a unit price with tax beside an amount without it, or the reverse.
import { Decimal } from 'decimal.js';
import { mapValues, pick, uniq } from 'es-toolkit';
import { addUp, isAbout, multiply, sumOf } from './figures';
import type { Figures, PastActionsKnown, ReadLine } from './meanings';
import type { Stated } from './scope';
import { forSheet } from './subjects';

const saysWithoutTax = /\b(?:ht|net|neto|netto|excl|ex|base|sin)\b/i;

/** Returns the function that gives the tax on a sum, or the tax in it. Undefined if the action has none. */
function taxCalculator(first: ReadLine, { whole, parts }: Stated) {
  const amount = whole.tax ? new Decimal(whole.tax) : sumOf(parts, 'tax');
  if (!amount.isZero()) return () => amount;
  const rates = uniq(parts.map(({ taxRate }) => taxRate ?? whole.taxRate));
  if (rates.length > 1) throw first.refuse('TAX_RATES_DIFFER');
  if (!rates[0]) return undefined;
  const rate = new Decimal(rates[0]);
  return (sum: Decimal, isIncluded = false) => sum.times(rate).div(isIncluded ? rate.plus(1) : 1);
}

function scale<Scaled extends Figures>(figures: Scaled, factor: Decimal): Scaled {
  const money: Figures = pick(figures, ['amount', 'total', 'costs', 'price', 'alone', 'priceAlone', 'saved']);
  return { ...figures, ...mapValues(money, (value) => value && factor.times(value).toDecimalPlaces(6).toFixed()) };
}

/** Adds up the goods as the list states them, without regard to its totals. */
function addUpGoods({ whole, parts }: Stated): Decimal {
  const ofParts = parts.map(({ amount, price, quantity }) => amount ?? multiply(price ?? whole.price, quantity));
  return addUp(whole.amount ? [whole.amount] : ofParts);
}

/**
 * Returns the action's figures without tax, with the whole tax in `whole.tax`. An amount of 100 with 20 % and a total
 * of 120 proves that the tax is on top. Without such a total, the person is asked. If the tax is included, the amount
 * becomes 83.33, and the tax 16.67.
 * @throws Unanswered
 */
export function separateTax(first: ReadLine, stated: Stated, { decimals, isPreview }: PastActionsKnown): Stated {
  const calculateTax = taxCalculator(first, stated);
  if (!calculateTax) return stated;
  const { whole, parts } = stated;
  const goods = addUpGoods(stated);
  const total = sumOf(whole.total ? [whole] : parts, 'total');
  const sum = goods.isZero() ? total : goods.plus(whole.costs ?? sumOf(parts, 'costs'));
  const taxOnTop = calculateTax(sum);
  const priceFactor = sum.div(sum.plus(taxOnTop)).toNumber();
  const hasTaxOnTop = (figure: Decimal) => isAbout(figure, sum.plus(taxOnTop), decimals, parts.length);
  const doPartsIncludeTax = hasTaxOnTop(sumOf(parts, 'amount'));
  if (hasTaxOnTop(total) || doPartsIncludeTax) {
    const factor = doPartsIncludeTax ? goods.div(sum.plus(taxOnTop)) : 1;
    const netParts = parts.map((part) => ({ ...part, total: undefined, amount: multiply(part.amount, factor) }));
    return { whole: { ...whole, total: undefined, tax: taxOnTop.toFixed() }, parts: netParts, priceFactor };
  }
  const proposed = isPreview && saysWithoutTax.test(first.table.headingFor('amount')) ? 'NO' : undefined;
  if (first.ask(forSheet('TAX_IN_AMOUNTS', first.table), ['YES', 'NO'], 'title', proposed) === 'NO')
    return { whole: { ...whole, tax: taxOnTop.toFixed() }, parts, priceFactor };
  const tax = calculateTax(sum, true);
  if (tax.gte(sum)) throw first.refuse('NO_ACTION_AMOUNT');
  const factor = sum.minus(tax).div(sum);
  return {
    whole: { ...scale(whole, factor), tax: tax.toFixed() },
    parts: parts.map((part) => scale(part, factor)),
    priceFactor: 1 / factor.toNumber(),
  };
}
