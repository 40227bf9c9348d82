// Names the people who have to approve what the viewer has entered.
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

/** The form is saved by now, and its answer has to say so. So the names are left out if they can't be loaded. */
export async function loadApproverNames(visit: MemberVisit, proposalId: string): Promise<string | undefined> {
  try {
    const { node } = await visit.query(document, { id: proposalId });
    const people = node && 'waitsFor' in node ? node.waitsFor : [];
    return people.some((person) => isViewer(visit.who, person)) ? undefined : nameSome(visit, people);
  } catch {
    return undefined;
  }
}
