// The form that records a transfer between two of the book's own accounts, such as from the cash box to the bank.
import { Form, Input } from '../../../components';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { formPage } from '../../../parts/page-content';
import { AccountingDate } from './pay';
import { listTills } from '../till';

export const listTransferAccounts = (visit: MemberVisit, book: Book) => ({
  ...listTills(visit, book),
  ...visit.t.labels('money.transfer', ['LOAN', 'EQUITY'] as const),
});

const sourcesOfMoney = ['RESERVE', 'LOAN', 'EQUITY', 'TAX'];

/**
 * Whether a transfer raises (1) or lowers (-1) an account. It normally lowers `from` and raises `to`. Sources of money
 * change the other way: a transfer from the bank to the tax office lowers both the bank and the tax that is owed.
 */
export function getTransferSign(side: 'from' | 'to', account: string): 1 | -1 {
  const raisedSide = sourcesOfMoney.includes(account) ? 'from' : 'to';
  return side === raisedSide ? 1 : -1;
}

/** Names an account beside its change. The sign of the tax account is that of a debt, so its name says so. */
export const nameChangedAccount = ({ t }: MemberVisit, account: string): string =>
  account === 'TAX' ? t('money.transfer.taxOwed') : (t.optional(`code.${account}`) ?? account);

export function transfer(visit: MemberVisit, book: Book) {
  const { t } = visit;
  const { currency } = book;
  const title = t('money.forms.transfer.title');
  const accounts = listTransferAccounts(visit, book);
  return formPage(
    { back: book.back, title, note: t('money.forms.transfer.help') },
    <Form
      mutation="enterTransfer"
      submit={title}
      values={{ book: book.consortium }}
      then={book.linkTo()}
      cancel={book.linkTo()}
      done={t('money.forms.transfer.done')}
    >
      <Input name="amount" currency={currency} size={14} />
      <Input name="from" label={t('money.transfer.from')} options={accounts} blank="" required />
      <Input name="to" label={t('money.transfer.to')} options={accounts} blank="" required />
      <Input name="reason" />
      <AccountingDate />
    </Form>,
  );
}
