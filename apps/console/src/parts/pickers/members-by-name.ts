import type { VariablesOf } from 'gql.tada';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import type { MemberVisit, Visit } from '../../visit';

const document = graphql(`
  query MembersByName($clusterId: ID, $membership: Membership = MEMBER, $after: String) {
    enterprises(first: 100, clusterId: $clusterId, membership: $membership, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
      }
    }
  }
`);

/**
 * Sorts by name, with erased names last. A list that is read whole is sorted here, since the API would sort all of it
 * again for each page.
 */
export function sortedByName<One extends { readonly name: string | null }>({ format }: Visit, all: readonly One[]) {
  return all.toSorted(
    ({ name: a }, { name: b }) => Number(a === null) - Number(b === null) || format.compare(a ?? '', b ?? ''),
  );
}

async function allByName(visit: MemberVisit, which: Omit<VariablesOf<typeof document>, 'after'>) {
  const all = await loadAll(async (after) => (await visit.query(document, { ...which, after })).enterprises);
  return sortedByName(visit, all);
}

/** All members by name, or those of one cluster. */
export const membersByName = (visit: MemberVisit, clusterId?: string) =>
  allByName(visit, clusterId ? { clusterId } : {});

export const formerMembersByName = (visit: MemberVisit) => allByName(visit, { membership: 'FORMER' });
