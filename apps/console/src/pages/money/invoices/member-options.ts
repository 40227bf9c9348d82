import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query MembersWithAddresses($after: String) {
    enterprises(first: 100, membership: MEMBER, orderBy: NAME, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        buyerDetails {
          address
        }
      }
    }
  }
`);

/** All members by name. Those whose invoices would lack an address are marked. */
export async function loadMemberOptions({ t, query }: MemberVisit) {
  const members = await loadAll(async (after) => {
    const data = await query(document, { after });
    return unlessWithheld(() => data.enterprises);
  });
  return members.map(({ id, name, buyerDetails }) => ({
    id,
    name: name && !buyerDetails?.address ? t('invoices.details.noAddress', { name }) : name,
  }));
}
