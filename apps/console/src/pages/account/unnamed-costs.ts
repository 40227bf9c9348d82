import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query PurposesOfCosts($id: ID!, $after: String) {
    sharedAsset(id: $id) {
      costs(first: 100, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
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
 * Adds a note to each cost that was recorded without a supplier. The note says that no payee was named and, for a
 * running cost of a shared asset, what it is for. Such a cost has the same id as its item.
 */
export async function withCostNotes<One extends Item>({ query, texts }: MemberVisit, items: readonly One[]) {
  const assetIds = new Set(
    items.filter(isUnnamedCost).flatMap(({ action }) => (action?.__typename === 'SharedAsset' ? action.id : [])),
  );
  const costs = await Promise.all(
    [...assetIds].map((id) => allOf(async (after) => (await query(document, { id, after })).sharedAsset?.costs)),
  );
  const purposes = new Map(costs.flat().map(({ id, category }) => [id, texts.money.costPurposes[category]]));
  return items.map((item) =>
    isUnnamedCost(item) ? { ...item, note: joinWithCommas(purposes.get(item.id), texts.money.noPayee) } : item,
  );
}
