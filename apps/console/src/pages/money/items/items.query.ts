// Loads the items of a book page by page: bills, payments and corrections.
import type { ResultOf, VariablesOf } from 'gql.tada';
import { asOnePage, beginList, loadAll, type LongList } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import { loadPage } from '../../../components';
import { QueryFailed, isDownload, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { withCostNotes } from './unnamed-costs';

export const itemFields = graphql(`
  fragment ItemFields on AccountItem {
    id
    kind
    status
    isWithdrawn
    isCorrection
    standing
    extendedDueAt
    overduePart {
      amount
      currency
    }
    inFavourOf
    isPrepayment
    isOutlay
    isReserved
    purpose
    categoryAccount
    batch {
      id
    }
    invoiceNumber
    reference
    reason
    datedAt
    belongsAt
    recordedAt
    dueAt
    paidAt
    through
    bankAccount
    fromAccount
    toAccount
    party {
      __typename
      id
      name
    }
    action {
      __typename
      id
      title
      ... on SharedAsset {
        timeZone
      }
    }
    booking {
      start
      end
      fee {
        cause
        charge {
          id
        }
      }
    }
    paymentNotice {
      status
    }
    dispute {
      id
    }
    correction {
      status
    }
    undoes {
      id
    }
    amount {
      amount
      currency
    }
    open {
      amount
      currency
    }
  }
`);

const document = graphql(
  `
    query BookItems(
      $book: ID!
      $first: Int!
      $after: String
      $partyId: ID
      $open: Boolean
      $overdue: Boolean
      $status: AccountItemStatus
      $inFavourOf: AccountSide
      $kinds: [AccountItemKind!]
      $orderBy: AccountItemOrder
      $descending: Boolean
    ) {
      accountItems(
        book: $book
        first: $first
        after: $after
        partyId: $partyId
        open: $open
        overdue: $overdue
        status: $status
        inFavourOf: $inFavourOf
        kinds: $kinds
        orderBy: $orderBy
        descending: $descending
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...ItemFields
        }
      }
    }
  `,
  [itemFields],
);

const partiesDocument = graphql(`
  query PartiesFound($search: String) {
    enterprises(first: 10, search: $search, searchesNumbers: true) {
      pageInfo {
        hasNextPage
      }
      nodes {
        id
      }
    }
    suppliers(first: 10, search: $search) {
      pageInfo {
        hasNextPage
      }
      nodes {
        id
      }
    }
  }
`);

/**
 * An item of a book. `withCostNotes` adds the `note`, which says what an item without a party is. `waitsForMember` is
 * loaded separately, and says that a member has to approve the item because no officer can.
 */
export type Item = ResultOf<typeof itemFields> & { readonly note?: string; readonly waitsForMember?: boolean };
export type Selection = Omit<VariablesOf<typeof document>, 'book' | 'first' | 'after' | 'partyId'>;

/**
 * Loads the items that the address asks for: one page, all items for a download, or all items of the parties that a
 * search finds. If the list could not be sorted or the search found too many parties, `limit` is the key of a text that
 * says so.
 */
export async function loadItems(visit: MemberVisit, book: Book, selection: Selection) {
  const search = visit.address.searchParams.get('q')?.trim();
  const { rows, limit } = await (search
    ? searchItems(visit, book, selection, search)
    : loadItemPage(visit, book, selection));
  return { rows: { ...rows, nodes: await withNotes(visit, book, rows.nodes) }, limit };
}

/**
 * Adds a note to the costs and grants without a party. A consortium's book gets no notes, since an item without a party
 * can there also be a debt of the association.
 */
const withNotes = async (visit: MemberVisit, book: Book, items: readonly Item[]): Promise<readonly Item[]> =>
  book.consortium ? items : withCostNotes(visit, items);

/** Loads the first page of a long list. Its further pages are loaded while the caller reads them. */
export async function beginItems(visit: MemberVisit, book: Book, selection: Selection): Promise<LongList<Item>> {
  return beginList(async (after) => {
    const { accountItems: page } = await visit.query(document, { ...selection, book: book.id, first: 100, after });
    return page && { ...page, nodes: await withNotes(visit, book, page.nodes) };
  });
}

/**
 * Loads one page of items, or all items for a download. The API refuses to sort more than a few thousand items. After
 * such a refusal, and for a download, the items are loaded in the order in which they were recorded.
 */
async function loadItemPage(visit: MemberVisit, book: Book, selection: Selection) {
  const load = (sorting: Selection) =>
    loadPage(visit, async ({ first, after }) => {
      const variables = { ...selection, ...sorting, book: book.id, first, after };
      return (await visit.query(document, variables)).accountItems;
    });
  if (isDownload(visit)) return { rows: await load({ orderBy: null, descending: null }), limit: undefined };
  try {
    return { rows: await load({}), limit: undefined };
  } catch (error) {
    if (!(error instanceof QueryFailed)) throw error;
    return { rows: await load({ orderBy: 'RECORDED' }), limit: 'money.tooLongToSort' as const };
  }
}

/** Loads all items of the first ten enterprises and the first ten suppliers that match the search. */
async function searchItems({ query }: MemberVisit, book: Book, selection: Selection, search: string) {
  const { enterprises, suppliers } = await query(partiesDocument, { search });
  const parties = [enterprises, suppliers].flatMap((list) => list?.nodes ?? []);
  const variables = { ...selection, orderBy: null, descending: null, book: book.id, first: 100 };
  const lists = parties.map(({ id: partyId }) =>
    loadAll(async (after) => (await query(document, { ...variables, partyId, after })).accountItems),
  );
  const nodes = (await Promise.all(lists)).flat();
  const hasMore = [enterprises, suppliers].some((list) => list?.pageInfo.hasNextPage);
  return {
    rows: { ...asOnePage(nodes), totalCount: nodes.length },
    limit: hasMore ? ('money.tooManyNames' as const) : undefined,
  };
}

/** The few items of a book that were entered last and wait for a second person. */
export async function loadLatestWaiting({ query }: MemberVisit, book: Book): Promise<readonly Item[]> {
  const variables = { book: book.id, first: 5, status: 'ENTERED', orderBy: 'RECORDED', descending: true } as const;
  return (await query(document, variables)).accountItems?.nodes ?? [];
}
