// A member with a good payment record may order up to an allowance without paying ahead. The amount that it need not
// pay ahead for one joint action is a waiver. The allowance depends on two things that no posting shows: open waivers,
// and bills that a prepayment covered in full. With these commands, the system records both on the account.
import { accept, money, streamId, type EnterpriseId, type StreamState } from '@jointly/kernel';
import { sharingOutStream } from '../../framework/streams';
import type { AccountEvent, Action } from '../events';
import type { PoolTotalsState } from '../pool';
import type { OpenAccount } from '../state/account';
import type { Waivers } from '../rules/waiver';
import { systemCommand } from './system-command';

/** The pool adds up the income and costs of the joint action. Its state also says whether the joint action is over. */
export type PoolLookups = { readonly pool: StreamState<PoolTotalsState> };

export const isOver = ({ pool }: PoolLookups): boolean => pool.state.status === 'OPEN' && pool.state.isOver === true;

/**
 * Returns the event that sets the account's waiver for a joint action, or no event if the amount is unchanged. The
 * event reports the waiver to the pool in `takings`. So the pool knows whose waivers to end when the joint action is
 * over.
 */
export function waiverEvents(account: OpenAccount, { kind, id }: Action, minor: number): AccountEvent[] {
  if ((account.waivers?.get(id) ?? 0) === minor) return [];
  const waiver = { action: { kind, id }, amount: money(minor, account.currency) };
  return [{ type: 'WaiverChanged', data: { ...account.whose, ...waiver, takings: [{ ...waiver, of: 'waiver' }] } }];
}

type ActionLookups = PoolLookups & { readonly action: StreamState<{ readonly waivers?: Waivers }> };

export const NoteWaiver = systemCommand({
  type: 'NoteWaiver',
  description: 'The system records the cost of a joint action that a member need not pay ahead, as it is at present.',
  lookups: ({ association, data: { action } }) => ({
    action: streamId(action.kind, association, action.id),
    pool: sharingOutStream(association, action.id),
  }),
  decide: ({ data: { party, action } }, state, known: ActionLookups) => {
    if (state.status !== 'OPEN') return accept();
    const waivedAmount = isOver(known) ? 0 : (known.action.state.waivers?.get(party.id as EnterpriseId) ?? 0);
    return accept(...waiverEvents(state, action, waivedAmount));
  },
});

export const NotePrepaidBill = systemCommand({
  type: 'NotePrepaidBill',
  description:
    'The system records that a member’s prepayment covered its whole bill, so that it counts for the allowance.',
  decide: ({ data: { action } }, state) => {
    if (state.status === 'ABSENT' || state.prepaidBills?.has(action.id)) return accept();
    const wholeAction = { kind: action.kind, id: action.id };
    return accept({ type: 'PrepaymentBilled', data: { ...state.whose, action: wholeAction } });
  },
});
