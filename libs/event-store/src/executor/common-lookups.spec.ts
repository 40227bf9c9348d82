import { EventRegistry, instant, type PersonId } from '@jointly/kernel';
import { openMemoryEventStore } from '../testing/memory-event-store';
import { CommandExecutor } from './executor';
import { jar, jarEvents, plainSealer, shelf, village } from './jar.fixture';

it('An event gets the executor’s common lookups beside its own', async () => {
  const executor = new CommandExecutor({
    store: openMemoryEventStore({ clock: 'controlled' }),
    clock: { kind: 'controlled', now: () => instant('2026-05-01T00:00:00Z') },
    registry: new EventRegistry(jarEvents),
    aggregates: [jar(2), shelf],
    sealer: plainSealer,
    commonLookups: { resultsVersion: 6 },
  });
  const sender = { association: village, actor: 'amina' as PersonId, idempotencyKey: 'coin' };
  const { events } = await executor.execute({ ...sender, type: 'AddCoin', data: { jar: 'a', value: 1 } });
  expect(events[0]?.metadata.lookups).toMatchObject({ resultsVersion: 6, sent: {} });
});
