import { graphql, type ResultField } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import { articleFields } from '../fields.query';

const document = graphql(
  `
    query BasketPriceChanges($id: ID!, $enterpriseId: ID!) {
      orderRound(id: $id) {
        id
        phase
        version
        basket(enterpriseId: $enterpriseId) {
          paperWaits
          priceChanges {
            outcome
            quantity
            most
            awaitsAnswer
            before {
              ...ArticleFields
            }
            after {
              ...ArticleFields
            }
          }
        }
      }
    }
  `,
  [articleFields],
);

export type RepricedRound = ResultField<typeof document, 'orderRound'>;
export type LineChange = NonNullable<RepricedRound['basket']>['priceChanges'][number];

/** Loads what newer prices changed in a basket. Returns undefined if they changed nothing. */
export async function loadPriceChanges(
  { query }: MemberVisit,
  id: string,
  basket: { readonly enterprise: { readonly id: string } | null; readonly priceChanges: readonly unknown[] } | null,
): Promise<RepricedRound | undefined> {
  if (!basket?.enterprise || basket.priceChanges.length === 0) return undefined;
  return (await query(document, { id, enterpriseId: basket.enterprise.id })).orderRound ?? undefined;
}
