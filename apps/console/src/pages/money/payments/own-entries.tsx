// The book's own income and expenses, and money that is missing.
import { Card, Form, Input } from '../../../components';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { bookFormPage } from '../form-page';
import { TillField } from '../till';

/** The categories that people choose from. The others are booked with dues, payments and counts. */
export const listCategories = (t: MemberVisit['t'], kind: 'income' | 'expense') =>
  kind === 'income'
    ? t.labels('code.incomeCategory', ['DONATIONS', 'GRANTS', 'SERVICES', 'INTEREST', 'OTHER'] as const)
    : t.labels('code.expenseCategory', [
        'RENT',
        'STAFF',
        'OFFICE',
        'TRAVEL',
        'MEETINGS',
        'FEES',
        'BANK_FEES',
        'INTEREST',
        'OTHER',
      ] as const);

export const ownEntry = (kind: 'income' | 'expense' | 'shortfall') => (visit: MemberVisit, book: Book) => {
  const { t, format } = visit;
  const { currency } = book;
  const title = t(`money.forms.${kind}.title`);
  const isShortfall = kind === 'shortfall';
  return bookFormPage(
    visit,
    book,
    { title, note: t(`money.forms.${kind}.help`) },
    <Card>
      <Form
        mutation={kind === 'income' ? 'enterIncome' : 'enterExpense'}
        submit={title}
        values={{ book: book.consortium, category: isShortfall ? 'SHORTFALL' : undefined }}
        then={book.linkTo()}
        cancel={book.linkTo()}
        done={t(`money.forms.${kind}.done`)}
      >
        {!isShortfall && (
          <Input
            name="category"
            label={t('money.category')}
            options={{ '': '', ...listCategories(t, kind) }}
            required
          />
        )}
        <Input name="amount" currency={currency} size={14} />
        <Input name="reason" label={t(isShortfall ? 'money.reason' : 'money.own.purpose')} />
        <Input name="paidAt" day="start" label={t('common.date')} value={format.now} />
        <TillField name="through" label={t('money.transfer.account')} value={isShortfall ? 'CASH' : 'BANK'} />
        <Input name="evidence" label={t(isShortfall ? 'money.own.countSheet' : 'money.own.receipt')} />
        {!isShortfall && (
          <Input name="reference" label={t('money.own.voucher')} hint={t('money.own.voucherHelp')} size={24} />
        )}
      </Form>
    </Card>,
  );
};
