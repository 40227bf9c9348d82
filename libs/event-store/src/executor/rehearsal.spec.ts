import { EventRegistry, instant, type PersonId } from '@jointly/kernel';
import { openMemoryEventStore } from '../testing/memory-event-store';
import { CommandExecutor } from './executor';
import { jar, jarEvents, jarStream, plainSealer, shelf, village } from './jar.fixture';

const amina = 'amina' as PersonId;

async function openVillage(limit = 2) {
  const store = openMemoryEventStore({ clock: 'controlled' });
  const clock = { kind: 'controlled' as const, now: () => instant('2026-05-01T00:00:00Z') };
  const registry = new EventRegistry(jarEvents);
  const sealed: string[] = [];
  const sealer = { ...plainSealer, seal: (_: unknown, data: never) => (sealed.push('a field'), data) };
  const aggregates = [jar(limit), shelf];
  const executor = new CommandExecutor({ store, registry, aggregates, sealer, clock });
  return { executor, sealed, before: await store.head(), head: () => store.head() };
}

const request = (type: string, idempotencyKey: string, data: object) => ({
  type,
  association: village,
  actor: amina,
  idempotencyKey,
  data: { ...data },
});
const coin = (key: string) => request('AddCoin', key, { jar: 'a', value: 1 });

describe('A rehearsal (dry run) of commands', () => {
  it('decides each command on the results of the earlier ones, and writes nothing', async () => {
    const { executor, sealed, before, head } = await openVillage();
    const { execute } = executor.rehearsal();
    const answers = [await execute(coin('a')), await execute(coin('b')), await execute(coin('c'))];
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([undefined, undefined, 'FULL']);
    expect([sealed, await head()]).toEqual([[], before]);
    expect((await executor.load(jarStream('a'))).state).toMatchObject({ coins: 0 });
  });

  it('uses the rehearsed state of other streams in its lookups', async () => {
    const { execute } = (await openVillage()).executor.rehearsal();
    await execute(request('NameShelf', 'n', { keeper: 'baraka' }));
    expect((await execute(coin('a'))).refusal?.code).toBe('NOT_THE_KEEPER');
  });

  it('reports an already executed command as repeated, with its real command id', async () => {
    const { executor } = await openVillage(1);
    const done = await executor.execute(coin('a'));
    const again = await executor.rehearsal().execute(coin('a'));
    expect(again).toMatchObject({ commandId: done.commandId, repeated: true });
    expect(again.refusal).toBeUndefined();
  });
});
