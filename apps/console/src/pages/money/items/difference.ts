// What a receipt and the page of an item say about another currency, and about the difference of a payment.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import type { Money } from '../../../texts/formatter';
import type { MemberVisit } from '../../../visit';
import { isZero } from '../../../parts/money/amounts';

export const differenceFields = graphql(`
  fragment DifferenceFields on AccountItem {
    kind
    inFavourOf
    amount {
      amount
      currency
    }
  }
`);

interface WithDifference {
  readonly foreignAmount: Money | null;
  readonly difference: ResultOf<typeof differenceFields> | null;
}

const labels = {
  SMALL_DIFFERENCE: { PARTY: 'money.difference.letGo', ASSOCIATION: 'money.difference.kept' },
  EXCHANGE_DIFFERENCE: { PARTY: 'change.field.exchangeLoss', ASSOCIATION: 'change.field.exchangeGain' },
} as const;

export const factsOfDifference = ({ t }: MemberVisit, { foreignAmount, difference }: WithDifference) =>
  [
    [t('change.field.foreignAmount'), foreignAmount],
    // Nothing is left of a difference whose payment was reversed.
    difference &&
      !isZero(difference.amount) &&
      ([t(labels[difference.kind as keyof typeof labels][difference.inFavourOf]), difference.amount] as const),
  ] as const;
