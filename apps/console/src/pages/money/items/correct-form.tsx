// Corrects a payment, income or an expense in one step. One approval reverses the wrong entry and books the right one.
import { mapKeys } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { FoldedForm, Input } from '../../../components';
import { useMemberVisit } from '../../../visit';
import { listCategories } from '../categories';
import { getPartyKind } from '../payments/pay';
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
  const { categoryAccount: account, party, kind } = item;
  const at = account ? '' : 'payments.0.';
  const values = {
    book: book.consortium,
    replaces: item.id,
    ...(account
      ? { isRefund: `${kind.endsWith('REFUND')}` }
      : {
          'party.kind': getPartyKind(party),
          'party.id': party?.id ?? book.id,
          direction: kind === 'PAYMENT_IN' ? 'IN' : 'OUT',
          obligationId: of.settles?.id,
        }),
  };
  return (
    <FoldedForm
      mutation={account ? 'enterIncomeOrExpense' : 'enterPayments'}
      title={t('money.correct.title')}
      submit={t('money.correct.submit')}
      values={mapKeys(values, (_, name) => at + name)}
      then={book.linkTo()}
      done={t('money.correct.done')}
    >
      <p>{t('money.correct.help')}</p>
      <Input name={`${at}amount`} currency={book.currency} value={item.amount} expected={null} size={14} required />
      <Input name={`${at}paidAt`} day="start" value={item.paidAt} required />
      <TillField name={`${at}through`} value={of.through!} />
      <Input name={`${at}reference`} label={t('money.reference')} value={item.reference} required={!account} />
      {account && (
        <>
          <Input
            name="account"
            label={t('money.category')}
            options={{ [account]: book.nameCategory(account), ...listCategories(visit, book, account.slice(0, 7)) }}
            value={account}
          />
          <Input name="reason" label={t('money.own.purpose')} value={item.reason} />
        </>
      )}
    </FoldedForm>
  );
}
