import { memberId, SplitStory } from '@jointly/domain/testing';
import { daysAfter } from '@jointly/kernel';
import type { TaskSearch } from '../joint-actions/tasks';
import { findSharesToConfirm } from './tasks';

it('A member is asked about its share for as long as closures extend its time to object', async () => {
  const story = new SplitStory();
  story.splits();
  story.approves();
  const day = (count: number) => daysAfter(story.world.now, count);
  const closed = (from: number, until: number) => ({ from: day(from), until: day(until) });
  const recordedActions = {
    partsToConfirmFrom: (firstDay: string) => (firstDay <= day(0) ? story.record.current!.parts : []),
  };
  for (const [closures, lastDay] of [
    [undefined, 89],
    [[closed(10, 20)], 89],
    [[closed(80, 200)], 206],
    [[closed(80, 200), closed(203, 400)], 406],
  ] as const) {
    const load = () => Promise.resolve({ state: { closures } });
    const findTasks = (today: number) => {
      const models = { recordedActions, load, clock: { now: () => day(today) } };
      return findSharesToConfirm({ own: [memberId(2)], models } as unknown as TaskSearch);
    };
    expect(await findTasks(lastDay)).toHaveLength(1);
    expect(await findTasks(lastDay + 1)).toEqual([]);
  }
});
