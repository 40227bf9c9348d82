// The system releases a party's advances and deposits, so that they can be matched with any item. Until then they are
// "bound": they pay only for their own joint action. Once that joint action is over, the system also ends the party's
// waiver, which is the amount that the party did not have to pay ahead.
import { accept, optional, type Cause } from '@jointly/kernel';
import { instantSchema } from '../../framework/schemas';
import { sharingOutStream } from '../../framework/streams';
import type { AccountEvent, Action } from '../events';
import { effectsOfFreedAdvances } from '../rules/effects';
import type { Item, OpenAccount } from '../state/account';
import { itemsOfAction } from '../state/items';
import { calculateNetReceived } from '../state/takings';
import { systemCommand } from './system-command';
import { isOver, waiverEvents, type PoolLookups } from './waiver';

/**
 * Whether the account has advances to release for this joint action. It has if an advance was bound before the event
 * that caused this command. A later advance stays bound until the joint action is over. It is then released only if
 * something is left of the party's advances, as in `ReleaseAdvances`.
 */
function hasAdvancesToFree(account: OpenAccount, action: Action, known: PoolLookups, cause?: Cause): boolean {
  const wasBound = ({ boundAt }: Item): boolean => boundAt !== undefined && (!cause || boundAt <= cause.recordedAt);
  if (itemsOfAction(account.items, action).some(wasBound)) return true;
  return isOver(known) && calculateNetReceived(account, action, 'advance') !== 0;
}

export const FreeAdvances = systemCommand({
  type: 'FreeAdvances',
  description:
    'The system releases what is left of a party’s advances when its part of a joint action is settled. They become a debt, or free credit. Its waiver ends with the joint action.',
  fields: { dueAt: optional(instantSchema) },
  lookups: ({ association, data }) => ({ pool: sharingOutStream(association, data.action.id) }),
  decide: ({ now, cause, data: { action, dueAt = now } }, state, known: PoolLookups) => {
    if (state.status !== 'OPEN') return accept();
    const nothingWaived = 0;
    const waiverEndEvents = isOver(known) ? waiverEvents(state, action, nothingWaived) : [];
    if (!hasAdvancesToFree(state, action, known, cause)) return accept(...waiverEndEvents);
    const data = { ...state.whose, action, ...effectsOfFreedAdvances(state, action, now, dueAt) };
    return accept<AccountEvent>({ type: 'AdvancesFreed', data }, ...waiverEndEvents);
  },
});
