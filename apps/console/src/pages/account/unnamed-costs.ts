import { graphql } from '../../api/graphql';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query PurposesOfCosts($id: ID!) {
    sharedAsset(id: $id) {
      costs(first: 100) {
        nodes {
          id
          category
        }
      }
    }
  }
`);

interface Item {
  readonly id: string;
  readonly inFavourOf: string;
  readonly party: object | null;
  readonly action: { readonly __typename: string; readonly id: string } | null;
}

const isUnnamedCost = ({ party, action, inFavourOf }: Item): boolean =>
  !party && Boolean(action) && inFavourOf === 'PARTY';

/**
 * Adds a note to each cost that was recorded without a supplier. The note says that no payee was named and, for the
 * latest 100 running costs of a shared asset, what it is for. Such a cost has the same id as its item.
 */
export async function withCostNotes<One extends Item>({ query, t }: MemberVisit, items: readonly One[]) {
  const assetIds = new Set(
    items.filter(isUnnamedCost).flatMap(({ action }) => (action?.__typename === 'SharedAsset' ? action.id : [])),
  );
  const costs = await Promise.all(
    [...assetIds].map(async (id) => (await query(document, { id })).sharedAsset?.costs?.nodes ?? []),
  );
  const purposes = new Map(costs.flat().map(({ id, category }) => [id, t(`money.costPurposes.${category}`)]));
  return items.map((item) =>
    isUnnamedCost(item) ? { ...item, note: joinWithCommas(purposes.get(item.id), t('money.noPayee')) } : item,
  );
}
