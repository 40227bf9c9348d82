// Empties whose goods nobody knows are taken back by their deposit. Each such deposit becomes an unlisted article (an
// "extra") of the round, so that it is billed and corrected like other empties. Amounts are in minor units, without tax.
import { sumBy } from 'es-toolkit';
import { currencyDigits, Decimal, ifSet, partId, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { UnitPrice } from '../../../framework/price';
import type { Extra } from '../events/extras';
import type { Articles } from '../price-list/price-list';
import { depositAmounts } from '../rules/order';
import { listKeptQuantities } from '../rules/quantities';
import type { Round } from '../state';

const codePrefix = '+E-';

export const isByDeposit = ({ extras }: Pick<Round, 'extras'>, code: string): boolean =>
  code.startsWith(codePrefix) && extras?.has(code) === true;

/** Builds the extra for empties with this deposit. Its name, such as "0.15 EUR", fits every language. */
export function buildDepositExtra(deposit: UnitPrice, depositTaxRate: string | undefined): Extra {
  const amount = new Decimal(deposit.amount);
  const decimals = Math.max(amount.decimalPlaces(), currencyDigits(deposit.currency));
  const name = `${amount.toFixed(decimals)} ${deposit.currency}`;
  const code =
    codePrefix +
    partId('empties', name, depositTaxRate ?? '0')
      .slice(-6)
      .toUpperCase();
  return {
    code,
    source: 'SHELF',
    name,
    unit: 'piece',
    unitDecimals: 0,
    taxRate: '0',
    deposit,
    ...ifSet({ depositTaxRate }),
  };
}

const sumDeposits = (articles: Articles, quantities: Iterable<[code: string, quantity: string]>): number =>
  sumBy([...quantities], ([code, quantity]) => sumMinor(depositAmounts(getOrThrow(articles, code), quantity)));

/**
 * Sums the deposits on what a member takes in a round, less those on its empties. A refund beyond the paid deposits is
 * left out once it is approved, so that it does not use up later deposits.
 */
export function sumHeldDeposits(round: Round, articles: Articles, member: EnterpriseId): number {
  const basket = round.baskets.get(member);
  const paid = sumDeposits(articles, basket ? listKeptQuantities(round, basket) : []);
  const refunded = sumDeposits(articles, round.empties?.get(member)?.map(({ quantity }) => quantity) ?? []);
  return paid - refunded + (round.beyondDeposits?.get(member)?.minor ?? 0);
}
