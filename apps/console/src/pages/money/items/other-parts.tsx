// A bill whose parts have different due dates is several items. A write-off or a dispute is about one of them.
import { graphql } from '../../../api/graphql';
import { Notice } from '../../../components';
import { isZero } from '../../../parts/money/amounts';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query PartsOfBill($id: ID!) {
    node(id: $id) {
      __typename
      ... on AccountItem {
        id
        amount {
          amount
          currency
        }
        furtherParts {
          id
          amount {
            amount
            currency
          }
        }
      }
    }
  }
`);

/** A notice for each other part of the item's bill. @param pageOf the same page for another part */
export async function noteOtherParts(visit: MemberVisit, itemId: string, pageOf: (partId: string) => string) {
  const { t, format } = visit;
  const { node: bill } = await visit.query(document, { id: itemId.replace(/-part\d+$/, '') });
  const parts = bill?.__typename === 'AccountItem' ? [bill, ...bill.furtherParts] : [];
  return parts
    .filter(({ id, amount }) => id !== itemId && !isZero(amount))
    .map(({ id, amount }) => (
      <Notice>
        {t('money.item.onlyThisPart')}{' '}
        <a href={pageOf(id)}>{t('money.item.otherPart', { amount: format.money(amount) })}</a>
      </Notice>
    ));
}
