// Money that passes between two books is entered in one of them. Once it is confirmed there, the system enters its
// counterpart in the other, where one officer confirms it. The same holds for its reversals.
import { Type, type Static } from '@sinclair/typebox';
import { accept, days, defineCommand, ifSet, millisecondsBetween, negateMoney, type Instant } from '@jointly/kernel';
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

const suffix = '_other';

/** Each of the two ids follows from the other, so the counterpart of a counterpart exists already. */
const counterpartId = (id: string): string => (id.endsWith(suffix) ? id.slice(0, -suffix.length) : id + suffix);

/** A payment can take some days from one bank to another. */
const timeInTransit = days(7);

/** The payments and waiting entries on an account that have this amount, and nearly this day. */
function listSamePayments({ items, entered }: OpenAccount, minor: number, at: Instant) {
  const waiting = [...entered.values()].map((one) => ({ ...one, minor: one.amount.minor, left: 1 }));
  return [...allItems(items), ...waiting].filter(
    ({ paidAt, left, ...one }) =>
      paidAt && left > 0 && one.minor === minor && Math.abs(millisecondsBetween(at, paidAt)) <= timeInTransit,
  );
}

/** The id of the waiting counterpart that a person's own entry of this payment takes the place of. */
export const findWaitingCounterpart = (state: AccountState, minor: number, paidAt: Instant): string | undefined =>
  state.status === 'OPEN'
    ? listSamePayments(state, minor, paidAt).find(({ itemId }) => itemId.endsWith(suffix) && state.entered.has(itemId))
        ?.itemId
    : undefined;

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
    if (findItem(account, itemId) || account.entered.has(itemId) || account.rejected.has(itemId)) return accept();
    if (undoes === undefined) {
      // The officers of this book may have entered the payment themselves.
      const isKnown = listSamePayments(account, amount.minor, paidAt!).some((one) => !one.itemId.endsWith(suffix));
      return isKnown ? accept() : accept({ type: 'ItemEntered', data: { ...data, ...ids, kind: 'PAYMENT' } });
    }
    if (account.entered.has(undoes)) {
      const rejected = { ...ids, itemId: undoes, reason: 'It was reversed in the other book.' };
      return accept({ type: 'ItemRejected', data: { ...rejected, ...effectsOfRejection(account, undoes, now) } });
    }
    if (!findItem(account, undoes)?.left) return accept();
    return accept({ type: 'ItemEntered', data: { ...data, ...ids, ...buildReversal(account, itemId, undoes) } });
  },
});

function enterCounterpart(posting: Posting): Reaction[] {
  const { counterpart, party, book, itemId, undoes, amount, against, paidAt, datedAt } = posting;
  if (!counterpart) return [];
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

/** What a posting changes on other accounts. */
export const counterpartProcess = defineProcessManager<AccountEvent>('counterparts', {
  ItemPosted: ({ data }) => [...enterCounterpart(data), ...reverseMovedPayment(data)],
});
