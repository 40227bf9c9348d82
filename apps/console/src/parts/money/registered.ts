import { takesPart, type Visit } from '../../visit';

export const isRegistered = (visit: Visit): boolean =>
  takesPart(visit) && Number(visit.who.association?.rules?.salesTax) > 0;

/** A purchase, or one of its prices. A purchase keeps its `salesTax`, even if the association's registration changes. */
export interface Taxed {
  readonly salesTax?: string | null | undefined;
  readonly isBeforeTax?: boolean | null;
}

/** Completes a member's maximum price in a purchase, or its label, if the association adds tax on top of it. */
export const beforeTax = ({ t }: Visit, { salesTax, isBeforeTax }: Taxed, maximum: string): string =>
  salesTax || isBeforeTax ? t('purchase.beforeTax', { maximum }) : maximum;
