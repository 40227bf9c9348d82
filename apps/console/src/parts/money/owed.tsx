// What a member owes the association. Every page takes the amount and its parts from `Enterprise.owed`.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Badge, Notice } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit } from '../../visit';
import { isAboveZero, withoutSign } from './amounts';

export const owedFields = graphql(`
  fragment OwedFields on Owed {
    open {
      amount
      currency
    }
    overdue {
      amount
      currency
    }
    disputed {
      amount
      currency
    }
  }
`);

export type Owed = ResultOf<typeof owedFields>;

/** Tells a member of its credit, if the balance of its account with the association is below zero. */
export function Credit({ balance }: { readonly balance: Money | undefined }) {
  const { t, format } = useVisit();
  if (!balance?.amount.startsWith('-')) return null;
  return <Notice>{t('money.myCredit', { amount: format.money(withoutSign(balance)) })}</Notice>;
}

/** Says how much of the amount is overdue, and how much is in dispute. */
export function OwedParts({ of: { overdue, disputed } }: { readonly of: Owed }) {
  const { t, format } = useVisit();
  return (
    <>
      {isAboveZero(overdue) && (
        <Badge tone="bad">{t('people.members.overdue', { amount: format.exact(overdue) })}</Badge>
      )}{' '}
      {isAboveZero(disputed) && (
        <Badge tone="wait">{t('money.disputedPart', { amount: format.exact(disputed) })}</Badge>
      )}
    </>
  );
}
