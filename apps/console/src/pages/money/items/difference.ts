// What a receipt and the page of an item say about another currency, and about the difference of a payment.
// A difference is what a payment is more or less than its bill: a small rest, or a gain or loss from the exchange rate.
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

/** The lines for `Facts`, which leaves out those without a value. */
export function factsOfDifference({ t }: MemberVisit, { foreignAmount, difference }: WithDifference) {
  const foreignFact = [t('change.field.foreignAmount'), foreignAmount] as const;
  // Nothing is left of a difference whose payment was reversed.
  if (!difference || isZero(difference.amount)) return [foreignFact];
  const label = t(labels[difference.kind as keyof typeof labels][difference.inFavourOf]);
  return [foreignFact, [label, difference.amount] as const];
}
