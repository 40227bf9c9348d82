// An excess is the part of an expense that is above the officers' limit. It goes onto the next agenda, where the
// members approve it or not.
import { OrderedMap } from 'immutable';
import { sumMoney } from '@jointly/kernel';
import type { Motion, RecordedConsortiumEvent } from '../events';
import type { ExcessStatus } from '../events/enums';
import type { Consortium, Excess } from './consortium';

/** An excess waits again if its meeting is called off or has no quorum. */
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

/** The item that the next agenda gets, if any excess waits. */
export function excessMotions(consortium: Consortium): Motion[] {
  const waiting = listExcesses(consortium).filter(({ status }) => status === 'WAITING');
  const amounts = waiting.map(({ amount }) => amount);
  return amounts.length === 0 ? [] : [{ subject: 'APPROVE_EXCESS', amount: sumMoney(amounts, consortium.currency) }];
}

/** Puts the waiting excesses before a meeting that is about to be called with them. */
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
