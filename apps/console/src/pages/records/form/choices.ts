// Loads the members, suppliers, machines and clusters that a record can name.
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { loadSuppliers } from '../../../parts/pickers/parties';
import type { MemberVisit } from '../../../visit';
import { Names } from '../../../parts/pickers/names';
import { loadMemberNames } from '../../../parts/pickers/member-names';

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

const clustersDocument = graphql(`
  query RecordClusterChoices($after: String) {
    clusters(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        hasHadAgent
      }
    }
  }
`);

export async function loadSupplierNames(visit: MemberVisit): Promise<Names> {
  const suppliers = await loadSuppliers(visit);
  return new Names(suppliers.map(({ id, name }) => ({ id, name: visit.format.name(name) })));
}

export async function loadChoices(visit: MemberVisit) {
  const [memberNames, suppliers, clusters, machines] = await Promise.all([
    loadMemberNames(visit),
    loadSupplierNames(visit),
    loadAll(async (after) => (await visit.query(clustersDocument, { after })).clusters),
    loadAll(async (after) => (await visit.query(machinesDocument, { after })).sharedAssets),
  ]);
  return { ...memberNames, suppliers, clusters, machines };
}
export type Choices = Awaited<ReturnType<typeof loadChoices>>;
