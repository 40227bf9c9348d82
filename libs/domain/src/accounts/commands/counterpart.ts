// The association and each consortium keep their own accounts, called a "book". Money that passes between two books is
// entered in one of them. Once it is confirmed there, the system enters its counterpart in the other, where one officer
// confirms it. The same holds for its reversals. A reversal names the item that it reverses in `undoes`.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  days,
  defineCommand,
  ifSet,
  millisecondsBetween,
  negateMoney,
  orThrow,
  type Instant,
} from '@jointly/kernel';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { accountStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { ItemEntered, type AccountEvent, type Posting } from '../events';
import { effectsOfRejection } from '../rules/effects';
import { buildReversal } from '../rules/postings';
import { findItem, openAccount, type AccountState, type OpenAccount } from '../state/account';
import { replacedReversalId } from '../state/item-ids';
import { allItems } from '../state/items';
import { ReverseMovedPayment } from './replacing';
import { isAddedBankAccount } from '../chart';

/** The id of a counterpart is the id of its payment with this suffix. */
const suffix = '_other';

const isCounterpartId = (id: string): boolean => id.endsWith(suffix);

/**
 * Returns the id that an item has in the other book. For a counterpart, this is the id of the original payment. That
 * payment exists already, so the two books never go on answering each other.
 */
const counterpartId = (id: string): string => (isCounterpartId(id) ? id.slice(0, -suffix.length) : id + suffix);

/** A payment can take some days from one bank to another. */
const timeInTransit = days(7);

/** Lists the ids of the payments and waiting entries on an account that have this amount, and nearly this day. */
function listSamePaymentIds({ items, entered }: OpenAccount, minor: number, at: Instant): string[] {
  const isAboutSameDay = (paidAt: Instant | undefined): boolean =>
    paidAt !== undefined && Math.abs(millisecondsBetween(at, paidAt)) <= timeInTransit;
  const postedItems = allItems(items).filter(
    (item) => item.left > 0 && item.minor === minor && isAboutSameDay(item.paidAt),
  );
  const waitingEntries = [...entered.values()].filter(
    (entry) => entry.amount.minor === minor && isAboutSameDay(entry.paidAt),
  );
  return [...postedItems, ...waitingEntries].map(({ itemId }) => itemId);
}

/**
 * Finds the id of a counterpart that waits for confirmation and has this amount and nearly this day. If a person enters
 * the same payment by hand, their entry takes the place of that counterpart.
 */
export function findWaitingCounterpart(state: AccountState, minor: number, paidAt: Instant): string | undefined {
  if (state.status !== 'OPEN') return undefined;
  return listSamePaymentIds(state, minor, paidAt).find((id) => isCounterpartId(id) && state.entered.has(id));
}

const input = Type.Pick(ItemEntered.schema, [
  'party',
  'book',
  'counterpart',
  'itemId',
  'undoes',
  'amount',
  'against',
  'paidAt',
  'datedAt',
]);

export const EnterCounterpart = defineCommand<Static<typeof input>, AccountState, Record<never, never>, AccountEvent>({
  type: 'EnterCounterpart',
  description: 'The system enters a payment between two books, or its reversal, in the book that does not have it yet.',
  input,
  policies: [systemOnly],
  stream: ({ association, data }) => accountStream(association, data.party.id, data.book),
  decide: ({ now, data }, state) => {
    const { itemId, undoes, amount, paidAt } = data;
    const account = openAccount(state, data);
    const ids = { ...account.whose, partyId: data.party.id };
    const wasEnteredBefore =
      findItem(account, itemId) !== undefined || account.entered.has(itemId) || account.rejected.has(itemId);
    if (wasEnteredBefore) return accept();
    const isNewPayment = undoes === undefined;
    if (isNewPayment) {
      // The officers of this book may have entered the payment themselves.
      const sameIds = listSamePaymentIds(account, amount.minor, orThrow(paidAt, 'the date of a payment between books'));
      const isEnteredByHand = sameIds.some((id) => !isCounterpartId(id));
      return isEnteredByHand ? accept() : accept({ type: 'ItemEntered', data: { ...data, ...ids, kind: 'PAYMENT' } });
    }
    // This is a reversal. If the payment still waits in this book, it is rejected instead.
    if (account.entered.has(undoes)) {
      const rejection = { ...ids, itemId: undoes, reason: 'It was reversed in the other book.' };
      return accept({ type: 'ItemRejected', data: { ...rejection, ...effectsOfRejection(account, undoes, now) } });
    }
    const unreversedAmount = findItem(account, undoes)?.left ?? 0;
    if (unreversedAmount === 0) return accept();
    return accept({ type: 'ItemEntered', data: { ...data, ...ids, ...buildReversal(account, itemId, undoes) } });
  },
});

function enterCounterpart(posting: Posting): Reaction[] {
  const { counterpart, party, book, itemId, undoes, amount, paidAt, datedAt } = posting;
  if (!counterpart) return [];
  // The other book does not have this book's bank accounts, so it uses its main one.
  const against = isAddedBankAccount(posting.against) ? undefined : posting.against;
  const data = {
    ...counterpart,
    counterpart: { party, ...ifSet({ book }) },
    itemId: counterpartId(itemId),
    amount: negateMoney(amount),
    ...ifSet({ undoes: undoes && counterpartId(undoes), against, paidAt, datedAt }),
  };
  return [{ type: EnterCounterpart.type, data }];
}

function reverseMovedPayment({ movedFrom, book, itemId }: Posting): Reaction[] {
  if (!movedFrom) return [];
  const data = { party: movedFrom.party, ...ifSet({ book }), itemId: replacedReversalId(itemId) };
  return [{ type: ReverseMovedPayment.type, data: { ...data, undoes: movedFrom.itemId } }];
}

/** Carries a posting to other accounts: it enters its counterpart, or reverses the payment that it moved here. */
export const counterpartProcess = defineProcessManager<AccountEvent>('counterparts', {
  ItemPosted: ({ data }) => [...enterCounterpart(data), ...reverseMovedPayment(data)],
});
