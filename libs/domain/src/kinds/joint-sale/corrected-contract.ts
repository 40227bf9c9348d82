// What the correction of a contract does to the bills and advances that rest on it.
import { sumMoney } from '@jointly/kernel';
import { sumCorrectedAdvances } from './advances';
import { listCorrectedBills } from './bills';
import type { PriceList } from './events';
import type { Sale } from './state';

type Corrected = PriceList & { readonly buyerId: string };

/** The sale as it would be with this buyer and these prices. Prices without a rate are in the sale's currency. */
export function withCorrectedContract(sale: Sale, { buyerId, prices, exchange }: Corrected): Sale {
  if (!sale.contract) return sale;
  const { exchange: _, ...contract } = sale.contract;
  return { ...sale, contract: { ...contract, buyerId, prices, ...(exchange && { exchange }) } };
}

export const listBillsAfter = (sale: Sale, corrected: Corrected) =>
  listCorrectedBills(sale, withCorrectedContract(sale, corrected).contract);

/** The totals that a correction changes, each before and after it. One that stays is undefined. */
export function previewCorrectedContract(sale: Sale, corrected: Corrected) {
  const bills = listBillsAfter(sale, corrected);
  const amounts = new Map(bills.map(({ lotId, amount }) => [lotId, amount]));
  const before = [...sale.lots.values()].flatMap(({ result }) => result?.amount ?? []);
  const after = [...sale.lots].flatMap(([lotId, { result }]) => amounts.get(lotId) ?? result?.amount ?? []);
  const billed = { before: sumMoney(before, sale.currency), after: sumMoney(after, sale.currency) };
  return {
    billed: bills.length > 0 ? billed : undefined,
    advances: sumCorrectedAdvances(sale, withCorrectedContract(sale, corrected)),
  };
}
