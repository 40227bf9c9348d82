import { CommandExecutor } from '@jointly/event-store';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { allAggregates, allEvents, newPersonId } from '@jointly/domain';
import {
  canonicalJson,
  EventRegistry,
  platform,
  systemActor,
  wallClock,
  type JsonObject,
  type StoredEvent,
} from '@jointly/kernel';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';

// Somebody who has a copy of the log, and perhaps the installation's secrets too, tries what people may have written.

function installation(logSecret = Buffer.alloc(32, 1)) {
  const keys = new MemoryKeyStore();
  const store = openMemoryEventStore({ clock: 'wall' });
  const sealer = createSealer(keys, deriveSecrets(logSecret));
  const registry = new EventRegistry(allEvents);
  const executor = new CommandExecutor({ store, registry, aggregates: allAggregates, sealer, clock: wallClock });
  const register = (idempotencyKey: string, data: JsonObject) =>
    executor.execute({ type: 'RegisterPerson', association: platform, actor: systemActor, idempotencyKey, data });
  return { keys, store, sealer, register };
}

const almaz = { name: 'Almaz Bekele', phone: '+251911000007' };
const names = ['Abebe Kebede', 'Almaz Bekele', 'Hawi Tolosa'];
const phones = Array.from({ length: 20 }, (_, index) => `+2519110000${String(index).padStart(2, '0')}`);
const guesses = names.flatMap((name) => phones.map((phone) => ({ name, phone })));

describe('After a person is erased', () => {
  it('their data can’t be confirmed by guessing, even with the log, its secret and all other keys', async () => {
    const { keys, store, sealer, register } = installation();
    const { commandId, stream } = await register('k', almaz);
    const events: StoredEvent[] = [];
    for await (const page of store.readStream(stream)) events.push(...page);
    const [{ data, metadata }] = events as [StoredEvent];
    const asked = { type: 'RegisterPerson', association: platform, actor: systemActor, occurredAt: null };
    const found = (left: JsonObject[]) =>
      guesses.filter(
        (guess) => sealer.fingerprint(canonicalJson({ ...asked, data: guess }), left) === metadata.commandFingerprint,
      );
    expect(found([data])).toEqual([almaz]);
    keys.destroy(platform, newPersonId(commandId));
    expect([...found([data]), ...found([])]).toEqual([]);
  });

  it('a repeat of the request that registered them is still recognised as a repeat', async () => {
    const { keys, register } = installation();
    const first = await register('k', almaz);
    expect(await register('k', almaz)).toMatchObject({ repeated: true, revision: first.revision });
    expect((await register('k', { ...almaz, name: 'Hawi' })).refusal?.code).toBe('IDEMPOTENCY_KEY_REUSED');
    keys.destroy(platform, newPersonId(first.commandId));
    const again = await register('k', almaz);
    expect(again).toMatchObject({ repeated: true, commandId: first.commandId });
    expect(again.refusal).toBeUndefined();
  });
});

it('the log alone does not reveal an idempotency key to a dictionary search', async () => {
  // Whatever follows from what stands in the log and a word is the same in every installation.
  const one = installation();
  const other = installation(Buffer.alloc(32, 2));
  const ids = await Promise.all([one, other].map(async ({ register }) => (await register('berhanu', almaz)).commandId));
  expect(ids[0]).not.toBe(ids[1]);
  expect((await one.register('berhanu', almaz)).commandId).toBe(ids[0]);
});
