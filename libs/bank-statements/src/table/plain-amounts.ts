// Asks what an amount without a sign is, where neither a mark nor a running balance shows it.
import { partition } from 'es-toolkit';
import { wordsOf } from '@jointly/tables';
import { hasMinus } from './directions';
import { isPayment, type Entry, type Payment } from './entry';
import type { BankTable } from './meanings';

const cardWords =
  /\b(credit ?card|card ?member|purchased by|kreditkarten?|(carte|carta|cartao|tarjeta) d[ei] credito?)\b/;
/** What the issuer of a card writes beside a repayment. */
const thanks = /\b(payment received|autopay|thank you|vielen dank|merci|gracias|obrigado|grazie|bedankt)\b/;
const outWords = /\b(refund|chargeback|payout|withdraw|rembours|retrait|reembols|retiro|erstatt|auszahl|rimbors)/;

/** Whether it may be the list of a credit card, where purchases have no sign and repayments have a minus. */
function looksLikeCard(payments: readonly Payment[], { title, heading }: BankTable): boolean {
  const [withMinus, plain] = partition(payments, hasMinus);
  if (withMinus.length === 0 || withMinus.length > plain.length) return false;
  const isNamedSo = cardWords.test(wordsOf(`${title} ${heading.cells.join(' ')}`));
  return isNamedSo || withMinus.some(({ text }) => thanks.test(wordsOf(text)));
}

/** Gives each payment its sign by the answer. An amount with a minus goes the other way, and one with a plus or CR came in. */
export function askAboutPlainAmounts(entries: readonly Entry[], table: BankTable): void {
  const payments = entries.filter(isPayment);
  const plain = payments.filter(({ sign }) => !sign);
  const [example] = plain;
  const isCard = looksLikeCard(payments, table);
  if (!example || (!isCard && entries.some(({ balance }) => balance !== undefined))) return;
  const { line, written, text } = example;
  const values = { row: line.place, amount: line.text(written.column), text: text.slice(0, 60) };
  // The lists of an account and of its card can have the same headings.
  const contradictsEarlierAnswer = table.report.earlier('PLAIN_AMOUNTS') === (isCard ? 'IN' : 'OUT');
  if (contradictsEarlierAnswer) table.report.forget('PLAIN_AMOUNTS');
  const proposed = contradictsEarlierAnswer || isCard ? undefined : 'IN';
  const arePlainAmountsIn = table.report.require('PLAIN_AMOUNTS', ['IN', 'OUT'], values, proposed) === 'IN';
  const isAllIn = arePlainAmountsIn && plain.length === payments.length;
  if (isAllIn) table.report.note('ALL_RECEIVED');
  if (arePlainAmountsIn && isCard) table.report.note('CARD_SIGNS');
  for (const payment of payments) {
    const isMarkedIn = payment.sign === 1 && !payment.doubts.includes('DIRECTION');
    const followsAnswer = !payment.sign || (!arePlainAmountsIn && !isMarkedIn);
    const cameIn = hasMinus(payment) ? !arePlainAmountsIn : arePlainAmountsIn;
    if (followsAnswer) payment.sign = cameIn ? 1 : -1;
    if (isAllIn && outWords.test(wordsOf(payment.line.cells.join(' ')))) payment.doubts.push('DIRECTION');
  }
}
