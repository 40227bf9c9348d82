// The lines that a receipt and the page of an item show about a payment's foreign amount and its difference. A payment
// has a difference if it settles a bill with slightly more or less money than was billed. The difference is a small
// rest, as when 99.98 settles a bill of 100.00, or a gain or loss from the exchange rate.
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

/** The keys of the labels, by the kind of the difference and by the side that gains from it. */
const labels = {
  SMALL_DIFFERENCE: { PARTY: 'money.difference.letGo', ASSOCIATION: 'money.difference.kept' },
  EXCHANGE_DIFFERENCE: { PARTY: 'change.field.exchangeLoss', ASSOCIATION: 'change.field.exchangeGain' },
} as const;

/** Returns pairs of a label and an amount for the component `Facts`, which leaves out pairs without an amount. */
export function factsOfDifference({ t }: MemberVisit, { foreignAmount, difference }: WithDifference) {
  const foreignFact = [t('change.field.foreignAmount'), foreignAmount] as const;
  // If the payment was reversed, the amount of its difference is zero.
  if (!difference || isZero(difference.amount)) return [foreignFact];
  const label = t(labels[difference.kind as keyof typeof labels][difference.inFavourOf]);
  return [foreignFact, [label, difference.amount] as const];
}
