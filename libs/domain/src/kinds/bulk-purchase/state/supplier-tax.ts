import { sumBy } from 'es-toolkit';
import { Decimal } from '@jointly/kernel';
import type { AllocatedLine } from '../events/schemas';
import type { Purchase } from './purchase';

/**
 * Adds up the suppliers' tax in a member's parts of invoice lines, in minor units. That tax is what was shared of a line
 * beyond its net amount.
 */
export const sumSupplierTax = ({ invoices }: Purchase, parts: readonly AllocatedLine[]): number =>
  sumBy(parts, ({ invoiceId, lineId, lineAmount, amount }) => {
    const line = invoices.get(invoiceId)?.lines.find((candidate) => candidate.lineId === lineId);
    const shared = Math.abs(lineAmount.minor);
    const tax = line ? shared - Math.abs(line.amount.minor) : 0;
    return tax === 0 || shared === 0 ? 0 : new Decimal(amount.minor).times(tax).div(shared).round().toNumber();
  });
