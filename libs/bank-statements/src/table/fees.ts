// Asks how a payment service shows its fees. The running balance may object to an answer, and never changes an amount.
import { sumBy } from 'es-toolkit';
import { groupBy } from '@jointly/kernel';
import type { Books } from '../list';
import { findBreaks, findSigns } from './balance';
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

/** Sets the fees of a table as the person says. @param entriesByCurrency its lines, by their currency */
export function setFees(table: BankTable, entriesByCurrency: readonly (readonly Entry[])[], books: Books): void {
  const payments = entriesByCurrency.flat().filter(isPayment);
  readFees(payments);
  const withFee = payments.filter(({ fee }) => fee !== 0);
  const example = withFee.find(({ sign }) => sign !== -1) ?? withFee[0];
  if (!example) return;
  const repeated = findRepeated(payments);
  const stated = readingByHeadings(withFee);
  const isClear = books.isUnattended && repeated.size === 0 && showsFeesLeaving(entriesByCurrency);
  const proposed = stated ?? (isClear ? 'BESIDE_AMOUNT' : undefined);
  const reading = table.report.require('FEES', readings, describe(example, books), proposed);
  for (const payment of withFee) {
    const isRepeated = reading !== 'OWN_ROW' && repeated.has(payment) && payment.written.net === undefined;
    if (isRepeated) payment.doubts.push('FEE_TWICE');
    if (stated && reading !== stated) payment.doubts.push('FEE');
    if (reading === 'OWN_ROW') payment.fee = 0;
    payment.charged = reading === 'BESIDE_AMOUNT' ? payment.fee : 0;
  }
}

/** Some lists write a minus before each fee. A fee with the rarer sign was given back, unless the net amount says otherwise. */
function readFees(payments: readonly Payment[]): void {
  const signs = payments.map(({ written }) => Math.sign(written.fee));
  const usualSign = signs.filter((sign) => sign > 0).length > signs.filter((sign) => sign < 0).length ? 1 : -1;
  for (const payment of payments) {
    const { fee, net } = payment.written;
    const gross = payment.amount * (payment.sign ?? 1);
    const explainsNet = (signedFee: number) => net !== undefined && Math.abs(gross - signedFee) === Math.abs(net);
    const byNet = [fee * usualSign, -fee * usualSign].find(explainsNet);
    payment.fee = byNet ?? fee * usualSign;
    if (byNet === undefined && (net !== undefined || payment.fee < 0)) payment.doubts.push('FEE');
  }
}

/** A column of net amounts says what the amounts are, by itself or beside them. */
function readingByHeadings(withFee: readonly Payment[]): FeeReading | undefined {
  if (withFee.every(({ written }) => written.column === 'net')) return 'IN_AMOUNT';
  return withFee.every(({ written }) => written.net !== undefined) ? 'BESIDE_AMOUNT' : undefined;
}

/**
 * Whether the running balance loses each fee beside its amount, which rules out the other readings. The amounts then
 * stay as they are written. A balance that follows the amounts alone fits both `IN_AMOUNT` and `OWN_ROW`.
 */
function showsFeesLeaving(entriesByCurrency: readonly (readonly Entry[])[]): boolean {
  const countMisfits = (chargedOf: (entry: Entry) => number) =>
    sumBy(entriesByCurrency, (entries) => {
      const steps = entries.map((entry) => ({ ...entry, charged: chargedOf(entry) }));
      return findSigns(steps) ? 0 : findBreaks(steps).length;
    });
  return countMisfits(({ fee }) => fee) === 0 && countMisfits(() => 0) > 0;
}

/** The payments whose fee may be a row too: one has just this amount, or that of all fees of the day or of the list. */
function findRepeated(payments: readonly Payment[]): Set<Payment> {
  const withFee = payments.filter(({ fee }) => fee > 0);
  const possibleFeeRows = payments.filter(({ sign, fee }) => sign !== 1 && fee === 0);
  const paidOut = new Set(possibleFeeRows.map(({ amount }) => amount));
  const singly = withFee.map((payment) => [payment]);
  const byDay = groupBy(withFee, ({ written }) => written.day).values();
  const groups = [...singly, ...byDay, withFee];
  return new Set(groups.filter((group) => paidOut.has(sumBy(group, ({ fee }) => fee))).flat());
}

/** The example of the question. `gross` is what the payment would be if its fee were in the amount. */
function describe(payment: Payment, { decimals }: Books) {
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
