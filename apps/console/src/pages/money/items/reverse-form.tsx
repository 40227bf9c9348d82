// The form that withdraws a payment or another entry. It asks why, since that decides the date of the reversal, and
// whether a member gets new time to pay.
import { Field, Input, MenuForm } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { useMemberVisit } from '../../../visit';
import { withFields } from '../correct/checks';
import { AboutItem, type ItemProps } from './item-forms';
import type { Item } from './items.query';

/**
 * Turns the form's field `cause` into the mutation's input. The field has one of three values:
 * - The date of the entry, if that was a mistake. The reversal gets the same date, as if the entry had never been made.
 * - `RETURNED`, if the bank has returned the payment.
 * - `LATER`, if something else has undone the entry since.
 */
export const applyCauseOfReversal: Check = (form) => {
  const cause = readText(form, 'cause');
  if (cause === 'RETURNED') return withFields(form, { isReturned: 'true' });
  return cause && cause !== 'LATER' ? withFields(form, { 'datedAt.start': undefined, datedAt: cause }) : form;
};

/** Whether the item has settled debts of a party, which are open again once the item is reversed. */
const reopensDebts = ({ party, inFavourOf }: Item): boolean => party !== null && inFavourOf === 'PARTY';

const isReceivedPayment = (item: Item): boolean => Boolean(item.paidAt) && !item.categoryAccount && reopensDebts(item);

export function ReverseForm({ book, item }: ItemProps) {
  const { t, format, address } = useMemberVisit();
  // `belongsAt` is the real date of an entry that was booked later, because its year was already closed.
  const entryDate = item.belongsAt ?? item.datedAt;
  const values = { day: format.day(entryDate), money: item.paidAt ? 'yes' : 'no' };
  const laterCauses = isReceivedPayment(item)
    ? { RETURNED: t('money.reversal.returned'), LATER: t('money.reversal.sentBack') }
    : { LATER: t('money.reversal.later', values) };
  const causes = { [entryDate]: t('money.reversal.mistake', values), ...laterCauses };
  // The link in a bank import names the day of its row, which may be the bank's return of this payment.
  const rowDay = /^\d{4}-\d\d-\d\d$/.exec(address.searchParams.get('day') ?? '')?.[0];
  return (
    <MenuForm
      mutation="reverseItem"
      note={<AboutItem book={book} item={item} />}
      title={t(item.paidAt ? 'money.reversal.title' : 'money.reversal.ofEntry')}
      isDangerous
      values={{ itemId: item.id }}
      then={book.linkTo()}
      done={t('money.reversal.done', { amount: format.money(item.amount) })}
    >
      {item.kind.startsWith('PAYMENT') && <p>{t('money.reversal.help')}</p>}
      {item.kind === 'REVERSAL' && <p>{t('money.reversal.mendHelp')}</p>}
      {entryDate <= format.now && (
        <>
          <Field
            name="cause"
            type="radio"
            label={t('money.reversal.cause', values)}
            options={causes}
            value={rowDay && 'RETURNED'}
            required
          />
          <Input
            name="datedAt"
            day="start"
            value={rowDay && format.noonOf(rowDay)}
            label={t('money.reversal.day')}
            hint={t('money.datedAtHelp')}
          />
        </>
      )}
      {reopensDebts(item) && (
        <Input name="dueAt" day="end" label={t('money.reversal.dueAt')} hint={t('money.reversal.dueAtHelp')} />
      )}
      <Input name="reason" />
    </MenuForm>
  );
}
