// Words a debt between two members. It arises when the creditor paid the debtor's `share` of a recorded action. For
// example, of a share of 100, 30 is `repaid` and 20 is `offset` against a debt the other way, so 50 is `open`.
// `unconfirmed` is added once the debtor confirms it. `undone` is a repayment that was marked and then taken back.
// `splitBy` is the member that entered the expense itself.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { joinWithDots } from '../../texts/join';
import type { Firm, Visit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { isAboveZero } from '../money/amounts';

export const debtFields = graphql(
  `
    fragment MemberDebtFields on MemberDebt {
      recordedAction {
        id
        title
        happenedAt
        splitBy
      }
      debtor {
        id
        name
      }
      creditor {
        id
        name
      }
      share {
        ...MoneyFields
      }
      unconfirmed {
        ...MoneyFields
      }
      repaid {
        ...MoneyFields
      }
      undone {
        total {
          ...MoneyFields
        }
        markedAt
        undoneAt
      }
      givenUp {
        ...MoneyFields
      }
      offset {
        ...MoneyFields
      }
      open {
        ...MoneyFields
      }
    }
  `,
  [moneyFields],
);

export type Debt = ResultOf<typeof debtFields>;

export const isOpen = ({ open }: Debt): boolean => isAboveZero(open);

export const isUnconfirmed = ({ unconfirmed }: Debt): boolean => isAboveZero(unconfirmed);

/** Tells the debtor what it will owe. A creditor that did not enter the shares sees the amount once it is confirmed. */
export function sayWhatConfirmingAdds({ t, format }: Visit, { recordedAction, creditor, share, unconfirmed }: Debt) {
  const name = format.name(creditor);
  const isMore = String(isAboveZero(share));
  const sentence = t('memberDebts.youWillOwe', { name, amount: format.money(unconfirmed), isMore });
  return recordedAction?.splitBy === creditor?.id ? sentence : `${sentence} ${t('memberDebts.payerSees', { name })}`;
}

/** Says why the open amount differs from the share. With `firm`, it also says which way a repayment went. */
export function explainDebt({ t, format }: Visit, debt: Debt, firm?: Firm): string {
  const { debtor, share, unconfirmed, repaid, givenUp, offset, open } = debt;
  const ownWords = debtor?.id === firm?.id ? 'memberDebts.youRepaid' : 'memberDebts.repaidToYou';
  return joinWithDots(
    Number(open.amount) > Number(share.amount) && t('memberDebts.owedBack'),
    isAboveZero(repaid) && t(firm ? ownWords : 'memberDebts.repaid', { amount: format.money(repaid) }),
    isAboveZero(givenUp) && t('memberDebts.givenUp', { amount: format.money(givenUp) }),
    isAboveZero(offset) && t('memberDebts.offset', { amount: format.money(offset) }),
    isAboveZero(unconfirmed) && t('memberDebts.unconfirmed', { amount: format.money(unconfirmed) }),
    debt.undone &&
      t('memberDebts.undone', {
        amount: format.money(debt.undone.total),
        markedDay: format.day(debt.undone.markedAt),
        undoneDay: format.day(debt.undone.undoneAt),
      }),
  );
}
