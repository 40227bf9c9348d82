// Members' goods go to the buyer in lots. The buyer judges each lot, and that `result` says how much it accepts. This
// file calculates what the buyer owes for a lot, and how a corrected contract changes that.
import { isEqual } from 'es-toolkit';
import {
  money,
  moneyToDecimal,
  negateMoney,
  partId,
  roundMoney,
  subtractMoney,
  type CommandId,
  type Instant,
  type Money,
} from '@jointly/kernel';
import { amountAt } from '../../framework/price';
import { toBookCurrency } from '../../parts/exchange';
import type { JointSaleEvent, LotResult, PriceList } from './events';
import { listCurrency } from './rules';
import type { Contract, Lot, Sale } from './state';

/** A buyer with its prices. */
type BuyerPrices = PriceList & Pick<Contract, 'buyerId'>;

/**
 * Calculates the bill for a lot. `worth` is the price of the accepted quantity in the buyer's currency. `owed` is what
 * is left of it after the buyer's deduction, in the sale's currency.
 */
export function calculateLotBill(sale: Sale, grade: string, contract: BuyerPrices, result: LotResult) {
  const { accepted, deduction, exchange: rateOfResult } = result;
  const price = contract.prices.find((gradePrice) => gradePrice.grade === grade)?.unitPrice;
  const nothing = money(0, listCurrency(sale, contract));
  const worth = price && accepted ? amountAt(price, accepted) : nothing;
  const isInForeignCurrency = contract.exchange !== undefined;
  const exchange = isInForeignCurrency ? (rateOfResult ?? contract.exchange) : undefined;
  const afterDeduction = moneyToDecimal(worth).minus(moneyToDecimal(deduction ?? nothing));
  const owed = toBookCurrency(afterDeduction, exchange);
  return { worth, owed, buyerId: contract.buyerId };
}

const pickPricing = (contract: BuyerPrices | undefined) => [
  contract?.buyerId,
  contract?.prices,
  contract?.exchange?.rate,
];

/**
 * Whether a lot was billed at the prices of the present contract. A lot that was billed under a former contract was
 * billed rightly at the time, so a correction of the present contract leaves it alone.
 */
const hasPresentPrices = (sale: Sale, lot: Lot): boolean =>
  isEqual(pickPricing(lot.correctedContract ?? lot.contract), pickPricing(sale.contract));

/**
 * Applies a corrected contract to the lots that the buyer has judged. If a lot's bill stays the same, the lot takes the
 * new contract at once. Otherwise it holds the new contract as `correctedContract`, until it is billed again.
 */
export const lotsAfterCorrectedContract = (sale: Sale, newContract: Contract): Sale['lots'] =>
  sale.lots.map((lot) => {
    const { correctedContract: _, ...lotWithoutCorrection } = lot;
    if (!lot.result || !hasPresentPrices(sale, lot)) return lot;
    const { owed, buyerId } = calculateLotBill(sale, lot.grade, newContract, lot.result);
    const isSameBill = buyerId === lot.contract?.buyerId && isEqual(roundMoney(owed, sale.currency), lot.result.amount);
    return isSameBill
      ? { ...lotWithoutCorrection, contract: newContract }
      : { ...lotWithoutCorrection, correctedContract: newContract };
  });

/**
 * Returns what the buyer owes for a lot under its corrected contract. Returns undefined if no correction waits, if the
 * correction has no price for the lot's grade, or if the buyer's deduction is too high or in another currency.
 */
function findCorrectedAmount(sale: Sale, { grade, result, correctedContract }: Lot): Money | undefined {
  if (!result || !correctedContract) return undefined;
  const hasPrice = correctedContract.prices.some((price) => price.grade === grade);
  if (!hasPrice) return undefined;
  const { worth, owed } = calculateLotBill(sale, grade, correctedContract, result);
  const isDeductionInSameCurrency = !result.deduction || result.deduction.currency === worth.currency;
  return owed.gte(0) && isDeductionInSameCurrency ? roundMoney(owed, sale.currency) : undefined;
}

/** The lots whose bills would change if the contract were corrected to these terms. */
export function listCorrectedBills(sale: Sale, newContract: Contract | undefined) {
  const lots = newContract ? lotsAfterCorrectedContract(sale, newContract) : sale.lots;
  const bills = [];
  for (const [lotId, lot] of lots) {
    const amount = findCorrectedAmount(sale, lot);
    const { result, correctedContract } = lot;
    if (!amount || !result || !correctedContract) continue;
    bills.push({ lotId, lot, buyerId: correctedContract.buyerId, before: result.amount, amount });
  }
  return bills;
}

interface Billing {
  readonly saleId: string;
  readonly id: CommandId;
  readonly dueAt: Instant;
}

/** Takes a lot's bill back if a correction has named another buyer. */
export function takeBackFromWrongBuyer({ saleId, id, dueAt }: Billing, lotId: string, lot: Lot): JointSaleEvent[] {
  const { result, contract, correctedContract } = lot;
  if (!result || !contract || !correctedContract || contract.buyerId === correctedContract.buyerId) return [];
  const reversal = { amount: money(0, result.amount.currency), difference: negateMoney(result.amount) };
  const charge = { buyerId: contract.buyerId, chargeId: partId('charge', id, `${lotId}_removal`), dueAt };
  return [{ type: 'SaleLotBilledAgain', data: { saleId, lotId, ...charge, ...reversal } }];
}

/** Builds the events that charge the difference to the lot's buyer, or the whole amount to a new buyer. */
export function billAgain(billing: Billing, bill: ReturnType<typeof listCorrectedBills>[number]) {
  const { saleId, id, dueAt } = billing;
  const { lotId, lot, buyerId, before, amount } = bill;
  const reversalEvents = takeBackFromWrongBuyer(billing, lotId, lot);
  const isNewBuyer = reversalEvents.length > 0;
  const difference = isNewBuyer ? amount : subtractMoney(amount, before);
  const data = { saleId, lotId, buyerId, amount, difference, chargeId: partId('charge', id, lotId), dueAt };
  return [...reversalEvents, { type: 'SaleLotBilledAgain', data } satisfies JointSaleEvent];
}
