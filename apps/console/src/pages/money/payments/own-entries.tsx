// The form for a book's own income and expenses, such as rent or bank fees. They can be paid, unpaid, or refunded.
import { Card, Checkbox, CheckboxWithFields, Form, Input } from '../../../components';
import { readText } from '../../../forms/form-text';
import type { Ask, Check } from '../../../forms/define-form';
import { question } from '../../../forms/questions';
import { refuse } from '../../../forms/refuse';
import { loadActiveSuppliers } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { listCategories } from '../categories';
import { withHeader } from '../../../parts/page-content';
import { TillField } from '../till';

/**
 * Asks the person to confirm a shortfall or an overage in the bank account. Such differences normally come from
 * counting cash, so the person may just have left the form's default account unchanged.
 */
export const askAboutCountInBank: Ask = (form) =>
  /:(shortfall|overage)$/.test(readText(form, 'account')) && /^bank/i.test(readText(form, 'through'))
    ? [question('COUNTED_IN_BANK', 'bank', {}, 'through')]
    : [];

/** Refuses a due date or a supplier unless the box for an unpaid entry is ticked. Browsers send them either way. */
export const requireTickForUnpaid: Check = (form) => {
  const filledField = ['dueAt.end', 'supplierId'].find((name) => readText(form, name) !== '');
  if (!filledField || form.has('isUnpaid')) return form;
  return refuse('UNPAID_NOT_TICKED', filledField.replace('.end', ''));
};

/**
 * Makes the page with the form.
 * @param kind chooses the title
 * @param prefix limits the categories to those whose accounts begin with it, such as "expense" or "expense:shortfall"
 */
export const ownEntry =
  (kind: 'entry' | 'income' | 'expense' | 'shortfall' | 'surplus', prefix?: string) =>
  async (visit: MemberVisit, book: Book) => {
    const { t, format } = visit;
    const title = t(`money.forms.${kind}.title`);
    const options = listCategories(visit, book, prefix);
    // Only the shortfall and the overage of a cash count name a single category.
    const isCashCount = prefix?.includes(':');
    const limitHint = book.mostForExpense && t('money.own.limit', { amount: format.money(book.mostForExpense) });
    return withHeader(
      { back: book.back, title, note: t('money.forms.entry.help'), isNarrow: true },
      <Card footer={book.link('categories', 'money.categories.change')}>
        <Form
          mutation="enterIncomeOrExpense"
          submit={title}
          values={{ book: book.consortium }}
          then={book.linkTo()}
          cancel={book.linkTo()}
          done={t('money.forms.entry.done')}
        >
          <Input name="account" label={t('money.category')} options={options} blank="" value={prefix} required />
          <Input name="amount" currency={book.currency} size={14} hint={limitHint} />
          <Input name="reason" label={t(isCashCount ? 'money.reason' : 'money.own.purpose')} />
          <Input name="paidAt" day="start" label={t('common.date')} value={format.now} />
          <TillField
            book={book}
            name="through"
            label={t('money.transfer.account')}
            value={isCashCount ? 'CASH' : 'BANK'}
          />
          <CheckboxWithFields name="isUnpaid" label={t('money.own.unpaid')}>
            <Input name="dueAt" day="end" label={t('money.own.dueAt')} hint={t('money.own.unpaidHelp')} />
            <Input name="supplierId" label={t('money.own.party')} options={await loadActiveSuppliers(visit)} blank="" />
          </CheckboxWithFields>
          <Checkbox name="isRefund">{t('money.own.refund')}</Checkbox>
          <Input name="evidence" label={t('money.own.receipt')} />
          <Input name="reference" label={t('money.own.voucher')} hint={t('money.own.voucherHelp')} size={24} />
        </Form>
      </Card>,
    );
  };
