// Asks the person how a payment service shows its fees, and sets them. A receipt of 100 with a fee of 2 can mean that
// the payer paid 100 and the account rose by 98, or that the payer paid 102 and the account rose by 100. The running
// balance can only raise a doubt about the answer. It never changes an amount.
//
// A payment's `fee` is the fee in minor units. Its `charged` is what leaves the account in addition to its amount.
// Its `amount` has no sign: `sign` is 1 for money in and -1 for money out. `written` has the figures of its row.
import { sumBy } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { Books } from '../list';
import { findBreaks } from './balance';
import { findSigns } from './balance-signs';
import { isPayment, type Entry, type Payment } from './entry';
import type { BankTable } from './meanings';

/**
 * `BESIDE_AMOUNT`: the amount is what was paid, and the fee leaves the account too. `IN_AMOUNT`: the amount is what
 * changed the account. `OWN_ROW`: the column only informs, since the fee is booked in another row or later.
 */
const readings = ['BESIDE_AMOUNT', 'IN_AMOUNT', 'OWN_ROW'] as const;
type FeeReading = (typeof readings)[number];

/** What the payer paid, or the payee got, with its sign. */
export const calculateSignedGross = ({ amount, sign = 1, fee, charged }: Entry): number =>
  amount * sign + fee - charged;

/**
 * Sets the fees of a table by the person's answer. `report.require` returns that answer, or else the proposed one, and
 * throws if there is neither.
 * @param entriesByCurrency the lines of the table, grouped by their currency
 */
export function setFees(table: BankTable, entriesByCurrency: readonly (readonly Entry[])[], books: Books): void {
  const payments = entriesByCurrency.flat().filter(isPayment);
  readFees(payments, table);
  const paymentsWithFee = payments.filter(({ fee }) => fee !== 0);
  const example = paymentsWithFee.find(({ sign }) => sign !== -1) ?? paymentsWithFee[0];
  if (!example) return;
  const paymentsWithFeeRow = findPaymentsWithFeeRow(payments);
  const impliedReading = readingByHeadings(paymentsWithFee);
  // A program that imports the list (`isUnattended`) is not asked if the balances show the answer.
  const isClear = books.isUnattended && paymentsWithFeeRow.size === 0 && showsFeesLeaving(entriesByCurrency);
  const proposedReading = impliedReading ?? (isClear ? 'BESIDE_AMOUNT' : undefined);
  const reading = table.report.require('FEES', readings, describeExample(example, books), proposedReading);
  for (const payment of paymentsWithFee) {
    const mayCountTwice = reading !== 'OWN_ROW' && paymentsWithFeeRow.has(payment) && payment.written.net === undefined;
    if (mayCountTwice) payment.doubts.push('FEE_TWICE');
    if (impliedReading && reading !== impliedReading) payment.doubts.push('FEE');
    if (reading === 'OWN_ROW') payment.fee = 0;
    payment.charged = reading === 'BESIDE_AMOUNT' ? payment.fee : 0;
  }
}

/**
 * Sets each payment's `fee`: above zero if it was taken, and below zero if it was given back. Some lists write a minus
 * before each fee. So a fee with the rarer sign was given back, unless the net amount says otherwise.
 */
function readFees(payments: readonly Payment[], { report }: BankTable): void {
  const hasMostlyPositiveFees = sumBy(payments, ({ written }) => Math.sign(written.fee)) > 0;
  const usualSign = hasMostlyPositiveFees ? 1 : -1;
  for (const payment of payments) {
    const { fee, net } = payment.written;
    const gross = payment.amount * (payment.sign ?? 1);
    const explainsNet = (signedFee: number) => net !== undefined && Math.abs(gross - signedFee) === Math.abs(net);
    const feeByUsualSign = fee * usualSign;
    const feeByNetAmount = [feeByUsualSign, -feeByUsualSign].find(explainsNet);
    payment.fee = feeByNetAmount ?? feeByUsualSign;
    // `report.count` notes a passed or failed check of the list, and returns its second argument.
    const contradictsNetAmount = net !== undefined && !report.count('TOTAL_COLUMN', feeByNetAmount !== undefined);
    const isUnconfirmedRefund = net === undefined && payment.fee < 0;
    if (contradictsNetAmount || isUnconfirmedRefund) payment.doubts.push('FEE');
  }
}

/**
 * Finds the reading that a column of net amounts implies. If the table has only net amounts, they contain the fees. If
 * it has net amounts beside other amounts, those others are the amounts before fees.
 */
function readingByHeadings(paymentsWithFee: readonly Payment[]): FeeReading | undefined {
  if (paymentsWithFee.every(({ written }) => written.column === 'net')) return 'IN_AMOUNT';
  return paymentsWithFee.every(({ written }) => written.net !== undefined) ? 'BESIDE_AMOUNT' : undefined;
}

/**
 * Whether the running balance loses each fee beside its amount, which rules out the other readings. The amounts then
 * stay as they are written. A balance that follows the amounts alone fits both `IN_AMOUNT` and `OWN_ROW`.
 */
function showsFeesLeaving(entriesByCurrency: readonly (readonly Entry[])[]): boolean {
  const countMisfits = (chargedOf: (entry: Entry) => number) =>
    sumBy(entriesByCurrency, (entries) => {
      const steps = entries.map((entry) => ({ ...entry, charged: chargedOf(entry) }));
      const fitsBalances = findSigns(steps).inGaps.size === 0;
      return fitsBalances ? 0 : findBreaks(steps).length;
    });
  const wholeFee = ({ fee }: Entry) => fee;
  const noFee = () => 0;
  return countMisfits(wholeFee) === 0 && countMisfits(noFee) > 0;
}

/**
 * Finds the payments whose fee may also be listed as a row of its own. That is so if an outgoing row equals the fee, or
 * the sum of the day's fees, or the sum of all fees in the list.
 */
function findPaymentsWithFeeRow(payments: readonly Payment[]): Set<Payment> {
  const paymentsWithFee = payments.filter(({ fee }) => fee > 0);
  const possibleFeeRows = payments.filter(({ sign, fee }) => sign !== 1 && fee === 0);
  const outgoingAmounts = new Set(possibleFeeRows.map(({ amount }) => amount));
  const singlePayments = paymentsWithFee.map((payment) => [payment]);
  const byDay = groupBy(paymentsWithFee, ({ written }) => written.day).values();
  const groups = [...singlePayments, ...byDay, paymentsWithFee];
  const hasFeeRow = (group: readonly Payment[]) => outgoingAmounts.has(sumBy(group, ({ fee }) => fee));
  return new Set(groups.filter(hasFeeRow).flat());
}

/** Builds the example that the question shows. `gross` is what the payment would be if its fee were in the amount. */
function describeExample(payment: Payment, { decimals }: Books) {
  const { line, amount, fee, text } = payment;
  const write = (minor: number) => (Math.abs(minor) / 10 ** decimals).toFixed(decimals);
  return {
    row: line.place,
    text: text.slice(0, 60),
    heading: (line.table.columns.fee ?? []).map((column) => line.table.headingOf(column)).join(' + '),
    amount: write(amount),
    fee: write(fee),
    gross: write(calculateSignedGross({ ...payment, charged: 0 })),
  };
}
