import { takesPart, type Visit } from '../../visit';

export const isRegistered = (visit: Visit): boolean =>
  takesPart(visit) && Number(visit.who.association?.rules?.salesTax) > 0;

/** Completes a member's maximum price in a purchase, or its label. A registered association adds tax on top of it. */
export const beforeTax = (visit: Visit, maximum: string): string =>
  isRegistered(visit) ? visit.t('purchase.tax.onTop', { maximum }) : maximum;
