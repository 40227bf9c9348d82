import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts, Notice } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';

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
  const names = ['money', 'receivables', 'payables'] as const;
  return (
    <Card title={href ? <a href={href}>{t('money.title')}</a> : t('money.title')}>
      <Facts of={names.map((name) => [t(`consortium.balance.${name}`), format.money(of[name])])} />
      <NegativeBalance of={of.money} />
    </Card>
  );
}

/** Says what to check if the money on hand is below zero. */
export function NegativeBalance({ of }: { readonly of: Money }) {
  const { t } = useVisit();
  if (Number(of.amount) >= 0) return null;
  return <Notice tone="bad">{t('money.negativeBalance', { form: t('opening.page') })}</Notice>;
}
