// What each party still owes or is still owed, in a joint action or in a whole book.
// A book is a set of accounts. An item is one entry in it, such as a bill. A debt joins the items that are paid
// together. If 100 is `open` and a payment of 30 waits for approval, 70 is `leftToEnter`.
import { chunk, groupBy, sortBy } from 'es-toolkit';
import type { VariablesOf } from 'gql.tada';
import { idsOf, isIdOf } from '@jointly/kernel';
import { loadAll } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import { add } from './amounts';

const document = graphql(`
  query OpenDebts(
    $actionId: ID
    $partyId: ID
    $book: ID
    $inFavourOf: AccountSide
    $kinds: [AccountItemKind!]
    $after: String
  ) {
    accountItems(
      first: 100
      actionId: $actionId
      partyId: $partyId
      book: $book
      inFavourOf: $inFavourOf
      kinds: $kinds
      open: true
      after: $after
    ) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        inFavourOf
        isReserved
        dueAt
        extendedDueAt
        standing
        purpose
        reason
        invoiceNumber
        book {
          id
        }
        undoes {
          id
        }
        settles {
          action {
            id
          }
        }
        dispute {
          id
        }
        action {
          id
          title
        }
        party {
          __typename
          id
          name
        }
        foreignOpen {
          currency
        }
        open {
          amount
          currency
        }
        leftToEnter {
          amount
          currency
        }
      }
    }
  }
`);

type Item = ResultRow<typeof document, 'accountItems'>;
type Selection = Omit<VariablesOf<typeof document>, 'after'>;

/** One payment can name this many bills. */
const mostBills = 51;

/** A party pays its bills of one joint action together. Disputed bills and those in another currency stay apart. */
function toDebtKey({ id, party, action, book, inFavourOf, dispute, foreignOpen }: Item): string {
  // The costs of a running action can be owed to several unnamed payees. A record has only one.
  const hasOnePayee = party || isIdOf(action?.id, 'recordedAction');
  if (!action || !hasOnePayee || foreignOpen) return id;
  return [book?.id, party?.id, action.id, inFavourOf, dispute?.id].join();
}

/** A payment can't name a reversal, or the credit that it refunds. */
const isBill = ({ kind, undoes }: Item): boolean => !undoes && kind !== 'PAYMENT_IN' && kind !== 'DEPOSIT';

/** A debt has the id and the due date of its first item. */
function toDebt(first: Item, later: readonly Item[]) {
  return {
    ...first,
    direction: first.inFavourOf === 'PARTY' ? ('OUT' as const) : ('IN' as const),
    open: add(first.open, ...later.map(({ open }) => open)),
    leftToEnter: add(first.leftToEnter, ...later.map(({ leftToEnter }) => leftToEnter)),
    billIds: idsOf([first, ...later].filter(isBill)),
  };
}

export type OpenDebt = ReturnType<typeof toDebt>;

/** Money that is reserved for a joint action is no debt yet, and is left out. */
export async function loadOpenDebts({ query, format }: MemberVisit, selection: Selection): Promise<OpenDebt[]> {
  const items = await loadAll(async (after) => (await query(document, { ...selection, after })).accountItems);
  const owedItems = items.filter(({ isReserved }) => !isReserved);
  const debts = Object.values(groupBy(owedItems, toDebtKey))
    .flatMap((itemsOfDebt) => chunk(itemsOfDebt, mostBills))
    .flatMap(([first, ...later]) => (first ? toDebt(first, later) : []));
  return sortBy(debts, ['direction', ({ party }) => format.name(party).toLowerCase()]);
}

/** Loads what was paid for a joint action's bills beyond their present amounts. Such a credit belongs to no action. */
export async function loadRefunds(visit: MemberVisit, { actionId, ...selection }: Selection): Promise<OpenDebt[]> {
  const debts = await loadOpenDebts(visit, { ...selection, kinds: ['PAYMENT_IN', 'PAYMENT_OUT'] });
  return debts.filter(({ action, settles }) => !action && settles?.action?.id === actionId);
}

/** A grant, the costs of a sale and an erased party's difference have no party. */
export const nameDebtor = ({ t, format }: MemberVisit, { party, direction }: OpenDebt): string =>
  party ? format.name(party) : t(`recorded.bills.unnamed.${direction}`);
