// Money that was moved, and money that the records lack, which is added to the reserve.
import { Card, Form, Input } from '../../../components';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { bookFormPage } from '../form-page';
import { AccountingDate } from './pay';
import { TillField, tills } from '../till';

const fixed = { transfer: {}, surplus: { from: 'RESERVE' } };

export const transfer = (kind: keyof typeof fixed) => (visit: MemberVisit, book: Book) => {
  const { t } = visit;
  const { currency } = book;
  const title = t(`money.forms.${kind}.title`);
  const accounts = { ...t.labels('money.till', tills), ...t.labels('money.transfer', ['LOAN', 'EQUITY'] as const) };
  return bookFormPage(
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
        <Input name="amount" currency={currency} size={14} />
        {kind === 'transfer' ? (
          <>
            <Input name="from" label={t('money.transfer.from')} options={accounts} value="CASH" />
            <Input name="to" label={t('money.transfer.to')} options={accounts} value="BANK" />
          </>
        ) : (
          <TillField name="to" label={t('money.transfer.account')} />
        )}
        <Input name="reason" />
        <AccountingDate />
      </Form>
    </Card>,
  );
};
