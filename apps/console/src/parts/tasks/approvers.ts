// Names the people who have to approve what the viewer has entered.
import { isSubset, sortBy } from 'es-toolkit';
import { idsOf } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { isViewer, type MemberVisit } from '../../visit';

const document = graphql(`
  query Approvers($id: ID!) {
    node(id: $id) {
      ... on Proposal {
        waitsFor {
          id
          name
        }
      }
    }
  }
`);

/** Any of a hundred delegates can stand in for an officer. A few names are enough to find one. */
const mostNames = 4;

export const nameSome = ({ format }: MemberVisit, people: readonly { readonly name: string | null }[]): string =>
  format.either(people.slice(0, mostNames).map(format.name));

/** Each proposal takes a query. */
const mostProposals = 50;

/** The form is saved by now, and its answer has to say so. So the people are left out if they can't be loaded. */
async function loadApprovers(visit: MemberVisit, id: string) {
  try {
    const { node } = await visit.query(document, { id });
    const people = node && 'waitsFor' in node ? node.waitsFor : [];
    return people.some((person) => isViewer(visit.who, person)) ? [] : people;
  } catch {
    return [];
  }
}

/** Names each group of which one person has to be asked. A group is left out if a smaller one can do its part. */
export async function loadApproverNames(visit: MemberVisit, proposalIds: readonly string[]): Promise<string[]> {
  const groups: Awaited<ReturnType<typeof loadApprovers>>[] = [];
  for (const id of proposalIds.slice(0, mostProposals)) groups.push(await loadApprovers(visit, id));
  const neededGroups: typeof groups = [];
  for (const group of sortBy(groups, [({ length }) => length])) {
    const isCovered = neededGroups.some((needed) => isSubset(idsOf(group), idsOf(needed)));
    if (group.length > 0 && !isCovered) neededGroups.push(group);
  }
  return neededGroups.map((group) => nameSome(visit, group));
}
