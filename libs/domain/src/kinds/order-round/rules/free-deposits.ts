// A supplier may charge the deposit on free goods too. If 22 crates come for the price of 20, the invoice's line has the
// `quantity` 20. Its `freeQuantity` is 2 if the invoice asks for 22 deposits, and absent if it asks for 20.
import { Decimal, sumDecimalsBy } from '@jointly/kernel';
import type { InvoicedLine } from '../events/billing';
import type { Round } from '../state';
import { depositAmounts } from './order';
import { countFreeReturned, listReturns } from './returns';

export const listLineDeposits = (line: InvoicedLine) =>
  depositAmounts(line, line.freeQuantity ? Decimal.sum(line.quantity, line.freeQuantity).toFixed() : line.quantity);

/** Returns the line with a deposit on this many free goods. */
export function withFreeQuantity({ freeQuantity: _former, ...line }: InvoicedLine, quantity: Decimal): InvoicedLine {
  return line.deposit && quantity.gt(0) ? { ...line, freeQuantity: quantity.toFixed() } : line;
}

/** The free goods of an article that arrived and did not go back. */
export const countKeptFree = (round: Round, code: string): Decimal =>
  Decimal.sub(round.receipt?.free?.get(code)?.quantity ?? 0, countFreeReturned(listReturns(round), code));

/** The free goods of an article on which these lines charge the deposit. */
export const countChargedFree = (lines: readonly InvoicedLine[], code: string): Decimal =>
  sumDecimalsBy(lines, ({ article, freeQuantity = '0' }) => (article === code ? freeQuantity : 0));
