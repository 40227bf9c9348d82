import { flatMapAsync, uniq } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { joinWithCommas } from '../../../texts/join';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query CostsAndGrants($id: ID!) {
    node(id: $id) {
      ... on SharedAsset {
        costs(first: 100) {
          nodes {
            id
            category
          }
        }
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
  readonly action: { readonly id: string } | null;
}

const isUnnamed = ({ party, action, kind }: Item) => !party && action && (kind === 'ADVANCED' || kind === 'CHARGE');

/**
 * Adds a note to each item without a party. That of a grant names its grantor. That of a cost says that no payee was
 * named and, for the latest 100 running costs of a shared asset, what it is for. Both have the same id as their item.
 */
export async function withCostNotes<One extends Item>({ query, t }: MemberVisit, items: readonly One[]) {
  const actionIds = uniq(items.filter(isUnnamed).map(({ action }) => action!.id));
  const words = await flatMapAsync(actionIds, async (id) => {
    const { node } = await query(document, { id });
    if (!node || !('fundings' in node)) return [];
    const costs = ('costs' in node && node.costs?.nodes) || [];
    return [
      ...costs.map(({ id, category }) => ({ id, text: t(`money.costPurposes.${category}`) })),
      ...node.fundings.flatMap(({ grants }) => grants).map(({ id, grantor: text }) => ({ id, text })),
    ];
  });
  return items.map((item) => {
    if (!isUnnamed(item)) return item;
    const text = words.find(({ id }) => id === item.id)?.text;
    const ofGrant = text ? t('money.grantFrom', { grantor: text }) : t('money.noPayer');
    return { ...item, note: item.kind === 'CHARGE' ? ofGrant : joinWithCommas(text, t('money.noPayee')) };
  });
}
