import { Form, Input } from '../../../components';
import type { MemberVisit } from '../../../visit';
import { membersByName } from '../../../parts/pickers/members-by-name';
import type { Book } from '../book';
import { formPage } from '../../../parts/page-content';
import { PaymentFields } from './pay';

/** The form with which a consortium lends one of its members a part of a loan that the consortium has taken. */
export async function lend(visit: MemberVisit, book: Book) {
  const { t } = visit;
  const members = await membersByName(visit);
  return formPage(
    { back: book.back, title: t('money.lendTitle'), note: t('money.lendHelp') },
    <Form
      mutation="enterPayments"
      submit={t('money.lendSubmit')}
      then={book.linkTo()}
      cancel={book.linkTo()}
      done={t('money.lendDone')}
      values={{
        'payments.0.party.kind': 'MEMBER',
        'payments.0.book': book.id,
        'payments.0.direction': 'OUT',
        'payments.0.advanceFor.kind': 'consortium',
        'payments.0.advanceFor.id': book.id,
      }}
    >
      <Input name="payments.0.party.id" label={t('common.member')} options={members} blank="" required />
      <PaymentFields book={book} currency={book.currency} />
      <Input name="payments.0.instalments" inputMode="numeric" size={4} value="1" />
      <Input name="payments.0.dueAt" day="end" label={t('money.lastInstalment')} required />
    </Form>,
  );
}
