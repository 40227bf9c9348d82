import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import { Names } from './names';

const membersDocument = graphql(`
  query RecordMemberChoices($after: String) {
    enterprises(first: 100, orderBy: NAME, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        membership
        memberNumber
        village
      }
    }
  }
`);

/** Former members can be named too, since they may have taken part before they left. */
export async function loadMemberNames({ query, format }: MemberVisit) {
  const enterprises = await loadAll(async (after) => (await query(membersDocument, { after })).enterprises);
  const entries = enterprises
    .filter(({ membership }) => membership !== 'NONE')
    .map(({ id, name, memberNumber, village }) => ({
      id,
      name: format.name(name),
      memberNumber,
      detail: memberNumber ?? village,
    }));
  const presentIds = enterprises.filter(({ membership, name }) => membership === 'MEMBER' && name).map(({ id }) => id);
  return { members: new Names(entries), presentIds };
}
