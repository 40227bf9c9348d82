// Loads the members, suppliers, machines and clusters that a record can name.
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { loadClusters } from '../../../parts/pickers/clusters';
import { loadSuppliers } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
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

const machinesDocument = graphql(`
  query RecordMachineChoices($after: String) {
    sharedAssets(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name: title
      }
    }
  }
`);

/** Former members can be named too, since they may have taken part before they left. */
export async function loadMemberNames({ query, format }: MemberVisit) {
  const enterprises = await loadAll(async (after) => (await query(membersDocument, { after })).enterprises);
  const entries = enterprises
    .filter(({ membership }) => membership !== 'NONE')
    .map(({ id, name, memberNumber, village }) => ({ id, name: format.name(name), detail: memberNumber ?? village }));
  const presentIds = enterprises.filter(({ membership, name }) => membership === 'MEMBER' && name).map(({ id }) => id);
  return { members: new Names(entries), presentIds };
}

export async function loadSupplierNames(visit: MemberVisit): Promise<Names> {
  const suppliers = await loadSuppliers(visit);
  return new Names(suppliers.map(({ id, name }) => ({ id, name: visit.format.name(name) })));
}

export async function loadChoices(visit: MemberVisit) {
  const [memberNames, suppliers, clusters, machines] = await Promise.all([
    loadMemberNames(visit),
    loadSupplierNames(visit),
    loadClusters(visit),
    loadAll(async (after) => (await visit.query(machinesDocument, { after })).sharedAssets),
  ]);
  return { ...memberNames, suppliers, clusters, machines };
}
export type Choices = Awaited<ReturnType<typeof loadChoices>>;
