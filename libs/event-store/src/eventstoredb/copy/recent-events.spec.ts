import type { Connection } from '../client/connection';
import type { Recorded } from '../client/wire-event';
import { RecentEvents } from './recent-events';

/** Three events, the newest first. */
const logOf = (ids: string[], writtenOn: string) =>
  ids.map((id, index) => {
    const position = { commit: BigInt(3 - index) };
    return { id, streamId: 'bulkPurchase-kaffa.sesame', created: new Date(writtenOn), position } as Recorded;
  });

it.each([
  ['another command', ['z', 'y', 'a']],
  ['a repeated command, whose event has the same id and position', ['c', 'y', 'a']],
])('the recent events are read again if a restored log ends with %s', async (_, ids) => {
  let log = logOf(['c', 'b', 'a'], '2026-05-01');
  const recentEvents = new RecentEvents({
    readAt: async () => log[0],
    readBackwards: async (before: bigint, _count: number, onEvent: (event: Recorded) => void) =>
      log.filter(({ position }) => position && position.commit < before).forEach(onEvent),
  } as unknown as Connection);
  expect(await recentEvents.through(3n)).toEqual(log);
  log = logOf(ids, '2026-05-02');
  expect(await recentEvents.through(3n)).toEqual(log);
});
