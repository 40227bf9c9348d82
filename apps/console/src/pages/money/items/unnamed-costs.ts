import { graphql } from '../../../api/graphql';
import { joinWithCommas } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';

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

const grantsDocument = graphql(`
  query GrantorsOf($id: ID!) {
    node(id: $id) {
      ... on SharedAsset {
        fundings {
          grants {
            id
            grantor
          }
        }
      }
      ... on Campaign {
        fundings {
          grants {
            id
            grantor
          }
        }
      }
    }
  }
`);

interface Item {
  readonly id: string;
  readonly kind: string;
  readonly party: object | null;
  readonly action: { readonly __typename: string; readonly id: string } | null;
}

const isUnnamedCost = ({ party, action, kind }: Item): boolean => !party && Boolean(action) && kind === 'ADVANCED';

const isUnnamedGrant = ({ party, action, kind }: Item): boolean => !party && Boolean(action) && kind === 'CHARGE';

/** The names of grantors that have no account, by the ids of their grants. A grant has the same id as its item. */
async function loadGrantors(
  { query }: MemberVisit,
  items: readonly Item[],
): Promise<ReadonlyMap<string, string | null>> {
  const actionIds = new Set(items.filter(isUnnamedGrant).map(({ action }) => action!.id));
  const actions = await Promise.all([...actionIds].map(async (id) => (await query(grantsDocument, { id })).node));
  const fundings = actions.flatMap((action) => (action && 'fundings' in action ? action.fundings : []));
  return new Map(fundings.flatMap(({ grants }) => grants.map(({ id, grantor }) => [id, grantor] as const)));
}

/**
 * Adds a note to each item without a party. That of a grant names its grantor. That of a cost says that no payee was
 * named and, for the latest 100 running costs of a shared asset, what it is for. Such a cost has the same id as its item.
 */
export async function withCostNotes<One extends Item>(visit: MemberVisit, items: readonly One[]) {
  const { query, t } = visit;
  const assetIds = new Set(
    items.filter(isUnnamedCost).flatMap(({ action }) => (action?.__typename === 'SharedAsset' ? action.id : [])),
  );
  const costs = await Promise.all(
    [...assetIds].map(async (id) => (await query(document, { id })).sharedAsset?.costs?.nodes ?? []),
  );
  const purposes = new Map(costs.flat().map(({ id, category }) => [id, t(`money.costPurposes.${category}`)]));
  const grantors = await loadGrantors(visit, items);
  return items.map((item) => {
    if (isUnnamedCost(item)) return { ...item, note: joinWithCommas(purposes.get(item.id), t('money.noPayee')) };
    const grantor = grantors.get(item.id);
    return isUnnamedGrant(item)
      ? { ...item, note: grantor ? t('money.grantFrom', { grantor }) : t('money.noPayer') }
      : item;
  });
}
