// Works out what stays open on an account once its waiting entries are approved. Only that is offered for payment.
// If a bill of 100 has a payment of 40 that waits (status ENTERED), the bill's "remainder" is 60.
import type { ReadModels } from '@jointly/installation';
import { idsOf } from '@jointly/kernel';
import { wholeList, type ItemDocument } from '@jointly/read-models';
import { compact, sortBy, uniq } from 'es-toolkit';

interface Remainder {
  minor: number;
  /** The waiting entries that cover the rest of the item. */
  readonly entryIds: string[];
}

type Account = Pick<ItemDocument, 'bookId' | 'partyId'>;

export const toAccountKey = ({ bookId, partyId }: Account): string => `${bookId} ${partyId}`;

/**
 * Lists the items that an entry settles, in their order. A reversal settles the item that it undoes. A payment that
 * names no bill pays what is due first. It skips disputed bills, and advances that are reserved for a joint action.
 */
async function listSettledIds(entry: ItemDocument, openItems: readonly ItemDocument[], { accounts }: ReadModels) {
  if (entry.undoesId) return [entry.undoesId];
  const namedIds = compact([entry.settlesId, ...entry.furtherBillIds]);
  if (namedIds.length > 0) return uniq([...namedIds, ...idsOf(await accounts.billsOfDebts(namedIds))]);
  if (!entry.kind.startsWith('PAYMENT')) return [];
  const payableItems = openItems
    .filter(({ inFavourOf, isReserved }) => inFavourOf !== entry.inFavourOf && !isReserved)
    .filter(({ inFavourOf, disputeId }) => inFavourOf === 'PARTY' || !disputeId);
  return idsOf(sortBy(payableItems, [({ dueAt, datedAt }) => dueAt ?? datedAt]));
}

function cover(remainders: readonly Remainder[], entry: ItemDocument): void {
  // A payment in another currency is taken to cover all that is open.
  let unused = entry.foreignAmount ? Infinity : entry.amount.minor;
  for (const remainder of remainders) {
    const covered = Math.min(unused, remainder.minor);
    if (covered > 0) remainder.entryIds.push(entry.id);
    remainder.minor -= covered;
    unused -= covered;
  }
}

/** Returns the remainders of an account's open items by their ids. The map is empty if no entry waits. */
export async function loadRemainders({ bookId: book, partyId: party }: Account, models: ReadModels) {
  const remainders = new Map<string, Remainder>();
  const { entries } = await models.accounts.items(wholeList, { book, party, status: 'ENTERED' });
  if (entries.length === 0) return remainders;
  const { entries: openItems } = await models.accounts.items(wholeList, { book, party, open: true });
  for (const item of openItems) remainders.set(item.id, { minor: item.open.minor, entryIds: [] });
  // The entries that name a bill come first. The others cover what is left.
  for (const entry of sortBy(entries, [({ settlesId }) => (settlesId ? 0 : 1)])) {
    const settledIds = await listSettledIds(entry, openItems, models);
    cover(compact(settledIds.map((id) => remainders.get(id))), entry);
  }
  return remainders;
}
