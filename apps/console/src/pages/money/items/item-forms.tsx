// The forms on the page of an item. What they enter counts once a second person approves it.
import { Card, Field, FoldedForm, Form, Input } from '../../../components';
import { checkBefore } from '../../../forms/checks';
import { readText } from '../../../forms/form-text';
import type { Book } from '../book';
import type { Item } from './items.query';
import { isCredit, getItemWords } from './item-words';
import { AccountingDate, getPartyKind, PaymentFields } from '../payments/pay';
import { useMemberVisit, useVisit } from '../../../visit';

export interface ItemProps {
  readonly book: Book;
  readonly item: Item;
  /** The list to which a form leads back. */
  readonly then: string;
}

export function PayForm({ book, item, then, amount }: ItemProps & { readonly amount: string }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id, inFavourOf, party, open, undoes } = item;
  const isOut = inFavourOf === 'PARTY';
  // Without a party, it is a cost of the book itself or, if the money comes in, it is on the association's account.
  const partyId = party?.id ?? (isOut ? book.id : 'association');
  const isPaidAhead = isCredit(item) && party?.__typename === 'Enterprise' && !book.consortium;
  return (
    <Card
      title={t(isCredit(item) ? 'money.item.refund' : 'money.cash.title')}
      note={isPaidAhead && t('money.paidAheadHelp')}
    >
      <Form
        mutation="enterPayments"
        submit={t('money.submitPayment')}
        then={then}
        values={{
          'payments.0.party.kind': getPartyKind(party),
          'payments.0.party.id': partyId,
          'payments.0.book': book.consortium,
          'payments.0.direction': isOut ? 'OUT' : 'IN',
          'payments.0.obligationId': isCredit(item) || undoes ? undefined : id,
        }}
        done={t('money.paymentRecorded')}
      >
        <PaymentFields
          currency={open.currency}
          amount={amount}
          owed={isOut ? undefined : { [partyId]: [getItemWords(visit, book, item).name, amount] }}
        />
      </Form>
    </Card>
  );
}

export function WriteOffForm({ item, then }: ItemProps) {
  const { t, format } = useVisit();
  const { id, open, dueAt, dispute, inFavourOf } = item;
  if (dispute) return <small>{t('money.writeOff.afterDispute')}</small>;
  const isEarly = dueAt !== null && Date.parse(dueAt) > Date.parse(format.now);
  const amount = format.money(open);
  return (
    <FoldedForm
      mutation="writeOff"
      title={t('money.writeOff.title')}
      submit={t('money.writeOff.submit', { amount })}
      look="danger"
      values={{ itemId: id, beforeDue: isEarly ? 'true' : undefined }}
      then={then}
      done={t('money.writeOff.done', { amount })}
    >
      <p>
        {isEarly && t('money.writeOff.notYet', { day: format.lastDay(dueAt) })} {t(`money.writeOff.help.${inFavourOf}`)}
      </p>
      <Input name="reason" />
      <AccountingDate />
    </FoldedForm>
  );
}

/** A mistake never happened, so its reversal has the entry's own date. The field `cause` has that date, or else `LATER`. */
checkBefore('reverseItem', (form) => {
  const cause = readText(form, 'cause');
  if (cause && cause !== 'LATER') {
    form.delete('datedAt.start');
    form.set('datedAt', cause);
  }
  return form;
});

export function ReverseForm({ book, item }: ItemProps) {
  const { t, format, address } = useVisit();
  const amount = format.money(item.amount);
  const at = item.belongsAt ?? item.datedAt;
  const values = { day: format.day(at), money: item.paidAt ? 'yes' : 'no' };
  const causes = { [at]: t('money.reversal.mistake', values), LATER: t('money.reversal.later', values) };
  return (
    <FoldedForm
      mutation="reverseItem"
      title={t(item.paidAt ? 'money.reversal.title' : 'money.reversal.ofEntry')}
      submit={t('money.reversal.submit', { amount })}
      look="danger"
      isOpen={address.searchParams.has('reverse')}
      values={{ itemId: item.id }}
      then={book.linkTo()}
      done={t('money.reversal.done', { amount })}
    >
      {item.kind.startsWith('PAYMENT') && <p>{t('money.reversal.help')}</p>}
      {at <= format.now && (
        <>
          <Field name="cause" type="radio" label={t('money.reversal.cause', values)} options={causes} required />
          <Input name="datedAt" day="start" label={t('money.reversal.day')} hint={t('money.datedAtHelp')} />
        </>
      )}
      <Input name="reason" />
    </FoldedForm>
  );
}
