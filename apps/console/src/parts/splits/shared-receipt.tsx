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

/** What a member can check its share against. The API has the total only for equal shares, and the receipt if it is shown. */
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
