// The page that adds, renames and hides the bank accounts of a book.
import { withQuery } from '../../../address/with-query';
import { Card, Checkbox, Form, Hidden, Input, MenuForm, Table, Unmerged } from '../../../components';
import { withHeader } from '../../../parts/page-content';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Book, InBook } from '../book';
import { loadBanks } from '../cash-book/cash-book.query';
import { generateAccountName } from '../categories';
import { nameBankAccount } from '../till';

function EditForm({ book, account, name, isHidden }: InBook & Book['bankAccounts'][number]) {
  const { t } = useVisit();
  return (
    <MenuForm
      mutation="setBankAccount"
      title={t('mend.edit')}
      submit={t('common.save')}
      values={{ account, book: book.consortium }}
    >
      <Input name="name" value={name} />
      {account !== 'bank' && (
        <Checkbox name="isHidden" checked={isHidden ?? false}>
          {t('money.categories.hide')}
        </Checkbox>
      )}
    </MenuForm>
  );
}

export async function bankAccounts(visit: MemberVisit, book: Book) {
  const { t } = visit;
  const title = t('money.banks.title');
  return withHeader(
    { back: book.back, title, note: t('money.banks.help'), isNarrow: true },
    <>
      {book.hasSeveralBanks && (
        <Table
          name={title}
          rows={await loadBanks(visit, book)}
          columns={{
            name: {
              label: t('common.name'),
              value: ({ account }) => nameBankAccount(visit, book, account),
              note: ({ isHidden }) => isHidden && t('money.categories.hidden'),
              href: ({ account }) => withQuery(book.linkTo('cashbook'), { show: account }),
            },
            balance: { label: t('print.columns.balance'), value: 'balance', total: true, place: 'key' },
          }}
          menu={(bankAccount) => <EditForm book={book} {...bankAccount} />}
        />
      )}
      <Card footer={book.hasSeveralBanks && book.link('opening', 'opening.enter')}>
        <Form mutation="setBankAccount" submit={t('money.banks.add')} values={{ book: book.consortium, isNew: 'true' }}>
          <Input name="name" hint={t('money.banks.nameHelp')} />
          <Unmerged>
            <Hidden values={{ account: `bank:${generateAccountName()}` }} />
          </Unmerged>
        </Form>
      </Card>
    </>,
  );
}
