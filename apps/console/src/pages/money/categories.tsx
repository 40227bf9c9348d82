// The categories of a book's own income and expenses: the choice in forms, and the page that changes them.
import { randomBytes } from 'node:crypto';
import { Card, Checkbox, Form, Input, MenuForm, Table } from '../../components';
import { readText } from '../../forms/form-text';
import { useVisit, type MemberVisit } from '../../visit';
import type { Book } from './book';
import { withHeader } from '../../parts/page-content';

/** Lists the categories that a person can choose. Dues, joining fees and differences are booked automatically. */
const listSelectableCategories = (book: Book) =>
  book.categories.filter(({ account }) => !/:(dues|joining_fees|exchange|differences)$/.test(account));

/**
 * Returns the options for a choice of categories: their labels by their accounts.
 * @param prefix limits the options to accounts that begin with it, such as "expense". Without a prefix, each label says
 * whether the category is income or an expense.
 */
export function listCategories({ t }: MemberVisit, book: Book, prefix = ''): Record<string, string> {
  const getLabel = (account: string): string => {
    const name = book.nameCategory(account);
    if (prefix) return name;
    return t(account.startsWith('expense') ? 'money.categories.expense' : 'money.categories.income', { name });
  };
  const options = listSelectableCategories(book)
    // A hidden category is offered only if the prefix is its whole account.
    .filter(({ account, isHidden }) => account.startsWith(prefix) && (!isHidden || account === prefix))
    .map(({ account }) => ({ account, label: getLabel(account) }))
    .toSorted((a, b) => a.label.localeCompare(b.label));
  return Object.fromEntries(options.map(({ account, label }) => [account, label]));
}

/**
 * Generates the account name for a new category or bank account. Such names allow only small letters.
 */
export function generateAccountName(): string {
  const letterCodes = randomBytes(12).map((byte) => 'a'.charCodeAt(0) + (byte % 26));
  return `own_${String.fromCharCode(...letterCodes)}`;
}

/** Renames or hides a category. */
function CategoryForm({ book, category }: { readonly book: Book; readonly category: Book['categories'][number] }) {
  const { t } = useVisit();
  const { account, name, isHidden } = category;
  return (
    <MenuForm
      mutation="setCategory"
      title={t('mend.edit')}
      submit={t('common.save')}
      values={{ account, book: book.consortium }}
    >
      <Input name="name" value={name} />
      <Checkbox name="isHidden" checked={isHidden ?? false}>
        {t('money.categories.hide')}
      </Checkbox>
    </MenuForm>
  );
}

function CategoryTable({ book, side }: { readonly book: Book; readonly side: 'expense' | 'revenue' }) {
  const { t } = useVisit();
  return (
    <Table
      id={side}
      title={t(side === 'expense' ? 'year.parts.expenses' : 'year.parts.income')}
      rows={listSelectableCategories(book).filter(({ account }) => account.startsWith(side))}
      columns={{
        name: {
          label: t('common.name'),
          value: ({ account }) => book.nameCategory(account),
          note: ({ isHidden }) => isHidden && t('money.categories.hidden'),
        },
      }}
      menu={(category) => <CategoryForm book={book} category={category} />}
    />
  );
}

export function categories(visit: MemberVisit, book: Book) {
  const { t } = visit;
  // A refused form keeps its account, so that the same type stays chosen.
  const refusedName = visit.refused?.form.has('isNew') && readText(visit.refused.form, 'account').split(':')[1];
  const newName = refusedName || generateAccountName();
  // The choice between expense and income also sends the account of the new category.
  const accountOptions = {
    [`expense:${newName}`]: t('money.entryKinds.EXPENSE'),
    [`revenue:${newName}`]: t('money.entryKinds.INCOME'),
  };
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
          <Input name="account" label={t('common.type')} options={accountOptions} type="radio" required />
        </Form>
      </Card>
      <CategoryTable book={book} side="expense" />
      <CategoryTable book={book} side="revenue" />
    </>,
  );
}
