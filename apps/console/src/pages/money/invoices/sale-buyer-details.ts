import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';

const document = graphql(`
  query SaleBuyerDetails($id: ID!, $book: ID) {
    node(id: $id) {
      __typename
      ... on Supplier {
        buyerDetails(book: $book) {
          name
          address
          taxNumber
        }
      }
    }
  }
`);

/** What a book's next invoice states about the buyer of a sale. Null unless the viewer keeps that book. */
export async function loadSaleBuyerDetails({ query }: MemberVisit, id: string, book: string | null = null) {
  const { node } = await query(document, { id, book });
  return node?.__typename === 'Supplier' ? node.buyerDetails : null;
}
