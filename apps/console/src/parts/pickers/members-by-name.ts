import type { VariablesOf } from 'gql.tada';
import { looksGenerated } from '@jointly/tables';
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query MembersByName($clusterId: ID, $membership: Membership = MEMBER, $after: String) {
    enterprises(first: 100, clusterId: $clusterId, membership: $membership, orderBy: NAME, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        memberNumber
      }
    }
  }
`);

/** Loads enterprises in the order of their names, with erased names last. By default, it loads only members. */
export const enterprisesByName = ({ query }: MemberVisit, filter: Omit<VariablesOf<typeof document>, 'after'>) =>
  loadAll(async (after) => {
    const data = await query(document, { ...filter, after });
    return unlessWithheld(() => data.enterprises);
  });

/** All members by name, or those of one cluster. */
export const membersByName = (visit: MemberVisit, clusterId?: string) =>
  enterprisesByName(visit, clusterId ? { clusterId } : {});

export const formerMembersByName = (visit: MemberVisit) => enterprisesByName(visit, { membership: 'FORMER' });

/** Names a member as the association's own lists do: "Ivy Pottery (107)". */
export const withOwnNumber = ({ id, name, memberNumber }: Awaited<ReturnType<typeof membersByName>>[number]) => ({
  id,
  name: name && memberNumber && !looksGenerated(memberNumber) ? `${name} (${memberNumber})` : name,
});
