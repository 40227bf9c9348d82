// A list can state a cost up to three times: as an amount, as a total, and as price times quantity. They must agree.
// `costs` is freight. `report.count` notes a check, and returns whether it passed. `report.mayAsk` is false if a
// program imports the list and has sent no answer to that question.
import { Decimal } from 'decimal.js';
import { omit } from 'es-toolkit';
import { writtenFigure } from '../figure';
import type { Check } from '../list/reading';
import { addUp, isAbout, multiply } from './figures';
import type { Figures, Line, Meaning } from './meanings';
import { forSheet } from './subjects';
import { mentions } from './words';

const sources = ['amount', 'total', 'price'] as const;

/**
 * Whether a cost is price times quantity. A price may be rounded to cents, a quantity to two decimals, and a cost to a
 * whole number. That explains up to 1 %. So 250 fits 300 kg at 0.83, which make 249.
 */
function fitsPrice(cost: string, { price = '0', quantity = '0' }: Figures, decimals: number): boolean {
  const byPrice = Decimal.mul(price, quantity);
  const roundingOfPrice = new Decimal(price).decimalPlaces() >= decimals ? (Number(quantity) / 2) * 10 ** -decimals : 0;
  const roundingOfQuantity = new Decimal(quantity).decimalPlaces() >= 2 ? Number(price) * 0.005 : 0;
  const rounding = roundingOfPrice + roundingOfQuantity + (cost.includes('.') ? 0 : 0.5);
  const gap = byPrice.minus(cost).abs();
  return isAbout(gap, 0, decimals) || gap.lte(Math.min(rounding, Number(cost) / 100));
}

/** Whether freight, tax and a grant can explain how far a cost is from the total. With a tax rate, any total fits. */
function fitsTotal(cost: string, { total, costs, tax, taxRate, grant }: Figures, decimals: number): boolean {
  const largestGap = addUp([costs, tax, grant]).plus(10 ** -decimals);
  return Boolean(taxRate) || addUp([total]).minus(cost).abs().lte(largestGap);
}

/** Whether a figure that is not read, such as a discount, may explain a difference. */
function hasUnreadFigures({ table, cells }: Line): boolean {
  const read = Object.values(table.has('member') ? omit(table.columns, ['share']) : table.columns).flat();
  return cells.some((cell, index) => !read.includes(index) && writtenFigure(`${cell}`));
}

/** Whether "Paid" is less than "Total" for no reason that the row shows. It is then a part payment, and not the cost. */
function isPartPayment(line: Line, { amount, total, tax, taxRate }: Figures): boolean {
  const mayBeExplained = Boolean(tax ?? taxRate) || hasUnreadFigures(line);
  return mentions(line.table.headingFor('amount'), 'outlay') && Number(amount) < Number(total) && !mayBeExplained;
}

/**
 * Returns the figures without those that contradict the cost. If "Paid" says 10.00 for 15 kg at 2.00, the person says
 * which of them is the cost.
 * @param priceFactor turns a price with tax into one without, or the reverse, since only one column may include it
 * @throws Unanswered
 */
export function settleCost<Stated extends Figures>(
  line: Line,
  figures: Stated,
  decimals: number,
  priceFactor = 1,
): Stated {
  const { report } = line.table;
  const { amount, total, price, quantity, grant } = figures;
  const byPrice = multiply(price, quantity);
  function checkPrice(): boolean {
    const cost = amount ?? total;
    if (!cost || !byPrice) return true;
    const fits = [1, priceFactor].some((factor) => fitsPrice(`${Number(cost) / factor}`, figures, decimals));
    // The grant gets 1 % more for rounding.
    const differsByGrant = Math.abs(Number(cost) - Number(byPrice)) < Number(grant) * 1.01;
    return report.count('PRICE', fits || differsByGrant || (!amount && fitsTotal(byPrice, figures, decimals)));
  }
  const doesPriceFit = checkPrice();
  const doesTotalFit = !amount || !total || report.count('TOTAL_COLUMN', fitsTotal(amount, figures, decimals));
  return doesPriceFit && doesTotalFit ? figures : chooseCost(line, figures, byPrice);
}

/**
 * Asks which column has the cost, and drops the others. A program that sent no answer gets the stated amount with a
 * remark: 28.00 for 3 at 10.00 may be after a discount. Only a part payment stops it.
 */
function chooseCost<Stated extends Figures>(line: Line, figures: Stated, byPrice: string | undefined): Stated {
  const { table } = line;
  const { amount, total } = figures;
  const code = forSheet('COST_FROM', table);
  if (!table.report.mayAsk(code) && !isPartPayment(line, figures)) {
    line.doubt('PRICE_DIFFERS', 'price');
    return figures;
  }
  const options = sources.filter((source) => table.has(source) || figures[source]);
  const values = { amount: amount ?? 0, total: total ?? 0, sum: byPrice ?? 0 };
  const headings = { amountHeading: table.headingFor('amount'), totalHeading: table.headingFor('total') };
  const at = amount ? 'amount' : 'total';
  // Without an answer, `ask` throws and the row waits. The list is read again once the person has answered.
  const source = line.ask(code, options, at, undefined, { ...values, ...headings });
  const cost = { amount, total, price: byPrice }[source];
  if (!cost) throw line.refuse('NO_ACTION_AMOUNT');
  line.doubt('COST_CHOSEN', at, { sum: cost });
  return { ...omit(figures, sources), [source === 'total' ? source : 'amount']: cost } as unknown as Stated;
}

/** Checks a figure against the sum of its parts. A program that sent no answer has to correct a row that differs. */
export function verifySum(line: Line, code: Check['code'], fits: boolean, at: Meaning, sum: string): void {
  if (!fits && !line.table.report.mayAsk(`MISMATCH:${code}`)) throw line.refuse('SUM_DIFFERS', at, { sum });
  // If they differ, this asks the person whether to refuse such rows, or to take them with a warning.
  line.verify(code, fits, at, sum);
}
