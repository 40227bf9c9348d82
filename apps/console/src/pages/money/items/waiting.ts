// Finds the entries that wait for a second person's approval. Pages show them, so that nobody enters them again.
import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import type { Item } from './items.query';

const document = graphql(`
  query WaitingEntries($book: ID!, $partyId: ID, $after: String) {
    waiting: accountItems(first: 100, status: ENTERED, book: $book, partyId: $partyId, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        inFavourOf
        fromAccount
        toAccount
        undoes {
          id
          kind
        }
        settles {
          id
        }
        furtherBills {
          id
        }
        foreignAmount {
          amount
        }
        party {
          id
        }
        amount {
          amount
          currency
        }
      }
    }
  }
`);

const effectsDocument = graphql(`
  query WaitingPaymentEffects {
    proposals(kinds: [PAYMENT], statuses: [OPEN]) {
      id
      paymentEffect {
        items {
          id
        }
      }
    }
  }
`);

export type Waiting = ResultRow<typeof document, 'waiting'> & {
  /** For a member's payment that names no bill: the bills that it will pay. */
  readonly paidBills?: readonly { readonly id: string }[] | undefined;
};

/** An imported bank statement can leave thousands of entries waiting. Lists load at most this many pages of them. */
const mostPages = 10;

/** Loads all entries that wait on the account of one party or, without a party, the first thousand of the book. */
export function loadWaiting({ query }: MemberVisit, book: string, partyId: string | null = null): Promise<Waiting[]> {
  let pageCount = 0;
  return loadAll(async (after) => {
    if (!partyId && pageCount >= mostPages) return null;
    pageCount++;
    return (await query(document, { book, partyId, after })).waiting;
  });
}

/** Adds the bills to members' payments that name none, such as the parts of a split transfer. */
export async function withPaidBills({ query }: MemberVisit, entries: readonly Waiting[]): Promise<readonly Waiting[]> {
  if (!entries.some(({ kind, settles }) => kind === 'PAYMENT_IN' && !settles)) return entries;
  const { proposals } = await query(effectsDocument);
  const billsByProposal = new Map(proposals?.map(({ id, paymentEffect }) => [id, paymentEffect?.items] as const));
  return entries.map((entry) => ({ ...entry, paidBills: billsByProposal.get(`proposal_${entry.id}`) }));
}

/**
 * Returns the waiting entries that would settle or reverse this item. Most entries name their item. A payment that
 * names none is included if it will pay the item. If that is unknown, it has to have the item's party, the opposite
 * direction, and exactly the item's open amount.
 * @param debtBillIds the ids of all bills of the item's debt
 */
export const waitingFor = (
  item: Pick<Item, 'id' | 'party' | 'inFavourOf' | 'open'>,
  waitingEntries: readonly Waiting[],
  debtBillIds: readonly string[] = [item.id],
): Waiting[] =>
  waitingEntries.filter(({ undoes, settles, furtherBills, paidBills, kind, party, amount, inFavourOf }) => {
    const namedItem = undoes ?? settles;
    if (namedItem) return [namedItem, ...furtherBills].some(({ id }) => debtBillIds.includes(id));
    if (paidBills) return paidBills.some(({ id }) => debtBillIds.includes(id));
    const isPayment = kind.startsWith('PAYMENT');
    const hasSameParty = party?.id === item.party?.id;
    const hasOppositeDirection = inFavourOf !== item.inFavourOf;
    return isPayment && hasSameParty && hasOppositeDirection && amount.amount === item.open.amount;
  });
