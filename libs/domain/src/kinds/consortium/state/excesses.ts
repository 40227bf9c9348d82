// Expenses above the officers' limit, and what meetings said about them.
import { OrderedMap } from 'immutable';
import { sumMoney } from '@jointly/kernel';
import type { Motion, RecordedConsortiumEvent } from '../events';
import type { ExcessStatus } from '../events/enums';
import type { Consortium, Excess } from './consortium';

/** An excess waits again if its meeting is called off or has no quorum. */
function statusOf({ meetings }: Consortium, { meetingId = '' }: Excess): ExcessStatus {
  const item = meetings.get(meetingId)?.items.find(({ motion }) => motion.subject === 'APPROVE_EXCESS');
  if (!item || item.result?.outcome === 'NO_QUORUM') return 'WAITING';
  if (!item.result) return 'ON_AGENDA';
  return item.result.outcome === 'PASSED' ? 'APPROVED' : 'NOT_APPROVED';
}

/** The excesses whose expenses stand, the oldest first. */
export const listExcesses = (consortium: Consortium) =>
  [...(consortium.excesses ?? [])]
    .filter(([, { isWithdrawn }]) => !isWithdrawn)
    .map(([itemId, excess]) => ({ itemId, ...excess, status: statusOf(consortium, excess) }));

/** The item that the next agenda gets, if any excess waits. */
export function excessMotions(consortium: Consortium): Motion[] {
  const amounts = listExcesses(consortium).flatMap(({ status, amount }) => (status === 'WAITING' ? amount : []));
  return amounts.length === 0 ? [] : [{ subject: 'APPROVE_EXCESS', amount: sumMoney(amounts, consortium.currency) }];
}

/** Puts the waiting excesses before a meeting that is about to be called with them. */
export function withExcessesOnAgenda(
  consortium: Consortium,
  { meetingId, items }: RecordedConsortiumEvent<'MeetingCalled'>['data'],
): Consortium {
  if (!consortium.excesses || !items.some(({ motion }) => motion.subject === 'APPROVE_EXCESS')) return consortium;
  const excesses = consortium.excesses.map((excess) =>
    statusOf(consortium, excess) === 'WAITING' ? { ...excess, meetingId } : excess,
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
