import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { stuck } from './stuck.queries';
import { toDo } from './to-do.queries';

it('The list of stuck tasks checks only the 50 officers who have had their roles longest', async () => {
  const officers = Array.from({ length: 60 }, (_, place) => `person_${place}`);
  const within = () => Promise.resolve({ seesTotals: true });
  const viewer = { seesTotals: true, person: officers[0], officers, within } as unknown as Viewer;
  const models = {
    load: () => Promise.resolve({ state: { status: 'ACTIVE', grants: [] } }),
    clock: { now: () => '2026-01-05T09:00:00.000Z' },
    proposals: { byIds: () => Promise.resolve([{ proposedAt: '2026-01-04T09:00:00.000Z' }]) },
    history: { lastAbout: () => Promise.resolve(undefined) },
  } as unknown as ReadModels;
  jest.spyOn(toDo, 'answer').mockResolvedValue([{ command: 'closeDemand', dueAt: null, subjectId: 'purchase_1' }]);
  const [task] = await stuck.answer(viewer, {}, models);
  expect(task!.personIds).toEqual(officers.slice(1, 51));
});
