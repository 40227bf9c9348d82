// Says in words what a member's payment will do, in the preview of a bank statement and to the person who approves it.
//
// `recovered` is what it pays of debts that were written off. `credit` is by how much the member's credit rises.
// `freed` is the part of that which is other money: it had settled the same bills meanwhile, and is now free again.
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
  const overpaid = subtract(credit, freed);
  return compact([
    count > 0 &&
      (titles.length > 0
        ? t('money.effect.bills', { count, titles: format.list(titles) })
        : `${t('money.bank.paysBills', { count })}.`),
    isAboveZero(recovered) && t('money.effect.recovered', { amount: format.exact(recovered) }),
    isAboveZero(freed) && t('money.effect.freed', { amount: format.exact(freed) }),
    isAboveZero(overpaid) && t('money.effect.credit', { amount: format.exact(overpaid) }),
  ]).join(' ');
}
