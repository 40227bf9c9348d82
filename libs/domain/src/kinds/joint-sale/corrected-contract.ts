// What the correction of a contract does to the bills, advances and deliveries that rest on it.
import { sumMoney } from '@jointly/kernel';
import { sumCorrectedAdvances } from './advances';
import { listCorrectedBills } from './bills';
import type { PriceList } from './events';
import { findShortMembers } from './rules';
import type { Contract, Sale } from './state';

type Corrected = PriceList & { readonly buyerId: string };

/** The sale as it would be with this buyer and these prices. Prices without a rate are in the sale's currency. */
export function withCorrectedContract(sale: Sale, { buyerId, prices, exchange }: Corrected): Sale {
  if (!sale.contract) return sale;
  const { exchange: _, ...contract } = sale.contract;
  return { ...sale, contract: { ...contract, buyerId, prices, ...(exchange && { exchange }) } };
}

/**
 * Whether a corrected contract needs no further deliveries, so that they can stay closed. A higher price may need some:
 * it binds members whose least price was not met before.
 */
export const asksForNoMoreGoods = (sale: Sale, contract: Contract): boolean =>
  contract.corrects !== undefined &&
  contract.deliveryDueAt === sale.contract?.deliveryDueAt &&
  (sale.weighedIds !== undefined || findShortMembers({ ...sale, contract }).length === 0);

/** The traders' prices that a contract is compared with. A correction keeps those of the contract that it corrects. */
export const findComparedPrices = (sale: Sale, { corrects }: Pick<Contract, 'corrects'>) =>
  corrects ? sale.gatePricesThen.contracted : sale.gatePrices.at(-1);

export const listBillsAfter = (sale: Sale, corrected: Corrected) =>
  listCorrectedBills(sale, withCorrectedContract(sale, corrected).contract);

/** The totals that a correction changes, each before and after it. One that stays is undefined. */
export function previewCorrectedContract(sale: Sale, corrected: Corrected) {
  const bills = listBillsAfter(sale, corrected);
  const correctedAmounts = new Map(bills.map(({ lotId, amount }) => [lotId, amount]));
  const before = [...sale.lots.values()].flatMap(({ result }) => result?.amount ?? []);
  const after = [...sale.lots].flatMap(([lotId, { result }]) => correctedAmounts.get(lotId) ?? result?.amount ?? []);
  const billed = { before: sumMoney(before, sale.currency), after: sumMoney(after, sale.currency) };
  return {
    billed: bills.length > 0 ? billed : undefined,
    advances: sumCorrectedAdvances(sale, withCorrectedContract(sale, corrected)),
  };
}
