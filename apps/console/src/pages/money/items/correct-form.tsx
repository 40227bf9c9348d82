// Corrects a payment, income or an expense, paid or not, in one step. One approval reverses the wrong entry and books the right one.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { FoldedForm, Input } from '../../../components';
import { useMemberVisit } from '../../../visit';
import { listCategories } from '../categories';
import { toPaymentValues } from '../payments/pay';
import { TillField } from '../till';
import type { ItemProps } from './item-forms';

export const correctedFields = graphql(`
  fragment CorrectedFields on AccountItem {
    through
    settles {
      id
    }
  }
`);

export function CorrectForm({ book, item, of }: ItemProps & { readonly of: ResultOf<typeof correctedFields> }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { id: replaces, categoryAccount: account, party, dueAt } = item;
  const at = account ? '' : 'payments.0.';
  // A bill in the party's favour is money that goes out, and a payment in its favour is money that came in.
  const isIn = (item.inFavourOf === 'PARTY') === Boolean(of.through);
  const values = account
    ? {
        book: book.consortium,
        replaces,
        isRefund: `${account.startsWith('expense') === isIn}`,
        ...(!of.through && { isUnpaid: 'true', supplierId: party?.id, dueAt: dueAt! }),
      }
    : toPaymentValues(book, party, isIn ? 'IN' : 'OUT', { replaces, obligationId: of.settles?.id });
  return (
    <FoldedForm
      mutation={account ? 'enterIncomeOrExpense' : 'enterPayments'}
      title={t('money.correct.title')}
      submit={t('money.correct.submit')}
      values={values}
      then={book.linkTo()}
      done={t('money.correct.done')}
    >
      <p>{t('money.correct.help')}</p>
      <Input name={`${at}amount`} currency={book.currency} value={item.amount} expected={null} size={14} required />
      <Input
        name={`${at}paidAt`}
        day="start"
        label={t('common.date')}
        value={item.belongsAt ?? item.datedAt}
        required
      />
      {of.through && <TillField name={`${at}through`} value={of.through} />}
      <Input name={`${at}reference`} value={item.reference} required={!account} />
      {account && (
        <>
          <Input
            name={`${at}account`}
            label={t('money.category')}
            options={{ [account]: book.nameCategory(account), ...listCategories(visit, book, account.slice(0, 7)) }}
            value={account}
          />
          <Input name={`${at}reason`} label={t('money.own.purpose')} value={item.reason} />
        </>
      )}
    </FoldedForm>
  );
}
