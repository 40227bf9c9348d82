import 'reflect-metadata';
import './app.module';
import { typeOfId } from './core/entities/entity-registry';
import { pageToConnection, pageRequest } from './core/lists/paging';
import { jointActions } from './features/joint-actions/joint-action.fields';
import type { Listed } from './features/joint-actions/kind';
import { kinds } from './features/joint-actions/kinds';

const action = (id: string, phase: string, since: number): Listed => ({ id, phase, since, title: id, clusterId: 'c' });

it('A search over all kinds of joint action finds an old match behind 1,500 newer ones that do not match', async () => {
  const closed = Array.from({ length: 1_500 }, (_, at) => action(`purchase_${at}`, 'CLOSED', 2_000 - at));
  const all = [...closed, action('purchase_old', 'ORDERED', 400), action('asset_older', 'AVAILABLE', 300)];
  for (const { type, list } of kinds()) {
    const its = all.filter(({ id }) => typeOfId(id) === type);
    jest.spyOn(list, 'answer').mockImplementation((_viewer, asked) => {
      const { first, after = Infinity } = pageRequest(asked);
      const rest = its.filter(({ since }) => since < after);
      return Promise.resolve(pageToConnection({ entries: rest.slice(0, first), hasNextPage: rest.length > first }));
    });
  }
  const coordinator = { roles: ['COORDINATOR'] } as never;
  const { nodes } = await jointActions.answer(coordinator, { first: 5, stages: ['RUNNING'] }, {} as never);
  expect(nodes.map(({ id }) => id)).toEqual(['purchase_old', 'asset_older']);
});
