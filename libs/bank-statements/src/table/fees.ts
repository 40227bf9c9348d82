// Finds out what a payment service took for each payment. The payment itself keeps its gross amount.
import { findBreaks } from './balance';
import { isPayment, type Entry, type Payment } from './entry';

/** Some lists write a minus before each fee. A fee with the rarer sign was given back. */
export function setFees(payments: readonly Payment[]): void {
  const signs = payments.map(({ written }) => Math.sign(written.fee));
  const usualSign = signs.filter((sign) => sign > 0).length > signs.filter((sign) => sign < 0).length ? 1 : -1;
  for (const payment of payments) {
    const { fee, net, column } = payment.written;
    const gross = payment.amount * (payment.sign ?? 1);
    // The net amount shows whether the fee was taken or given back.
    const byNet = [fee * usualSign, -fee * usualSign].find((one) => Math.abs(gross - one) === Math.abs(net ?? NaN));
    payment.fee = byNet ?? fee * usualSign;
    payment.charged = column === 'net' ? 0 : payment.fee;
    if (byNet === undefined && (net !== undefined || payment.fee < 0)) payment.doubts.push('FEE');
  }
}

/** The running balance shows whether the amounts are before or after their fees. @param entries those of one currency */
export function chargeAsBalanced(entries: readonly Entry[]): void {
  const withFee = entries
    .filter(isPayment)
    .filter(({ charged, written }) => charged !== 0 && written.net === undefined);
  if (withFee.length === 0) return;
  const uncharged = entries.map((entry) => ({ ...entry, charged: 0 }));
  if (findBreaks(uncharged).length < findBreaks(entries).length) for (const payment of withFee) payment.charged = 0;
}

/** What the payer paid, or the payee got, with its sign. */
export const grossOf = ({ amount, sign = 1, fee, charged }: Entry): number => amount * sign + fee - charged;
