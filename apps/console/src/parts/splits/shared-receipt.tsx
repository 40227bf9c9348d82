import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { useVisit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';

export const sharedReceiptFields = graphql(
  `
    fragment SharedReceiptFields on RecordedAction {
      payTo
      total {
        ...MoneyFields
      }
      evidence {
        path
      }
    }
  `,
  [moneyFields],
);

/**
 * Shows the total and the receipt of an expense that another member has paid and shared, so that a member can check its
 * own share. The API gives the total only if all shares are equal, and the receipt only if the viewer may see it.
 */
export function SharedReceipt({ of: { total, evidence } }: { readonly of: ResultOf<typeof sharedReceiptFields> }) {
  const { t, format } = useVisit();
  if (!total && !evidence?.path) return null;
  return (
    <p>
      {total && t('split.total', { amount: format.money(total) })}{' '}
      {evidence?.path && <a href={evidence.path}>{t('split.receipt')}</a>}
    </p>
  );
}
