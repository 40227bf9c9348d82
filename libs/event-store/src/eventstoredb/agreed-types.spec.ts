import type { StoredEvent } from '@jointly/kernel';
import { NotReadableYet } from '../errors';
import { AgreedTypes, type TypesRecord, type TypesRecords } from './agreed-types';

const place = { association: 'a', stream: 's', revision: 0, eventId: 'e', occurredAt: 'then', recordedAt: 'now' };
const eventOf = (type: string, note = '') =>
  ({ ...place, type, schemaVersion: 1, data: { note }, metadata: {} }) as unknown as StoredEvent;

/** The stream beside the log, in memory, with running servers that can't read some types. */
class Stream implements TypesRecords {
  readonly records: TypesRecord[] = [];

  constructor(private readonly unreadable: readonly string[] = []) {}

  read(from: number) {
    return Promise.resolve(this.records.slice(from));
  }

  append(next: number, record: TypesRecord) {
    if (next !== this.records.length) return Promise.resolve(false);
    this.records.push(record);
    const names = record.names.filter((name) => this.unreadable.includes(name));
    if (record.type === 'TypesProposed' && names.length > 0) this.records.push({ type: 'TypesRejected', names });
    return Promise.resolve(true);
  }
}

/** @param patience the milliseconds in which servers reject what they can't read */
async function open(stream: Stream, patience: number): Promise<AgreedTypes> {
  const types = new AgreedTypes(stream, patience, ({ data }) => (data['note'] === 'new meaning' ? ['New.v1'] : []));
  await types.begin(['Old.v1']);
  return types;
}

it('the first server on a log may write its event types without waiting for other servers to agree', async () => {
  const stream = new Stream();
  const types = await open(stream, 60_000);
  await types.require([eventOf('Old')]);
  expect(stream.records).toHaveLength(1);
});

it('if two servers propose different new event types at once, both types are recorded as agreed', async () => {
  const stream = new Stream();
  const servers = [await open(stream, 20), await open(stream, 20)];
  await Promise.all([servers[0]!.require([eventOf('New')]), servers[1]!.require([eventOf('Newer')])]);
  const agreed = stream.records.flatMap(({ type, names }) => (type === 'TypesAgreed' ? names : []));
  expect(agreed.sort()).toEqual(['New.v1', 'Newer.v1', 'Old.v1']);
});

it('a server that can’t read an event type blocks writing that type, and no other', async () => {
  const stream = new Stream(['New.v1']);
  const types = await open(stream, 60_000);
  await expect(types.require([eventOf('New')])).rejects.toThrow(NotReadableYet);
  await types.require([eventOf('Old')]);
  await expect(types.require([eventOf('New')])).rejects.toThrow(NotReadableYet);
  // Repeated commands do not ask again each time.
  expect(stream.records).toHaveLength(3);
});

it('an event of an old type is refused if it implies a type that a server can’t read', async () => {
  const types = await open(new Stream(['New.v1']), 60_000);
  await expect(types.require([eventOf('Old', 'new meaning')])).rejects.toThrow(NotReadableYet);
});

it('an append that would be compressed is refused while a server runs that can’t read it', async () => {
  const long = [eventOf('Old', 'x'.repeat(1_000_000))];
  const types = await open(new Stream(['compression']), 60_000);
  await expect(types.require(long)).rejects.toThrow(NotReadableYet);
  await types.require([eventOf('Old')]);
  await (await open(new Stream(), 20)).require(long);
});

it('a new event type can be written once the last server that can’t read it has stopped', async () => {
  const older = ['New.v1'];
  const stream = new Stream(older);
  const types = await open(stream, 100);
  const prepared = types.prepare(['Old.v1', 'New.v1']);
  await expect(types.require([eventOf('New')])).rejects.toThrow(NotReadableYet);
  older.length = 0;
  await prepared;
  const { length } = stream.records;
  await types.require([eventOf('New')]);
  expect(stream.records).toHaveLength(length);
});
