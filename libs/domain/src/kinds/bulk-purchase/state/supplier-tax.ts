// The tax on a member's parts of suppliers' invoices. An association that is registered for tax reclaims the supplier's
// tax and charges its own. Any other passes the supplier's tax on.
import { sumBy } from 'es-toolkit';
import { Decimal } from '@jointly/kernel';
import { associationBook } from '../../../framework/streams';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { BilledLine } from '../../../invoices/content';
import { prorate } from '../../../parts/tax';
import type { CostKind, Terms, AllocatedLine } from '../events/schemas';
import type { Purchase } from './purchase';

/**
 * Adds up the suppliers' tax in a member's parts of invoice lines, in minor units. That tax is what was shared of a line
 * beyond its net amount.
 */
export const sumSupplierTax = ({ invoices }: Purchase, parts: readonly AllocatedLine[]): number =>
  sumBy(parts, ({ invoiceId, lineId, lineAmount, amount, tax: statedTax }) => {
    if (statedTax) return statedTax.minor;
    const line = invoices.get(invoiceId)?.lines.find((candidate) => candidate.lineId === lineId);
    const shared = Math.abs(lineAmount.minor);
    const tax = line ? shared - Math.abs(line.amount.minor) : 0;
    return tax === 0 || shared === 0 ? 0 : prorate(amount.minor, tax, shared);
  });

/** The rate that the terms expect on a kind of cost. Undefined if they state no rate for the goods. */
export const findAgreedRate = (
  { taxRate, freightTaxRate }: Pick<Terms, 'taxRate' | 'freightTaxRate'>,
  kind: CostKind,
): string | undefined => (kind === 'GOODS' || taxRate === undefined ? taxRate : (freightTaxRate ?? taxRate));

/**
 * Lists a member's parts with the rates at which a registered association resells them. Its own rate applies to its fee,
 * and to everything if the terms state none. The agreed rate applies if the supplier states none.
 */
export const listResoldParts = ({ invoices, terms }: Purchase, parts: readonly AllocatedLine[], salesTax: string) =>
  parts.map(({ invoiceId, lineId, kind, amount: { minor } }): BilledLine => {
    const { lines, supplierId } = getOrThrow(invoices, invoiceId);
    const line = lines.find((candidate) => candidate.lineId === lineId);
    const agreedRate = findAgreedRate(terms, kind);
    if (!line || agreedRate === undefined || supplierId === associationBook) return { kind, minor, taxRate: salesTax };
    return { kind, minor, taxRate: new Decimal(line.taxRate ?? agreedRate).toFixed() };
  });
