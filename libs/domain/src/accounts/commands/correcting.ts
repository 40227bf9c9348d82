// Officers enter write-offs and reversals. Each has an effect once a second person confirms it. The rules here
// return a refusal, or undefined if they are met. A write-off can replace a wrong one. `onceReplaced` makes a rule
// judge the account as it will be after the wrong write-off is reversed.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import {
  accept,
  described,
  ifSet,
  inputRefusal,
  lastLocalDay,
  money,
  moneySchema,
  optional,
  type Instant,
  type Money,
} from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { getOrThrow } from '../../framework/get-or-throw';
import { noSuch, refusal } from '../../framework/refusals';
import { idSchema, instantSchema, reasonSchema } from '../../framework/schemas';
import { startOfDay } from '../../parts/time-zone';
import { buildReversal } from '../rules/postings';
import { currentDueDate, findItem, type AccountState, type Item } from '../state/account';
import { isOnHold } from '../state/disputed-bills';
import { billsNamedBy, reachesBeyondIncrease } from '../state/increases';
import { dateField, dateRefusal } from '../state/dates';
import type { CategoryLookups } from '../years/categories';
import { accountCommand, withPartyAndBanks, type AccountRule, type PartyLookups } from './account-command';
import { entryAmountRefusal, newItemId, type OnItem } from './entries';
import { canReplace, onceReplaced, refusalToReverse, replacesField, withoutReplaced } from './replacing';
import { bankNamesField } from '../years/bank-accounts';

/** The item's own day is allowed too, although it starts before the item's time. */
const isDatedAfterItem: AccountRule<OnItem & { readonly datedAt?: Instant }> = ({ data, now }, state, known) => {
  if (data.datedAt === undefined) return undefined;
  const itemDate = findItem(state, data.itemId)?.datedAt;
  const { timeZone } = requireExisting(known.association.state);
  const namesDayOfItem = itemDate !== undefined && data.datedAt === startOfDay(itemDate, timeZone);
  return dateRefusal(data.datedAt, now, namesDayOfItem ? undefined : itemDate);
};

/**
 * Builds the field `datedAt` of a correction, which never counts before its item. It gets the item's date if the person
 * named the item's day, or gave no date for an item of the future, such as next year's dues.
 */
function correctionDateField(state: AccountState, itemId: string, now: Instant, requestedDate: Instant | undefined) {
  const { datedAt: itemDate } = getOrThrow(requireExisting(state).items, itemId);
  const datedAt = itemDate && itemDate > (requestedDate ?? now) ? itemDate : requestedDate;
  return datedAt && { datedAt };
}

type WritingOff = OnItem & { readonly replaces?: string; readonly amount?: Money };

/**
 * A debt is a first bill with its later increases. Naming the first bill covers the whole debt. Naming an increase
 * covers only that increase, unless the amount exceeds it or the replaced write-off covered the whole debt.
 */
function listBillsToWriteOff(state: AccountState, data: WritingOff): Item[] {
  const item = findItem(state, data.itemId);
  if (!item) return [];
  const { items } = requireExisting(state);
  return billsNamedBy(items, item, reachesBeyondIncrease(items, item, data));
}

const isOverdue: AccountRule<WritingOff & { readonly beforeDue?: boolean }> = ({ data, now }, state, known) => {
  const item = findItem(state, data.itemId);
  if (!item || item.undoes !== undefined || item.kind === 'WRITE_OFF') return noSuch('item', 'itemId');
  const { items } = requireExisting(state);
  const bills = listBillsToWriteOff(state, data);
  const openBills = bills.filter(({ open }) => open > 0);
  if (openBills.length === 0) return refusal('NOTHING_OPEN');
  if (bills.some((bill) => isOnHold(items, bill))) return refusal('ITEM_DISPUTED');
  const [dueAt] = openBills.flatMap((bill) => currentDueDate(items, bill) ?? []).sort();
  if (dueAt === undefined || dueAt <= now || data.beforeDue) return undefined;
  const dueDay = lastLocalDay(dueAt, requireExisting(known.association.state).timeZone);
  return refusal('NOT_OVERDUE', { due: dueDay });
};

const sumOpen = (state: AccountState, data: WritingOff): number =>
  sumBy(listBillsToWriteOff(state, data), ({ open }) => open);

const isWithinOpenAmount: AccountRule<WritingOff> = ({ data }, state, { association }) => {
  const { amount } = data;
  if (!amount) return undefined;
  const open = money(sumOpen(state, data), amount.currency);
  const amountRefusal = entryAmountRefusal(association.state, amount);
  if (amountRefusal) return amountRefusal;
  return amount.minor > open.minor ? refusal('ABOVE_OPEN', { open }) : undefined;
};

export const WriteOff = accountCommand({
  type: 'WriteOff',
  description:
    'A treasurer or coordinator writes off the open amount of an item that is due. Once another person confirms it, the item counts as settled but not as kept. If it was for the use of a member’s own asset, the owner is still owed its part: write that off on the owner’s account too, unless the association bears it.',
  fields: {
    itemId: described(
      idSchema,
      'The debt, or the lost advance, to write off. The first bill names the whole debt, and an increase names only itself, unless `amount` is above that increase.',
    ),
    reason: described(reasonSchema, 'Why it will not be paid.'),
    beforeDue: optional(Type.Boolean(), 'True to write it off although it is not due yet.'),
    amount: optional(moneySchema, 'The part that is written off. Absent for all that is open.'),
    ...dateField,
    ...replacesField,
  },
  rules: [canReplace, onceReplaced(isOverdue), onceReplaced(isWithinOpenAmount), isDatedAfterItem],
  decide: ({ id, now, data }, state) => {
    const { itemId: writtenOffId, reason, datedAt, replaces } = data;
    const account = requireExisting(withoutReplaced(state, data, now));
    const { whose, items, currency } = account;
    const { minor, action, bound, kind } = getOrThrow(items, writtenOffId);
    const writtenOffMinor = data.amount?.minor ?? sumOpen(account, data);
    const oppositeSign = -Math.sign(minor);
    const amount = money(oppositeSign * writtenOffMinor, currency);
    const item = {
      itemId: newItemId(id),
      kind: 'WRITE_OFF' as const,
      amount,
      meantFor: writtenOffId,
      reason,
      ...ifSet({ replaces }),
    };
    const datedAtField = correctionDateField(state, writtenOffId, now, datedAt);
    // A lost advance becomes a cost of its joint action. Other losses are the book's.
    const isAdvance = kind === 'PAYMENT' && action !== undefined;
    const inheritedFields = { ...ifSet({ action }), ...(isAdvance && { against: 'cost' }), ...ifSet({ bound }) };
    return accept({
      type: 'ItemEntered',
      data: { ...whose, partyId: whose.party.id, ...item, ...inheritedFields, ...datedAtField },
    });
  },
});

const canBeReturned: AccountRule<OnItem & { readonly isReturned?: boolean; readonly dueAt?: Instant }> = (
  { data },
  state,
) => {
  if (!data.isReturned) return undefined;
  const item = findItem(state, data.itemId);
  if (item?.kind !== 'PAYMENT' || item.undoes)
    return inputRefusal('isReturned', 'must be left out unless the item is a payment');
  return data.dueAt ? inputRefusal('dueAt', 'must be left out if the bank returned the payment') : undefined;
};

/** Taking back the reversal of a reversal puts the first one in force again, with its answer. */
function keptAnswerField(state: AccountState, reversedId: string) {
  const firstReversal = findItem(state, findItem(state, reversedId)?.undoes);
  return firstReversal?.isReturned ? { isReturned: true } : {};
}

export const ReverseItem = accountCommand({
  type: 'ReverseItem',
  description:
    'A treasurer or coordinator reverses a confirmed payment or write-off, for example because the payment bounced or was somebody else’s. Once another person confirms it, what it had settled is open again.',
  fields: {
    itemId: described(idSchema, 'The item to reverse. A reversal can be reversed too.'),
    reason: described(reasonSchema, 'What happened.'),
    isReturned: optional(
      Type.Boolean(),
      'True if the bank returned the payment. Its bills are then late from their own due dates. Otherwise it counts as a mistake of the officers, and a member gets a week for what looked paid. To change the answer, reverse the reversal, and then the payment again.',
    ),
    dueAt: optional(
      instantSchema,
      'The new due date of what is open again, if the association made the mistake. Absent for the old due dates. A bill from a joint action gets no later date if it was overdue when a payment or write-off for it was confirmed.',
    ),
    ...dateField,
  },
  lookups: withPartyAndBanks,
  rules: [({ data }, state) => refusalToReverse(state, data.itemId), isDatedAfterItem, canBeReturned],
  decide: ({ id, now, data: { itemId: undoes, ...rest } }, state, known: PartyLookups & CategoryLookups) => {
    const datedAtField = correctionDateField(state, undoes, now, rest.datedAt);
    const item = { ...buildReversal(requireExisting(state), newItemId(id), undoes), ...keptAnswerField(state, undoes) };
    return accept({
      type: 'ItemEntered',
      data: { ...rest, partyId: rest.party.id, ...item, ...datedAtField, ...bankNamesField(known, item) },
    });
  },
});
