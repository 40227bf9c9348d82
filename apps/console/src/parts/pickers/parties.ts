import { compact } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import { loadAll } from '../../api/all';
import { enterprisesByName } from './members-by-name';

const suppliersDocument = graphql(`
  query SupplierChoices($after: String) {
    suppliers(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        status
        isBuyer
      }
    }
  }
`);

const peopleDocument = graphql(`
  query PersonChoices($after: String) {
    association {
      roles {
        person {
          id
          name
        }
      }
    }
    enterprises(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        mandates {
          endedAt
          person {
            id
            name
          }
        }
      }
    }
  }
`);

export interface Named {
  readonly id: string;
  readonly name: string | null;
}

/** Loads all enterprises, including former members and non-members. */
export const loadMembers = (visit: MemberVisit): Promise<Named[]> => enterprisesByName(visit, { membership: null });

/** Loads all suppliers, including inactive ones. */
export const loadSuppliers = ({ query }: MemberVisit) =>
  loadAll(async (after) => (await query(suppliersDocument, { after })).suppliers);

/** The suppliers that a form offers. */
export const onlyActive = <Supplier extends { readonly status: string }>(suppliers: readonly Supplier[] = []) =>
  suppliers.filter(({ status }) => status === 'ACTIVE');

export const loadActiveSuppliers = async (visit: MemberVisit): Promise<Named[]> =>
  onlyActive(await loadSuppliers(visit));

/** Loads the officers, including those of the page's consortium, followed by the people who act for members. */
export async function loadPeople(visit: MemberVisit): Promise<Named[]> {
  const officers: (Named | null)[] = [...(visit.book?.officers ?? [])];
  const firms = await loadAll(async (after) => {
    const { association, enterprises } = await visit.query(peopleDocument, { after });
    officers.push(...(association?.roles.map(({ person }) => person) ?? []));
    return enterprises;
  });
  const delegates = firms.flatMap(({ mandates }) =>
    mandates.filter((mandate) => !mandate.endedAt).map(({ person }) => person),
  );
  const { format } = visit;
  const sortByName = (people: readonly (Named | null)[]) =>
    compact(people).sort((a, b) => format.compare(format.name(a), format.name(b)));
  return [...sortByName(officers), ...sortByName(delegates)];
}
