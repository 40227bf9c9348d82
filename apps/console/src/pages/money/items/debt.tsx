// A corrected bill can be several items with their own due dates. A payment, a write-off or a dispute covers them all.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import { Notice } from '../../../components';
import { isZero } from '../../../parts/money/amounts';
import { useMemberVisit } from '../../../visit';

export const debtFields = graphql(`
  fragment DebtFields on Debt {
    amount {
      amount
      currency
    }
    open {
      amount
      currency
    }
    writtenOff {
      amount
      currency
    }
    bills {
      id
      dueAt
      open {
        amount
        currency
      }
      amount {
        amount
        currency
      }
    }
  }
`);

export type Debt = ResultOf<typeof debtFields>;

/** Says that the item is a part of a larger debt, and links to the other parts. */
export function OtherParts({ debt, itemId }: { readonly debt: Debt; readonly itemId: string }) {
  const { t, format, linkTo } = useMemberVisit();
  const otherParts = debt.bills.filter(({ id, amount }) => id !== itemId && !isZero(amount));
  if (otherParts.length === 0) return null;
  return (
    <Notice>
      {t('money.item.partOfDebt', { amount: format.money(debt.amount) })}
      {otherParts.map(({ id, amount }) => (
        <>
          {' '}
          <a href={linkTo('money', 'items', id)}>{t('money.item.otherPart', { amount: format.money(amount) })}</a>
        </>
      ))}
    </Notice>
  );
}
