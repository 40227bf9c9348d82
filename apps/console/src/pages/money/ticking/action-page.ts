import { isIdOf } from '@jointly/kernel';
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import { folders } from '../../../parts/joint-actions/folders';
import type { MemberVisit } from '../../../visit';
import { loadOpenDebts } from '../../../parts/money/open-debts';

const document = graphql(`
  query PaidAction($id: ID!) {
    node(id: $id) {
      __typename
      ... on JointAction {
        title
      }
    }
  }
`);

/** Returns the address and the title of a joint action's page, if the viewer can open it. */
export async function findActionPage({ query, linkTo }: MemberVisit, id: string) {
  const data = await query(document, { id });
  const action = unlessWithheld(() => data.node);
  if (!action || !('title' in action)) return undefined;
  return [linkTo(folders[action.__typename], id), action.title] as const;
}

/** Finds the sale for which a payment of this buyer waits. Its payouts come next. */
export async function findPaidSale(visit: MemberVisit, buyerId: string): Promise<string | undefined> {
  const debts = await loadOpenDebts(visit, { partyId: buyerId, inFavourOf: 'ASSOCIATION' });
  const enteredDebts = debts.filter(({ open, leftToEnter }) => open.amount !== leftToEnter.amount);
  return enteredDebts.map(({ action }) => action?.id).find((id) => isIdOf(id, 'jointSale'));
}
