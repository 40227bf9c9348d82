// What a member owes the association. Every page takes the amount and its parts from `Enterprise.owed`.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Badge, Notice } from '../../components';
import { useVisit } from '../../visit';
import { isAboveZero } from './amounts';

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
    credit {
      amount
      currency
    }
  }
`);

export type Owed = ResultOf<typeof owedFields>;

type CreditProps = { readonly of: Pick<Owed, 'credit'> | null | undefined };

/** Tells a member of its credit with the association. */
export function Credit({ of: owed }: CreditProps) {
  const { t, format } = useVisit();
  if (!owed || !isAboveZero(owed.credit)) return null;
  return <Notice>{t('money.myCredit', { amount: format.money(owed.credit) })}</Notice>;
}

/** Tells officers of a member's credit, beside what it owes. */
export function CreditBadge({ of: owed }: CreditProps) {
  const { t, format } = useVisit();
  if (!owed || !isAboveZero(owed.credit)) return null;
  return <Badge>{t('people.members.isOwed', { amount: format.exact(owed.credit) })}</Badge>;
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
