import type { ResultOf } from 'gql.tada';
import { graphql } from '../api/graphql';
import { useVisit } from '../visit';

export const balanceFields = graphql(`
  fragment BalanceFields on BalanceSheet {
    money {
      amount
      currency
    }
    receivables {
      amount
      currency
    }
    payables {
      amount
      currency
    }
  }
`);

/** What is in the bank and in cash, what is owed to the books' owner, and what it owes. */
export function Balance({ of, href }: { readonly of: ResultOf<typeof balanceFields>; readonly href?: string }) {
  const { t, format } = useVisit();
  return (
    <section>
      <h2>{href ? <a href={href}>{t('frame.tabs.money')}</a> : t('frame.tabs.money')}</h2>
      <ul class="rows">
        {(['money', 'receivables', 'payables'] as const).map((name) => (
          <li>
            <span>{t(`consortium.balance.${name}`)}</span>
            <b>{format.money(of[name])}</b>
          </li>
        ))}
      </ul>
      {Number(of.money.amount) < 0 && (
        <p class="alert">{t('money.negativeBalance', { form: t('money.difference.surplus') })}</p>
      )}
    </section>
  );
}
