import { mapAsync } from 'es-toolkit';
import type { MessageInput } from '@jointly/console-contract';
import { isAboveZero } from '../parts/money/amounts';
import { loadToPay } from '../parts/money/to-pay.query';
import type { MemberVisit } from '../visit';
import { withFullStop, type Paragraph } from './letter';

/**
 * Adds the total, the account and the reference to a message about bills. A member pays all its bills from the
 * association, or from one consortium, at once. So only the last paragraph about these bills gets the details.
 * A paragraph has a `debt` if it is about a bill. `sentences` is its full text, and `brief` is for a text message.
 */
export function withPayments(visit: MemberVisit, paragraphs: readonly Paragraph[], { withAmounts }: MessageInput) {
  const { t, format } = visit;
  return mapAsync(paragraphs, async (paragraph): Promise<Paragraph> => {
    const { enterpriseId, debt, sentences, brief } = paragraph;
    if (!debt || !enterpriseId) return paragraph;
    const isPaidTogether = (bill: Paragraph) => bill.enterpriseId === enterpriseId && bill.debt?.bookId === debt.bookId;
    if (paragraph !== paragraphs.findLast(isPaidTogether)) return paragraph;
    const payment = (await loadToPay(visit, enterpriseId)).find(({ book }) => (book?.id ?? null) === debt.bookId);
    if (!payment || !isAboveZero(payment.amount)) return paragraph;
    const { amount, account, reference, advice } = payment;
    const howToPay = [
      withAmounts && amount.amount !== debt.amount && t('message.bill.total', { amount: format.money(amount) }),
      account && t('message.bill.account', { number: account.number }),
      t('message.bill.reference', { reference }),
    ];
    const payee = account
      ? withFullStop(t('message.bill.holder', { holder: account.holder, provider: account.provider }))
      : advice;
    return { ...paragraph, sentences: [...sentences, ...howToPay], brief: [...brief, ...howToPay], details: [payee] };
  });
}
