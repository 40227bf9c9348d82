// Asks the person whether "plain" amounts, which have no sign and no mark, came in or went out. On a bank account they
// usually came in. On a credit card they are purchases. A payment's `sign` is 1 for money in and -1 for money out.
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
  const [paymentsWithMinus, plainPayments] = partition(payments, hasMinus);
  if (paymentsWithMinus.length === 0 || paymentsWithMinus.length > plainPayments.length) return false;
  const mentionsCard = cardWords.test(wordsOf(`${title} ${heading.cells.join(' ')}`));
  return mentionsCard || paymentsWithMinus.some(({ text }) => thanks.test(wordsOf(text)));
}

/**
 * Asks which way the plain amounts went, and sets the signs by the answer. An amount with a minus goes the other way,
 * and an amount with a plus or CR came in. Nothing is asked if a running balance can tell, except for a credit card.
 * `report.require` returns the answer, or else the proposed one, and throws if there is neither.
 */
export function askAboutPlainAmounts(entries: readonly Entry[], table: BankTable, isPreview = false): void {
  const payments = entries.filter(isPayment);
  const plainPayments = payments.filter(({ sign, line }) => !sign && !line.choice);
  const [example] = plainPayments;
  const isCard = looksLikeCard(payments, table);
  const canBalanceTell = !isCard && entries.some(({ balance }) => balance !== undefined);
  if (!example || canBalanceTell) return;

  const { line, written, text } = example;
  const values = { row: line.place, amount: line.text(written.column), text: text.slice(0, 60) };
  // The answer for an earlier list is remembered. It may not fit this one, since the lists of an account and of its
  // card can have the same headings.
  const unlikelyAnswer = isCard ? 'IN' : 'OUT';
  const contradictsEarlierAnswer = table.report.earlier('PLAIN_AMOUNTS') === unlikelyAnswer;
  if (contradictsEarlierAnswer) table.report.forget('PLAIN_AMOUNTS');
  const isGuess = isPreview && !payments.some(({ sign }) => sign === -1);
  const proposedAnswer = contradictsEarlierAnswer || isCard || isGuess ? undefined : 'IN';
  // An amount with a minus goes the other way than the plain ones, so it depends on the answer too.
  for (const payment of payments.filter(dependsOnAnswer)) payment.line.asked.add('PLAIN_AMOUNTS');
  const answer = table.report.require('PLAIN_AMOUNTS', ['IN', 'OUT'], values, proposedAnswer);

  const arePlainAmountsIn = answer === 'IN';
  const isAllIn = arePlainAmountsIn && payments.every(({ sign }) => !sign);
  const isConfirmed = isPreview && table.report.answerTo('PLAIN_AMOUNTS') !== undefined;
  if (isAllIn && !isConfirmed && !payments.some(({ line }) => line.choice === 'OUT')) table.report.note('ALL_RECEIVED');
  if (arePlainAmountsIn && isCard) table.report.note('CARD_SIGNS');
  for (const payment of payments) {
    setSignByAnswer(payment, arePlainAmountsIn);
    if (isAllIn && soundsLikeMoneyOut(payment)) payment.doubts.push('DIRECTION');
  }
}

const dependsOnAnswer = (payment: Payment): boolean => !payment.line.choice && (!payment.sign || hasMinus(payment));

const soundsLikeMoneyOut = ({ line }: Payment): boolean => outWords.test(wordsOf(line.cells.join(' ')));

function setSignByAnswer(payment: Payment, arePlainAmountsIn: boolean): void {
  if (arePlainAmountsIn) {
    // This is the usual case, so the signs that were read already are right.
    payment.sign ??= hasMinus(payment) ? -1 : 1;
    return;
  }
  const isMarkedIn = payment.sign === 1 && !payment.doubts.includes('DIRECTION');
  if (!isMarkedIn) payment.sign = hasMinus(payment) ? 1 : -1;
}
