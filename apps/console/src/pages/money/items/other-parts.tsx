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

/**
 * Returns a notice for each other part of the item's bill.
 * @param linkToPart gives the address of the same page for another part
 */
export async function noteOtherParts(visit: MemberVisit, itemId: string, linkToPart: (partId: string) => string) {
  const { t, format } = visit;
  // A further part has the id of the first one, with an ending such as "-part2".
  const billId = itemId.replace(/-part\d+$/, '');
  const { node: bill } = await visit.query(document, { id: billId });
  const parts = bill?.__typename === 'AccountItem' ? [bill, ...bill.furtherParts] : [];
  return parts
    .filter(({ id, amount }) => id !== itemId && !isZero(amount))
    .map(({ id, amount }) => (
      <Notice>
        {t('money.item.onlyThisPart')}{' '}
        <a href={linkToPart(id)}>{t('money.item.otherPart', { amount: format.money(amount) })}</a>
      </Notice>
    ));
}
