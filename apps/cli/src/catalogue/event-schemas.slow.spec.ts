import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv from 'ajv/dist/2020';
import { allEvents } from '@jointly/domain';
import { EventRegistry, leafBody, type StoredEvent } from '@jointly/kernel';
import { eventSchemas } from './event-schemas';

const root = join(__dirname, '../../../..');
const text = readFileSync(join(root, 'docs/event-schemas.json'), 'utf8');
const schema = JSON.parse(text) as {
  readonly $defs: Readonly<Record<string, unknown>>;
};
const { $defs: published } = schema;

describe('docs/event-schemas.json', () => {
  it('matches the current event schemas (if it does not: npm run generated)', () => {
    const { $defs: today } = JSON.parse(JSON.stringify(eventSchemas(new EventRegistry(allEvents).all()))) as {
      readonly $defs: object;
    };
    expect(published).toMatchObject(today);
  });

  it('has short lines, so that changes to different events merge', () => {
    expect(text.split('\n').filter((line) => line.length > 400)).toEqual([]);
  });

  it('has a schema for every event version in test/storage/golden-events', () => {
    const written = readdirSync(join(root, 'test/storage/golden-events')).flatMap(
      (file) => /^(\w+\.v\d+)\.json$/.exec(file)?.[1] ?? [],
    );
    expect(Object.keys(published).sort()).toEqual(['SealedField', ...written].sort());
  });

  it('is one schema that accepts every valid event and nothing else', () => {
    const fits = new Ajv({ strict: false, validateFormats: false }).compile(schema);
    const events = Object.keys(published).filter((name) => name !== 'SealedField');
    const read = (name: string) =>
      JSON.parse(readFileSync(join(root, `test/storage/golden-events/${name}.json`), 'utf8')) as StoredEvent;
    const leafOf = (event: StoredEvent) => JSON.parse(leafBody(event)) as unknown;
    expect(events.filter((name) => !fits(leafOf(read(name))))).toEqual([]);
    const demand = read('DemandRegistered.v1');
    for (const change of [{ type: 'DemandLost' }, { schemaVersion: 2 }, { data: { ...demand.data, price: '1' } }])
      expect(fits(leafOf({ ...demand, ...change }))).toBe(false);
  });
});
