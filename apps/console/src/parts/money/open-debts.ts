// What each party still owes for a joint action, or is still owed.
import { groupBy, sortBy } from 'es-toolkit';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import { add } from './amounts';

const document = graphql(`
  query OpenDebts($actionId: ID!, $partyId: ID, $after: String) {
    accountItems(first: 100, actionId: $actionId, partyId: $partyId, open: true, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        inFavourOf
        dueAt
        dispute {
          id
        }
        action {
          title
        }
        party {
          __typename
          id
          name
        }
        open {
          amount
          currency
        }
      }
    }
  }
`);

/** A bill that was raised has several items. They become one debt, with the id and the due date of the first. */
export async function loadOpenDebts({ query, format }: MemberVisit, actionId: string, partyId: string | null = null) {
  const items = await loadAll(async (after) => (await query(document, { actionId, partyId, after })).accountItems);
  const itemsByDebt = groupBy(items, ({ party, inFavourOf }) => `${party?.id} ${inFavourOf}`);
  const debts = Object.values(itemsByDebt).flatMap(([first, ...later]) => {
    if (!first) return [];
    const direction = first.inFavourOf === 'PARTY' ? ('OUT' as const) : ('IN' as const);
    const open = add(first.open, ...later.map((item) => item.open));
    return { ...first, direction, open, billIds: [first, ...later].map(({ id }) => id) };
  });
  return sortBy(debts, ['direction', ({ party }) => format.name(party).toLowerCase()]);
}

export type OpenDebt = Awaited<ReturnType<typeof loadOpenDebts>>[number];

/** A grant, the costs of a sale and an erased party's difference have no party. */
export const nameDebtor = ({ t, format }: MemberVisit, { party, direction }: OpenDebt): string =>
  party ? format.name(party) : t(`recorded.bills.unnamed.${direction}`);
