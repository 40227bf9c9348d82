// Members' goods go to the buyer in lots. The buyer judges each lot, and that `result` says how much it accepts. This
// file calculates what the buyer owes for a lot, and how a corrected contract changes that.
import { isEqual, omit } from 'es-toolkit';
import {
  ifSet,
  money,
  moneyToDecimal,
  negateMoney,
  orThrow,
  partId,
  roundMoney,
  subtractMoney,
  type CommandId,
  type Instant,
  type Money,
} from '@jointly/kernel';
import { amountAt } from '../../framework/price';
import type { BilledLine } from '../../invoices/content';
import { taxOn } from '../../parts/tax';
import { toBookCurrency } from '../../parts/exchange';
import type { JointSaleEvent, LotResult, PriceList } from './events';
import { invoiceLot, taxOfLot, type Charge } from './invoice';
import { listCurrency } from './rules';
import { requireContract, type Contract, type Lot, type Sale } from './state';
import { dateLot } from './trade-day';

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
    if (amount) bills.push({ lotId, lot, amount });
  }
  return bills;
}

const longestCode = 200;

/** The lines of a lot's invoice, without tax. They are in the sale's currency, so a foreign price is left out. */
function listLines(sale: Sale, { grade, reference }: Lot, contract: BuyerPrices, result: LotResult): BilledLine[] {
  if (!result.accepted) return [];
  const calculateOwed = (figures: LotResult) =>
    roundMoney(calculateLotBill(sale, grade, contract, figures).owed, sale.currency).minor;
  const worth = calculateOwed(omit(result, ['deduction']));
  const price = contract.exchange ? undefined : contract.prices.find((gradePrice) => gradePrice.grade === grade);
  const code = `${grade} / ${reference}`;
  const { value: quantity, unit } = result.accepted;
  const goods = { name: sale.item.name, code: code.length > longestCode ? reference : code, quantity, unit };
  return [
    { kind: 'GOODS', ...goods, ...ifSet({ unitPrice: price?.unitPrice.amount }), minor: worth },
    { kind: 'DEDUCTION', minor: calculateOwed(result) - worth },
  ];
}

interface Billing {
  readonly id: CommandId;
  readonly dueAt: Instant;
}

/** Takes a lot's bill back if a correction has named another buyer. */
export function takeBackFromWrongBuyer(sale: Sale, { id, dueAt }: Billing, lotId: string, lot: Lot): JointSaleEvent[] {
  const { result, contract, correctedContract } = lot;
  if (!result || !contract || !correctedContract || contract.buyerId === correctedContract.buyerId) return [];
  const reversal = {
    amount: money(0, result.amount.currency),
    difference: negateMoney(result.amount),
    // A lot's first bill counts on the day of its last weighing. Corrections keep that day.
    ...dateLot(sale, lot),
  };
  const charge = { buyerId: contract.buyerId, chargeId: partId('charge', id, `${lotId}_removal`), dueAt };
  // `invoiceLot` invoices the difference to the given lines, so without lines it credits everything.
  const creditNote = invoiceLot(sale, lot, [], charge);
  return [{ type: 'SaleLotBilledAgain', data: { saleId: sale.saleId, lotId, ...charge, ...reversal, ...creditNote } }];
}

/** Builds the fields of an event that charge the difference to the lot's buyer, or the whole amount to a new buyer. */
export function chargeBuyer(sale: Sale, lot: Lot, result: LotResult, charge: Charge) {
  const contract = lot.correctedContract ?? lot.contract ?? requireContract(sale);
  const { owed, buyerId } = calculateLotBill(sale, lot.grade, contract, result);
  const billedLot: Lot = buyerId === lot.contract?.buyerId ? lot : omit(lot, ['result', 'invoiced']);
  const amount = roundMoney(owed, sale.currency);
  const difference = billedLot.result ? subtractMoney(amount, billedLot.result.amount) : amount;
  const invoice = invoiceLot(sale, billedLot, listLines(sale, lot, contract, result), charge);
  return { buyerId, amount, difference, ...charge, ...invoice, ...dateLot(sale, lot) };
}

/** So many bills fit in one append beside the advances. */
export const mostBilledAgain = 50;

/** Builds the events that bill a judged lot by its corrected contract and the present rate of tax. */
export function billAgain(sale: Sale, billing: Billing, lotId: string, lot: Lot): JointSaleEvent[] {
  const charge = { chargeId: partId('charge', billing.id, lotId), dueAt: billing.dueAt };
  const bill = chargeBuyer(sale, lot, orThrow(lot.result, 'the result of a billed lot'), charge);
  return [
    ...takeBackFromWrongBuyer(sale, billing, lotId, lot),
    { type: 'SaleLotBilledAgain', data: { saleId: sale.saleId, lotId, ...bill } },
  ];
}

/** The lots whose tax differs from the sale's rate. A lot that waits for a corrected bill gets its tax with that bill. */
export const listWronglyTaxedLots = ({ lots, terms }: Sale): [string, Lot][] =>
  [...lots].filter(
    ([, lot]) =>
      lot.result && !lot.correctedContract && taxOn(lot.result.amount, terms.taxRate).minor !== taxOfLot(lot),
  );
