import { graphql } from '../api/graphql';
import { unlessWithheld } from '../api/withheld';
import type { MemberVisit } from '../visit';

const document = graphql(`
  query KnownId($id: ID!) {
    node(id: $id) {
      id
    }
  }
`);

/** A list that is filtered by a mistyped id is empty. A page asks this before it says that there are no entries. */
export async function isAnyUnknown({ query }: MemberVisit, ...ids: (string | null)[]): Promise<boolean> {
  const givenIds = ids.flatMap((id) => (id && id !== 'association' ? [id] : []));
  const answers = await Promise.all(givenIds.map((id) => query(document, { id })));
  return answers.some((answer) => unlessWithheld(() => answer.node) === null);
}
