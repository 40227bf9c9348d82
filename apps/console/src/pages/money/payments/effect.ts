// Says what a member's payment will do, in the preview of a bank's list and to the person who approves it.
import type { ResultOf } from 'gql.tada';
import { compact, uniq } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { isAboveZero, subtract } from '../../../parts/money/amounts';
import { billFor } from '../../../parts/money/bill';
import type { Visit } from '../../../visit';

export const effectFields = graphql(`
  fragment EffectFields on PaymentEffect {
    items {
      id
      purpose
      action {
        title
      }
    }
    itemCount
    recovered {
      amount
      currency
    }
    credit {
      amount
      currency
    }
    freed {
      amount
      currency
    }
  }
`);

type Effect = ResultOf<typeof effectFields>;

/** Such as "Pays 2 bills: Flour and Sugar. Recovers 800.00 that were written off." */
export function describeEffect(
  { t, format }: Pick<Visit, 't' | 'format'>,
  { items, itemCount: count, recovered, credit, freed }: Effect,
) {
  const titles = uniq(compact(items.map((item) => billFor({ t, format }, item))));
  const rest = subtract(credit, freed);
  return compact([
    count > 0 &&
      (titles.length > 0
        ? t('money.effect.bills', { count, titles: format.list(titles) })
        : `${t('money.bank.paysBills', { count })}.`),
    isAboveZero(recovered) && t('money.effect.recovered', { amount: format.exact(recovered) }),
    isAboveZero(freed) && t('money.effect.freed', { amount: format.exact(freed) }),
    isAboveZero(rest) && t('money.effect.credit', { amount: format.exact(rest) }),
  ]).join(' ');
}
