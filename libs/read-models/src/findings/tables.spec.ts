import { range } from 'es-toolkit';
import { listObservedIds, observation, type Tables } from './tables';

function createTable() {
  const documents = new Map<string, object>();
  const get = (id: string) => documents.get(id);
  return { get, getOrThrow: get, put: (id: string, document: object) => documents.set(id, document) };
}

test('A new observation does not write the ids of all earlier ones again', () => {
  const tables = { observed: createTable(), observedIds: createTable() } as unknown as Tables;
  const ids = range(101).map(String);
  for (const id of [...ids, ...ids]) observation(tables, 'paper', id).put({ sha256: id, uses: [] });
  expect(tables.observedIds.get('paper')?.ids).toEqual(['100']);
  expect(listObservedIds(tables, 'paper')).toEqual(ids);
});
