import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query MembersByName($clusterId: ID, $membership: Membership = MEMBER, $after: String) {
    enterprises(first: 100, clusterId: $clusterId, membership: $membership, byName: true, after: $after) {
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

/** All members by name, or those of one cluster. */
export const membersByName = ({ query }: MemberVisit, clusterId?: string) =>
  allOf(async (after) => (await query(document, { after, ...(clusterId && { clusterId }) })).enterprises);

/** Former members by name, and then the enterprises that never were members. */
export async function nonMembersByName({ query }: MemberVisit) {
  const all = (['FORMER', 'NONE'] as const).map((membership) =>
    allOf(async (after) => (await query(document, { after, membership })).enterprises),
  );
  return (await Promise.all(all)).flat();
}
