// The forms on the page of an item, such as a bill or a payment. Their entries count once a second person approves
// them.
import { Card, Form, Input, MenuForm, type WithChildren } from '../../../components';
import { findDeadline } from '../../../parts/money/days-overdue';
import { isAboveZero } from '../../../parts/money/amounts';
import { joinWithCommas } from '../../../texts/join';
import type { Book } from '../book';
import type { Debt } from './debt';
import type { Item } from './items.query';
import { isCredit, getItemWords } from './item-words';
import { AccountingDate, isLateToday, PaymentFields, toPaymentValues } from '../payments/pay';
import { useMemberVisit, useVisit } from '../../../visit';

export interface ItemProps {
  readonly book: Book;
  readonly item: Item;
  /** The list to which a form leads back. */
  readonly then: string;
}

interface BillFormProps extends ItemProps, WithChildren {
  readonly note: string | false;
}

/** The card that records the payment of an open item. */
export function BillForm({ book, item, then, note, children }: BillFormProps) {
  const { t, linkTo } = useMemberVisit();
  const allPayments = item.action && <a href={linkTo('money', 'enter', item.action.id)}>{t('money.tick.several')}</a>;
  // The payment names the bill that it settles. It names nothing if it refunds a credit, which is money that the party
  // paid beyond its debts, or if the open item is a reversal.
  const obligationId = isCredit(item) || item.undoes ? undefined : item.id;
  return (
    <Card title={t(isCredit(item) ? 'money.item.refund' : 'money.cash.title')} note={note} footer={allPayments}>
      <Form
        mutation="enterPayments"
        submit={t('money.submitPayment')}
        then={then}
        values={toPaymentValues(book, item.party, item.inFavourOf === 'PARTY' ? 'OUT' : 'IN', { obligationId })}
        done={t('money.paymentRecorded')}
      >
        {children}
      </Form>
    </Card>
  );
}

export function PayForm({ amount, ...props }: ItemProps & { readonly amount: string }) {
  const visit = useMemberVisit();
  const { book, item } = props;
  const isPaidAhead = isCredit(item) && item.party?.__typename === 'Enterprise' && !book.consortium;
  // If more than this amount is typed for money that comes in, the form asks the person to confirm it.
  const owed = { [item.party?.id ?? 'association']: [getItemWords(visit, book, item).name, amount] as const };
  return (
    <BillForm {...props} note={isPaidAhead && visit.t('money.paidAheadHelp')}>
      <PaymentFields
        book={book}
        currency={book.currency}
        amount={amount}
        owed={item.inFavourOf === 'PARTY' ? undefined : owed}
        asksForDay={isLateToday(item, visit.format.now)}
      />
    </BillForm>
  );
}

/** Says above an opened form which item it is about. */
export function AboutItem({ book, item }: Omit<ItemProps, 'then'>) {
  const visit = useMemberVisit();
  const { name, details } = getItemWords(visit, book, item);
  return <>{joinWithCommas(name, details, visit.format.day(item.datedAt), visit.format.money(item.amount))}</>;
}

export function WriteOffForm({ book, item, debt, then }: ItemProps & { readonly debt: Debt }) {
  const { t, format } = useVisit();
  const { id, inFavourOf } = item;
  if (debt.bills.some(({ dispute }) => dispute)) return <small>{t('money.writeOff.afterDispute')}</small>;
  const [dueAt] = debt.bills.flatMap((bill) => (isAboveZero(bill.open) && findDeadline(bill)) || []).sort();
  const isNotDueYet = dueAt !== undefined && Date.parse(dueAt) > Date.parse(format.now);
  const amount = format.money(debt.open);
  return (
    <MenuForm
      mutation="writeOff"
      title={t('money.writeOff.title')}
      note={<AboutItem book={book} item={item} />}
      submit={t('money.writeOff.submit', { amount })}
      isDangerous
      values={{ itemId: id, beforeDue: isNotDueYet ? 'true' : undefined }}
      then={then}
      done={t('money.writeOff.done', { amount })}
    >
      <p>
        {isNotDueYet && t('money.writeOff.notYet', { day: format.lastDay(dueAt) })}{' '}
        {t(`money.writeOff.help.${inFavourOf}`)}
      </p>
      <Input name="reason" />
      <AccountingDate />
    </MenuForm>
  );
}

/** Withdraws one line of dues or of an opening list. */
export function WithdrawLineForm({ book, item, then, partyId }: ItemProps & { readonly partyId: string | undefined }) {
  const { t } = useVisit();
  return (
    <MenuForm
      mutation="reverseBatch"
      note={<AboutItem book={book} item={item} />}
      title={t('money.reversal.ofEntry')}
      isDangerous
      values={{ batchId: item.batch?.id, itemId: item.id, partyId }}
      then={then}
      done={t('batch.takenBack')}
    >
      <p>{t('batch.takeBackHelp')}</p>
      <Input name="reason" />
    </MenuForm>
  );
}
