import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { joinWithDots } from '../../texts/join';
import { useVisit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';

export const adjustmentFields = graphql(
  `
    fragment AdjustmentFields on RecordedAction {
      shareAdjustments {
        enterprise {
          name
        }
        extra {
          ...MoneyFields
        }
        refund {
          ...MoneyFields
        }
      }
    }
  `,
  [moneyFields],
);

/** The extras and the refund behind a split's shares. The API gives a debtor only its own. */
export function ShareAdjustments({ of: { shareAdjustments } }: { readonly of: ResultOf<typeof adjustmentFields> }) {
  const { t, format } = useVisit();
  return (['extra', 'refund'] as const).map((kind) => {
    const amounts = (shareAdjustments ?? []).flatMap(({ enterprise, [kind]: amount }) =>
      amount ? `${format.name(enterprise)} ${format.exact(amount)}` : [],
    );
    return amounts.length > 0 && <p>{t(`split.adjustments.${kind}`, { amounts: joinWithDots(...amounts) })}</p>;
  });
}
