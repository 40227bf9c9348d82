// The categories of a book's own income and expenses: the choice in forms, and the page that changes them.
import { randomBytes } from 'node:crypto';
import { Card, Checkbox, FoldedForm, Form, Input } from '../../components';
import { joinWithCommas } from '../../texts/join';
import type { MemberVisit } from '../../visit';
import type { Book } from './book';
import { withHeader } from '../../parts/page-content';

/** Dues and payments book the others by themselves. */
const listChosenByHand = (book: Book) =>
  book.categories.filter(({ account }) => !/:(dues|joining_fees|exchange|differences)$/.test(account));

/**
 * The categories that people choose from, by their accounts.
 * @param prefix the beginning of their accounts. Without it, each name says whether it is income or an expense.
 */
export function listCategories({ t }: MemberVisit, book: Book, prefix = ''): Record<string, string> {
  const options = listChosenByHand(book).flatMap(({ account, isHidden }) => {
    const name = book.nameCategory(account);
    const label = prefix
      ? name
      : t(account.startsWith('expense') ? 'money.categories.expense' : 'money.categories.income', { name });
    return account.startsWith(prefix) && (!isHidden || account === prefix) ? [[account, label] as const] : [];
  });
  return Object.fromEntries(options.toSorted(([, one], [, other]) => one.localeCompare(other)));
}

export function categories(visit: MemberVisit, book: Book) {
  const { t } = visit;
  // An account has only small letters.
  const newName = `own_${String.fromCharCode(...randomBytes(12).map((byte) => 97 + (byte % 26)))}`;
  const sides = {
    [`expense:${newName}`]: t('money.entryKinds.EXPENSE'),
    [`revenue:${newName}`]: t('money.entryKinds.INCOME'),
  };
  const formsOf = (prefix: string) =>
    listChosenByHand(book).map(
      ({ account, name, isHidden }) =>
        account.startsWith(prefix) && (
          <FoldedForm
            mutation="setCategory"
            title={joinWithCommas(book.nameCategory(account), isHidden && t('money.categories.hidden'))}
            submit={t('common.save')}
            values={{ account, book: book.consortium }}
          >
            <Input name="name" value={name} />
            <Checkbox name="isHidden" checked={isHidden ?? false}>
              {t('money.categories.hide')}
            </Checkbox>
          </FoldedForm>
        ),
    );
  return withHeader(
    { back: book.back, title: t('money.categories.title'), note: t('money.categories.help'), isNarrow: true },
    <>
      <Card>
        <Form
          mutation="setCategory"
          submit={t('money.categories.add')}
          values={{ book: book.consortium, isNew: 'true' }}
        >
          <Input name="name" required />
          <Input name="account" label={t('common.type')} options={sides} type="radio" required />
        </Form>
      </Card>
      <Card title={t('year.parts.expenses')}>{formsOf('expense')}</Card>
      <Card title={t('year.parts.income')}>{formsOf('revenue')}</Card>
    </>,
  );
}
