// The system puts a disputed item on hold, and releases it when the dispute ends.
// A debt is a first bill with the later bills that replace or raise it. Suppose that a bill of 100 is raised by an
// "increase" of 20. A dispute about the first bill holds all 120. One about the increase holds only 20, and is marked
// `isIncreaseOnly`. The exception is marked `coversDebt`: such a dispute names the increase, but holds all 120.
import { omit } from 'es-toolkit';
import { ifSet, optional, instantSchema, accept, type Money, type StreamState } from '@jointly/kernel';
import type { AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { idSchema, positiveIntegerSchema } from '../../framework/schemas';
import { associationStream, disputeStream, buildDisputeId } from '../../framework/streams';
import { startOfDueDay } from '../due-day';
import type { AccountEvent } from '../events';
import { deferRestoredAmount } from '../rules/deferring';
import { effectsOfDispute } from '../rules/effects';
import { Postings } from '../rules/postings';
import { findItem } from '../state/account';
import { sumOfDebt } from '../state/debts';
import { withDisputeScope } from '../state/disputed-bills';
import { reachesBeyondIncrease } from '../state/increases';
import type { Item, Items } from '../state/items';
import { systemCommand } from './system-command';

type DisputeLookups = {
  readonly dispute: StreamState<{ readonly status: string; readonly amount?: Money; readonly excused?: true }>;
};

/**
 * Whether a dispute names a bill that raised a debt, but states the amount of the whole debt. Release 0.6 opened
 * disputes in this way, and they cover the whole debt.
 */
const statesWholeDebt = (items: Items, item: Item, amount: Money | undefined): boolean =>
  reachesBeyondIncrease(items, item, { amount }) && amount?.minor === sumOfDebt(items, item, 'left');

/**
 * A process sends this command for the events of a dispute, and may repeat it for an old event. So the command changes
 * nothing if it contradicts the present status of the dispute.
 */
export const DisputeItem = systemCommand({
  type: 'DisputeItem',
  description: 'The system records that an item is disputed or, without `disputeId`, no longer disputed.',
  fields: {
    itemId: idSchema,
    disputeId: optional(idSchema),
    dueAt: optional(instantSchema),
    /**
     * The minor units of a late debt that an earlier decision took off, and that a new decision makes the member owe
     * again. If set, only they get the new `dueAt`, and the rest of the debt stays late.
     */
    restored: optional(positiveIntegerSchema),
  },
  lookups: ({ association, data: { party, itemId, action } }) => ({
    association: associationStream(association),
    dispute: disputeStream(association, buildDisputeId(party.id, itemId, action.id)),
  }),
  decide: ({ now, data, cause }, state, { association, dispute }: AssociationLookups & DisputeLookups) => {
    const { itemId, disputeId, dueAt, restored } = data;
    const item = findItem(state, itemId);
    const isDisputed = disputeId !== undefined;
    const agreesWithDispute = isDisputed === (dispute.state.status === 'OPEN');
    // `excused` is set if mediators decided that the item does not count against the member's reliability.
    const { excused } = dispute.state;
    const changesNothing = item?.disputed === disputeId && item?.excused === excused && dueAt === undefined;
    if (!item || !agreesWithDispute || changesNothing) return accept();
    const account = requireExisting(state);
    const isDecided = dispute.state.status === 'DECIDED' || undefined;
    // A dispute counts from the start of its day, so a bill that is due on that day is disputed in time.
    const countsFrom = isDisputed ? startOfDueDay(now, requireExisting(association.state).timeZone) : undefined;
    // A new dispute does not inherit the scope of an earlier one.
    const coversDebt = statesWholeDebt(account.items, item, dispute.state.amount) || undefined;
    const bill = isDisputed ? { ...omit(item, ['isIncreaseOnly']), coversDebt } : item;
    const { isIncreaseOnly } = withDisputeScope(account.items, bill);
    const disputedItem = {
      ...account.whose,
      itemId,
      ...ifSet({ disputeId, countsFrom, isIncreaseOnly, excused, isDecided }),
    };
    // `deferRestoredAmount` changes `postings`, which collects the new `events` and has the `account` after them.
    const postings = new Postings(account, now);
    if (restored && dueAt) {
      // `decidedBy` lists the events that have ended disputes about the item.
      const isRepeated = cause && item.decidedBy?.includes(cause.eventId);
      if (isRepeated) return accept();
      deferRestoredAmount(postings, { ...item, isIncreaseOnly }, restored, dueAt);
    }
    const effects = effectsOfDispute(postings.account, { ...disputedItem, ...(!restored && ifSet({ dueAt })) }, now);
    return accept<AccountEvent>(...postings.events, { type: 'ItemDisputed', data: { ...disputedItem, ...effects } });
  },
});
