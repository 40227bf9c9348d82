// The costs and grants of a joint action can be items without a party. Lists show a note that says what they are.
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

/** Whether the item is a joint action's cost (`ADVANCED`) or expected grant (`CHARGE`) that has no party. */
const isCostOrGrantWithoutParty = ({ party, action, kind }: Item) =>
  !party && action && (kind === 'ADVANCED' || kind === 'CHARGE');

/** Loads the purposes of a shared asset's latest 100 running costs, and the grantors of a joint action's grants. */
async function loadDescriptions({ query, t }: MemberVisit, actionId: string) {
  const { node } = await query(document, { id: actionId });
  if (!node || !('fundings' in node)) return [];
  const costs = ('costs' in node && node.costs?.nodes) || [];
  const grants = node.fundings.flatMap((funding) => funding.grants);
  return [
    ...costs.map(({ id, category }) => ({ id, text: t(`money.costPurposes.${category}`) })),
    ...grants.map(({ id, grantor }) => ({ id, text: grantor })),
  ];
}

/**
 * Adds a note to each item without a party. A grant's note names its grantor. A cost's note says that no payee was
 * named and, if that is known, what it is for.
 */
export async function withCostNotes<Listed extends Item>(visit: MemberVisit, items: readonly Listed[]) {
  const { t } = visit;
  const actionIds = uniq(items.filter(isCostOrGrantWithoutParty).flatMap(({ action }) => action?.id ?? []));
  const descriptions = await flatMapAsync(actionIds, (actionId) => loadDescriptions(visit, actionId));
  return items.map((item) => {
    if (!isCostOrGrantWithoutParty(item)) return item;
    // A cost or a grant has the same id as its item.
    const text = descriptions.find(({ id }) => id === item.id)?.text;
    if (item.kind !== 'CHARGE') return { ...item, note: joinWithCommas(text, t('money.noPayee')) };
    return { ...item, note: text ? t('money.grantFrom', { grantor: text }) : t('money.noPayer') };
  });
}
