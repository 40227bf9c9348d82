import { range } from 'es-toolkit';
import { PurchaseStory, testAssociation } from '@jointly/domain/testing';
import { defineProjection, openReadModel, projectionPath, rebuildProjections, rows } from '@jointly/projections';
import { openDatabase } from '@jointly/sqlite';
import { Reader } from '../reader';
import { logOf, lookAt, registry, temporaryDirectory } from '../testing/look-at';
import { readFactPages } from './fact-pages';
import { facts } from './projection';

const first = new PurchaseStory().charge();
const { world } = new PurchaseStory({}, first.world).charge();
const third = new PurchaseStory({}, world).charge();

async function readAll<Item>(pages: AsyncIterable<readonly Item[]>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const page of pages) items.push(...page);
  return items;
}

afterEach(() => jest.restoreAllMocks());

test('A demand reads and writes its part once, and touches no table of another indicator', async () => {
  const demands: number[][] = [];
  const fold: typeof facts.fold = (event, tables, states) => {
    const { participation, savings, reliability, memberships, partTotals } = tables;
    const reads = [participation, savings, reliability, memberships].map((table) => jest.spyOn(table, 'get'));
    const writes = [participation, partTotals].map((table) => jest.spyOn(table, 'put'));
    facts.fold(event, tables, states);
    if (event.type === 'DemandRegistered') demands.push([...reads, ...writes].map(({ mock }) => mock.calls.length));
    jest.restoreAllMocks();
  };
  const feed = await logOf(world);
  await rebuildProjections({ feed, registry, directory: temporaryDirectory(), projections: [{ ...facts, fold }] });
  expect(demands.at(-1)).toEqual([1, 0, 0, 0, 1, 0]);
});

test('The facts of several joint actions come in the order of their recording', () =>
  lookAt({ world }, async ({ indicators }) => {
    const ids = [third.id, first.id];
    const expected = (await readAll(indicators.facts())).filter(({ action }) => ids.includes(action.id));
    expect(expected).not.toEqual([]);
    expect(await readAll(indicators.facts({ action: ids }))).toEqual(expected);
  }));

test('Facts are not read from places that another association has taken meanwhile', async () => {
  const directory = temporaryDirectory();
  await rebuildProjections({ feed: await logOf(world), registry, directory, projections: [facts] });
  const file = openDatabase(projectionPath(directory, facts));
  const database = openReadModel(directory, facts);
  const afterEachQuery = () => file.exec(`UPDATE facts SET association = 'association_rival'`);
  const reader = new Reader(facts, database, testAssociation, undefined, afterEachQuery);
  expect(await readAll(readFactPages(reader, { action: [first.id] }, 0, world.log.length))).toEqual([]);
  await database.destroy();
  file.close();
});

test.each([0, 2_000, 4_001])('%i bodies are read in order, with one decoding for each page', async (count) => {
  const numbers = defineProjection({
    name: 'numbers',
    foldVersion: 1,
    categories: ['association'],
    tables: { list: rows<{ body: string }>({ columns: ['body'], indexes: [['association']] }) },
    fold({ type }, { list }) {
      if (type === 'AssociationFounded') for (const number of range(count)) list.append({ body: `${number}` });
    },
  });
  const directory = temporaryDirectory();
  await rebuildProjections({ feed: await logOf(world), registry, directory, projections: [numbers] });
  const database = openReadModel(directory, numbers);
  const parse = jest.spyOn(JSON, 'parse');
  expect(await readAll(new Reader(numbers, database, testAssociation).bodies('list', {}))).toEqual(range(count));
  expect(parse).toHaveBeenCalledTimes(Math.ceil(count / 2_000));
  await database.destroy();
});
