// Money that was moved, money that the records lack, and money that is missing. The last two change the reserve.
import { Card, Field, Form, MoneyField } from '../../components';
import type { MemberVisit } from '../../visit';
import type { Book } from './book';
import { formPage } from './form-page';
import { AccountingDate } from './pay';
import { TillField } from './till';

const fixed = { transfer: {}, surplus: { from: 'RESERVE' }, shortfall: { to: 'RESERVE' } };

export const transfer = (kind: keyof typeof fixed) => (visit: MemberVisit, book: Book) => {
  const { t } = visit;
  const { currency } = book;
  const title = t(`money.forms.${kind}.title`);
  return formPage(
    visit,
    book,
    { title, note: t(`money.forms.${kind}.help`) },
    <Card>
      <Form
        mutation="enterTransfer"
        submit={title}
        values={{ book: book.consortium, ...fixed[kind] }}
        then={book.linkTo()}
        cancel={book.linkTo()}
        done={t(`money.forms.${kind}.done`)}
      >
        <MoneyField name="amount" label={t('money.amount', { currency })} currency={currency} size={14} required />
        {kind === 'transfer' ? (
          <>
            <TillField name="from" label={t('money.transfer.from')} value="CASH" />
            <TillField name="to" label={t('money.transfer.to')} />
          </>
        ) : (
          <TillField name={kind === 'surplus' ? 'to' : 'from'} label={t('money.transfer.account')} />
        )}
        <Field name="reason" label={t('money.reason')} required />
        <AccountingDate />
      </Form>
    </Card>,
  );
};
