// A "return" is a quantity of an article that went back to the supplier. It counts as long as its credit note stands.
import { sumBy } from 'es-toolkit';
import { Decimal, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import type { CreditedReturn, ReturnedArticle } from '../events/returns';
import type { Round } from '../state';

type WithPapers = Pick<Round, 'invoices'>;

export const listReturns = ({ invoices }: WithPapers): CreditedReturn[] =>
  invoices.flatMap(({ returned = [] }) => returned);

/** Without a member, these are the returns of goods that nobody took. */
export const listReturnsOf = (round: WithPapers, member: EnterpriseId | undefined): CreditedReturn[] =>
  listReturns(round).filter(({ enterpriseId }) => enterpriseId === member);

export const countReturned = (returns: readonly ReturnedArticle[], code: string): Decimal =>
  sumDecimalsBy(returns, ({ article, quantity }) => (article === code ? quantity : 0));

export type ReturnWithFreePart = Omit<CreditedReturn, 'withheld' | 'taxRate'>;

/** The returned quantity that comes off the supplier's invoice. */
export const countPaidReturned = (returns: readonly ReturnWithFreePart[], code: string): Decimal =>
  sumDecimalsBy(returns, ({ article, quantity, freeQuantity = '0' }) =>
    article === code ? Decimal.sub(quantity, freeQuantity) : 0,
  );

export const countFreeReturned = (returns: readonly ReturnWithFreePart[], code: string): Decimal =>
  countReturned(returns, code).minus(countPaidReturned(returns, code));

/** What the supplier did not credit of the goods' value, in minor units without tax. */
export const sumWithheld = (returns: readonly CreditedReturn[] = []): number =>
  sumBy(returns, ({ withheld }) => withheld?.minor ?? 0);
