// An entry can replace a wrong one. One approval reverses the wrong entry with its own date, and posts the right one.
// The rules here, such as `canReplace`, return a refusal, or undefined if they are met. An item's `left` is the part of
// its amount that was not reversed.
import { accept, defineCommand, ifSet, money, optional, type Command, type Instant } from '@jointly/kernel';
import type { Static } from '@sinclair/typebox';
import { requireExisting } from '../../framework/existing';
import { noSuch, refusal } from '../../framework/refusals';
import { idSchema, objectSchema } from '../../framework/schemas';
import { accountStream } from '../../framework/streams';
import { systemOnly } from '../../framework/system-only';
import { isJointAction } from '../chart';
import { ItemEntered, ofAccount, partySchema, type AccountEvent, type Party } from '../events';
import { reverseReplaced } from '../rules/confirmed-items';
import { buildReversal, Postings } from '../rules/postings';
import { withLossDates } from '../rules/loss-dates';
import { findItem, noAccount, type AccountState, type Item } from '../state/account';
import { paymentOfDifference } from '../state/item-ids';
import type { AccountRule, PartyLookups } from './account-command';
import { emptiesRefusal } from './empties';

export function reversalRefusal(state: AccountState, id: string) {
  const reversal = buildReversal(requireExisting(state), id, id);
  return reversal.amount.minor === 0 ? refusal('ALREADY_REVERSED') : emptiesRefusal(state, reversal);
}

/**
 * Returns why a person may not reverse an item, or undefined if they may. An item that a joint action posted can be
 * corrected only through the joint action, so that the account and the joint action always agree.
 */
export function refusalToReverse(state: AccountState, id: string) {
  const item = findItem(state, id);
  if (!item) return noSuch('item', 'itemId');
  if (paymentOfDifference(item.itemId)) return refusal('PART_OF_PAYMENT');
  return isPostedBySystem(item) ? refusal('CORRECTED_ELSEWHERE') : reversalRefusal(state, id);
}

/** Whether the item is a debt or a deposit from a joint action, or a line of dues or of an opening list. */
function isPostedBySystem({ action, kind, against, to, minor, undoes }: Item): boolean {
  // The book's own bills and claims have no `action`.
  if (!action) return false;
  const isOpeningBalance = kind === 'TRANSFER' && !isJointAction(action);
  // A billing adds deposits to `empties`, and restores lost ones with a negative amount. Officers can enter neither.
  const isBilledDeposit = to === 'empties' || (against === 'empties' && minor < 0 && !undoes);
  return kind === 'OBLIGATION' || isOpeningBalance || isBilledDeposit;
}

interface Replacing {
  readonly replaces?: string | undefined;
  readonly formerParty?: Party;
}

export const replacesField = { replaces: ItemEntered.schema.properties.replaces };

export const formerPartyField = {
  formerParty: optional(partySchema, 'The party of the payment that is replaced, if that is another one.'),
};

export const canReplace = ({ data: { replaces } }: { readonly data: Replacing }, state: AccountState) =>
  replaces === undefined ? undefined : refusalToReverse(state, replaces);

/** The account that has the wrong entry. */
export const accountOfReplaced = (state: AccountState, { formerAccount }: PartyLookups): AccountState =>
  formerAccount?.state ?? state;

/** Checks the entry that a payment replaces. If that entry is on another party's account, it has to be a payment. */
export const canReplacePayment: AccountRule<Replacing> = (command, state, known) => {
  const { replaces, formerParty, party } = command.data;
  const wrongItem = findItem(known.formerAccount?.state ?? noAccount, replaces);
  const isPayment = wrongItem?.kind === 'PAYMENT' && wrongItem.undoes === undefined;
  const canMove = isPayment && formerParty?.id !== party.id;
  if (formerParty && !canMove) return noSuch('payment', 'replaces');
  return canReplace(command, accountOfReplaced(state, known));
};

/** A payment that moves to another party records the wrong payment in `movedFrom`, so that it can be reversed there. */
export function movedFromField({ formerAccount }: PartyLookups, wrongItem: Item | undefined) {
  if (!formerAccount || !wrongItem) return {};
  const { whose, currency } = requireExisting(formerAccount.state);
  const { itemId, minor, paidAt, against } = wrongItem;
  return { movedFrom: { party: whose.party, itemId, amount: money(minor, currency), ...ifSet({ paidAt, against }) } };
}

/** Whether the account has the item, and some of its amount was not reversed. */
const hasAmountLeft = (state: AccountState, itemId: string): boolean => Boolean(findItem(state, itemId)?.left);

/** The account as it will be once the wrong entry on it is reversed. The right entry is judged by this. */
export function withoutReplaced(state: AccountState, { replaces }: Replacing, now: Instant): AccountState {
  if (state.status === 'ABSENT' || replaces === undefined || !hasAmountLeft(state, replaces)) return state;
  // This reversal is never stored, so its id does not matter. `isFollowed` keeps other credit from settling the bills
  // that the reversal opens again.
  const postings = new Postings(state, now);
  const placeholderId = 'trial';
  reverseReplaced(postings, placeholderId, replaces, { isFollowed: true });
  return postings.account;
}

/** Wraps a rule so that it judges the account without the wrong entry. */
export function onceReplaced<Data, Known, Result>(
  rule: (command: Command<Data>, state: AccountState, known: Known) => Result,
) {
  return (command: Command<Data>, state: AccountState, known: Known): Result => {
    const correctedAccount = withoutReplaced(state, command.data as Replacing, command.now);
    return rule(command, correctedAccount, known);
  };
}

const input = objectSchema({ ...ofAccount, itemId: idSchema, undoes: idSchema });

export const ReverseMovedPayment = defineCommand<
  Static<typeof input>,
  AccountState,
  Record<never, never>,
  AccountEvent
>({
  type: 'ReverseMovedPayment',
  description: 'The system reverses a payment on the wrong account, once two people have entered it on the right one.',
  input,
  policies: [systemOnly],
  stream: ({ association, data }) => accountStream(association, data.party.id, data.book),
  decide: ({ now, data: { itemId, undoes } }, state) => {
    const isPostedAlready = findItem(state, itemId) !== undefined;
    if (state.status === 'ABSENT' || isPostedAlready || !hasAmountLeft(state, undoes)) return accept();
    const postings = new Postings(state, now);
    reverseReplaced(postings, itemId, undoes);
    return accept(...withLossDates(postings, now));
  },
});
