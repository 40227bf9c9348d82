// An association that is registered for sales tax adds the tax to its bills. Pages then say that a price is before tax.
import { takesPart, type Visit } from '../../visit';

export const isRegistered = (visit: Visit): boolean =>
  takesPart(visit) && Number(visit.who.association?.rules?.salesTax) > 0;

/** A purchase, or one of its prices. A purchase keeps its `salesTax`, even if the association's registration changes. */
export interface Taxed {
  readonly salesTax?: string | null | undefined;
  readonly isBeforeTax?: boolean | null;
}

/** Turns a maximum price such as "8.80 ETB", or its label, into "8.80 ETB before tax" if tax is added to it. */
export const beforeTax = ({ t }: Visit, { salesTax, isBeforeTax }: Taxed, maximum: string): string =>
  salesTax || isBeforeTax ? t('purchase.beforeTax', { maximum }) : maximum;
