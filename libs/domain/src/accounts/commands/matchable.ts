// The system changes which items of an account can be matched: when advances become free, and when a dispute begins or
// ends.
import { accept, optional, type Cause, type StreamState } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { idSchema, instantSchema } from '../../framework/schemas';
import { disputeIdOf, disputeStream, sharingOutStream } from '../../framework/streams';
import type { AccountEvent, Action } from '../events';
import { itemsOfAction } from '../state/items';
import { disputeEffectsOf, settlementEffectsOf } from '../rules/matching';
import type { Item, OpenAccount } from '../state/account';
import { netReceived } from '../state/takings';
import { systemCommand } from './following';
import { isOver, waiverEvents, type PoolLookups } from './waiver';

/**
 * An advance that was posted after the causing event stays bound until the joint action is over. It is then released
 * only if something is left of the party's advances, as in `ReleaseAdvances`.
 */
function hasAdvancesToFree(account: OpenAccount, action: Action, known: PoolLookups, cause?: Cause): boolean {
  const wasBound = ({ boundAt }: Item): boolean => boundAt !== undefined && (!cause || boundAt <= cause.recordedAt);
  if (itemsOfAction(account.items, action).some(wasBound)) return true;
  return isOver(known) && netReceived(account, action, 'advance') !== 0;
}

export const FreeAdvances = systemCommand({
  type: 'FreeAdvances',
  description:
    'The system releases what is left of a party’s advances when its part of a joint action is settled. They become a debt, or free credit. Its waiver ends with the joint action.',
  fields: { dueAt: optional(instantSchema) },
  lookups: ({ association, data }) => ({ pool: sharingOutStream(association, data.action.id) }),
  decide: ({ now, cause, data: { action, dueAt = now } }, state, known: PoolLookups) => {
    if (state.status !== 'OPEN') return accept();
    const ended = isOver(known) ? waiverEvents(state, action, 0) : [];
    if (!hasAdvancesToFree(state, action, known, cause)) return accept(...ended);
    const data = { ...state.whose, action, ...settlementEffectsOf(state, action, now, dueAt) };
    return accept<AccountEvent>({ type: 'AdvancesFreed', data }, ...ended);
  },
});

type DisputeLookups = { readonly dispute: StreamState<{ readonly status: string; readonly excused?: true }> };

/** An old event changes nothing if the dispute has another status by now. */
export const DisputeItem = systemCommand({
  type: 'DisputeItem',
  description: 'The system records that an item is disputed or, without `disputeId`, no longer disputed.',
  fields: { itemId: idSchema, disputeId: optional(idSchema), dueAt: optional(instantSchema) },
  lookups: ({ association, data: { party, itemId, action } }) => ({
    dispute: disputeStream(association, disputeIdOf(party.id, itemId, action.id)),
  }),
  decide: ({ now, data }, state, { dispute }: DisputeLookups) => {
    const { itemId, disputeId, dueAt } = data;
    const item = state.status === 'OPEN' ? state.items.get(itemId) : undefined;
    const isDisputed = disputeId !== undefined;
    const isStillTrue = isDisputed === (dispute.state.status === 'OPEN');
    const { excused } = dispute.state;
    const changesNothing = item?.disputed === disputeId && item?.excused === excused && dueAt === undefined;
    if (!item || !isStillTrue || changesNothing) return accept();
    const account = requireExisting(state);
    const about = {
      ...account.whose,
      itemId,
      ...(disputeId !== undefined && { disputeId }),
      ...(excused && { excused }),
    };
    return accept({ type: 'ItemDisputed', data: { ...about, ...disputeEffectsOf(account, data, now) } });
  },
});
