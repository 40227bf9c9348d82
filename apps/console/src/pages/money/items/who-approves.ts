// Finds the waiting entries that a member has to approve, because no officer can.
import { graphql } from '../../../api/graphql';
import { isDownload, type MemberVisit } from '../../../visit';
import type { Item } from './items.query';

const document = graphql(`
  query EntriesForMembers($book: ID!) {
    accountItems(book: $book, first: 20, status: ENTERED, orderBy: RECORDED, descending: true) {
      nodes {
        id
        waitsForMember
      }
    }
  }
`);

/**
 * Adds `waitsForMember` to those items that are among the latest 20 entries that wait for approval. The field is costly
 * for the API, so lists don't load it for all items.
 */
export async function withWhoApproves(
  visit: MemberVisit,
  book: string,
  items: readonly Item[],
): Promise<readonly Item[]> {
  if (isDownload(visit) || !items.some(({ status }) => status === 'ENTERED')) return items;
  const latestWaitingEntries = (await visit.query(document, { book })).accountItems?.nodes ?? [];
  return items.map((item) => ({ ...item, ...latestWaitingEntries.find(({ id }) => id === item.id) }));
}
