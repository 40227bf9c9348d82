// An excess is the part of an expense that is above the officers' limit. It goes onto the next agenda, where the
// members approve it or not.
import { OrderedMap } from 'immutable';
import { sumMoney } from '@jointly/kernel';
import type { Motion, RecordedConsortiumEvent } from '../events';
import type { ExcessStatus } from '../events/enums';
import type { Consortium, Excess } from './consortium';

/** Derives an excess's status from its meeting. It waits again if that meeting is called off or has no quorum. */
function findExcessStatus({ meetings }: Consortium, { meetingId = '' }: Excess): ExcessStatus {
  const item = meetings.get(meetingId)?.items.find(({ motion }) => motion.subject === 'APPROVE_EXCESS');
  if (!item || item.result?.outcome === 'NO_QUORUM') return 'WAITING';
  if (!item.result) return 'ON_AGENDA';
  return item.result.outcome === 'PASSED' ? 'APPROVED' : 'NOT_APPROVED';
}

/** Lists the excesses whose expenses were not reversed, the oldest first. */
export const listExcesses = (consortium: Consortium) =>
  [...(consortium.excesses ?? [])]
    .filter(([, { isWithdrawn }]) => !isWithdrawn)
    .map(([itemId, excess]) => ({ itemId, ...excess, status: findExcessStatus(consortium, excess) }));

/** Returns one motion to approve the sum of all waiting excesses, or no motion if none waits. */
export function excessMotions(consortium: Consortium): Motion[] {
  const waitingExcesses = listExcesses(consortium).filter(({ status }) => status === 'WAITING');
  const amounts = waitingExcesses.map(({ amount }) => amount);
  return amounts.length === 0 ? [] : [{ subject: 'APPROVE_EXCESS', amount: sumMoney(amounts, consortium.currency) }];
}

/** Assigns the waiting excesses to a new meeting, if its agenda has the motion to approve them. */
export function withExcessesOnAgenda(
  consortium: Consortium,
  { meetingId, items }: RecordedConsortiumEvent<'MeetingCalled'>['data'],
): Consortium {
  if (!consortium.excesses || !items.some(({ motion }) => motion.subject === 'APPROVE_EXCESS')) return consortium;
  const excesses = consortium.excesses.map((excess) =>
    findExcessStatus(consortium, excess) === 'WAITING' ? { ...excess, meetingId } : excess,
  );
  return { ...consortium, excesses };
}

export const withExcess = (
  { excesses = OrderedMap(), ...consortium }: Consortium,
  itemId: string,
  excess: Excess,
): Consortium => ({ ...consortium, excesses: excesses.set(itemId, excess) });

export function withoutExcess(consortium: Consortium, itemId: string): Consortium {
  const excess = consortium.excesses?.get(itemId);
  return excess ? withExcess(consortium, itemId, { ...excess, isWithdrawn: true }) : consortium;
}
