// What the demonstration reads from the API.
import { setTimeout as pause } from 'node:timers/promises';
import { Decimal } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import type { Cast } from '../founding';
import type { PurchaseInPlay } from './purchase';
import type { Nodes, WithId } from '../actor';

export interface Money {
  readonly amount: string;
  readonly currency: string;
}

/** The ordered quantity in kg and the price in birr per kg. */
export interface Contract {
  readonly quantity: string;
  readonly unitPrice: string;
}

const contractQuery = `query Contract($id: ID!) {
  bulkPurchase(id: $id) {
    confirmation { quantity { value } unitPrice { amount } }
  }
}`;

export async function readContract({ cast, purchaseId }: PurchaseInPlay): Promise<Contract> {
  const { confirmation } = await cast.by.coordinator.read<{
    confirmation: { quantity: { value: string }; unitPrice: Money };
  }>(contractQuery, { id: purchaseId });
  return { quantity: confirmation.quantity.value, unitPrice: confirmation.unitPrice.amount };
}

const openItemsQuery = `query Open($actionId: ID, $book: ID) {
  accountItems(open: true, actionId: $actionId, book: $book, first: 100) {
    nodes {
      id
      party { id name }
      inFavourOf
      open { amount currency }
      dueAt
    }
  }
}`;

/** What a party owes for a joint action, or is owed. */
export interface Owed {
  readonly id: string;
  readonly party: (WithId & { readonly name: string }) | null;
  /** ASSOCIATION if the party owes the amount, and PARTY if the party is owed it. */
  readonly inFavourOf: string;
  /** The amount that is still unpaid. */
  readonly open: Money;
  readonly dueAt: string;
}

/**
 * Reads the open items of a book or a joint action. The server posts bills a moment after the mutation that causes
 * them, so the query is repeated until `isComplete` accepts the items.
 */
export const readOpenItems = (
  { by, plan }: Cast,
  filter: { readonly actionId?: string; readonly book?: string } = {},
  isComplete = (_owed: readonly Owed[]): boolean => true,
): Promise<readonly Owed[]> =>
  eventually(`not everybody is billed in ${plan.association.name}`, async () => {
    const { nodes } = await by.treasurer.read<Nodes<Owed>>(openItemsQuery, filter);
    return isComplete(nodes) ? nodes : undefined;
  });

/** The open items of one party. */
export const itemsOf = (owed: readonly Owed[], id: string | undefined): Owed[] =>
  owed.filter(({ party }) => party?.id === id);

export const totalOpen = (items: readonly Owed[]): Decimal => Decimal.sum(0, ...items.map((item) => item.open.amount));

export const owedByMembers = (owed: readonly Owed[]): Decimal =>
  totalOpen(owed.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION'));

/** Whether the members' bills add up to the supplier's price, which is its unpaid amount plus the `advance` it got. */
export function isFullyBilled(owed: readonly Owed[], advance = '0'): boolean {
  const owedToSupplier = totalOpen(owed).minus(owedByMembers(owed));
  return owedToSupplier.gt(0) && owedByMembers(owed).eq(owedToSupplier.plus(advance));
}

/** Calls `ask` again and again until its answer is not undefined. @throws Failure after half a minute */
export async function eventually<Answer>(
  failureReason: string,
  ask: () => Promise<Answer | undefined>,
): Promise<Answer> {
  const giveUpAt = Date.now() + 30_000;
  while (Date.now() < giveUpAt) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    await pause(40);
  }
  throw new Failure(`The demonstration can't go on: ${failureReason}.`);
}
