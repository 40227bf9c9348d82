// A corrected bill can be several items with their own due dates.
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
      extendedDueAt
      dispute {
        id
      }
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

interface OtherPartsProps {
  readonly debt: Debt;
  /** If the item is a later increase of a bill, this is only the increase. Otherwise it equals `debt`. */
  readonly namedDebt: Debt;
  readonly itemId: string;
}

/** Says that the item is a part of a larger debt, and links to the other parts. */
export function OtherParts({ debt, namedDebt, itemId }: OtherPartsProps) {
  const { t, format, linkTo } = useMemberVisit();
  const otherParts = debt.bills.filter(({ id, amount }) => id !== itemId && !isZero(amount));
  if (otherParts.length === 0) return null;
  const isIncrease = namedDebt.bills.length < debt.bills.length;
  return (
    <Notice>
      {t(isIncrease ? 'money.item.increase' : 'money.item.partOfDebt', { amount: format.money(debt.amount) })}
      {otherParts.map(({ id, amount }) => (
        <>
          {' '}
          <a href={linkTo('money', 'items', id)}>{t('money.item.otherPart', { amount: format.money(amount) })}</a>
        </>
      ))}
    </Notice>
  );
}
