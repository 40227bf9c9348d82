import { createSecretKey } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allCommands, allEvents } from '@jointly/domain';
import { EventRegistry, isSealed, leafBody, type RecordedEvent, type JsonObject, type StoredEvent } from '@jointly/kernel';
import { hashLeaf } from '@jointly/merkle';
import { createSealer, deriveSecrets, fieldKey, openField } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import { listConsequences } from './consequences';

// What logs out there hold, one file per event type and schema version. A new type or version adds a file and its leaf;
// those that are here never change again: whoever has to change one has broken every log.

const read = (file: string): unknown => JSON.parse(readFileSync(join(__dirname, file), 'utf8'));

const leaves = read('leaves.json') as Readonly<Record<string, string>>;
const consequences = read('consequences.json') as Readonly<Record<string, JsonObject>>;
const files = readdirSync(__dirname).filter((file) => /\.v\d+\.json$/.test(file));
const names = files.map((file) => file.replace(/\.json$/, ''));
const golden = (name: string): StoredEvent => read(`${name}.json`) as StoredEvent;

const registry = new EventRegistry(allEvents);
const definitions = registry.all();
const versions = definitions.flatMap(({ type, version }) =>
  Array.from({ length: version }, (_, index) => `${type}.v${index + 1}`),
);

/** The one that docs/log-format-vectors.json publishes with its first sealed field. */
const key = createSecretKey(Buffer.from(Array.from({ length: 32 }, (_, index) => 32 + index)));

/** The data with its seals opened, as the schemas describe it. */
function opened({ data, stream, eventId }: RecordedEvent): JsonObject {
  const open = (_key: string, value: unknown): unknown =>
    isSealed(value) ? openField(value, fieldKey(value, key, { stream, eventId }), { stream, eventId }) : value;
  return JSON.parse(JSON.stringify(data, open)) as JsonObject;
}

/** The paths of everything sealed in it, sorted. */
const sealedPaths = (data: unknown): string[] => {
  if (isSealed(data)) return [data.path];
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(sealedPaths).sort() : [];
};

const sealer = createSealer(new MemoryKeyStore(), deriveSecrets(Buffer.alloc(32, 1)));

describe("The golden events (stored samples of each event type)", () => {
  it('exist for every version of every event type, and for no unknown type', () => {
    expect(names.sort()).toEqual(versions.sort());
  });

  it.each(versions)('%s still has its recorded hash', (name) => {
    expect(hashLeaf(leafBody(golden(name))).toString('hex')).toBe(leaves[name]);
  });

  it.each(versions)("%s passes validation after it is upgraded to the current event version", (name) => {
    const event = golden(name);
    expect(name).toBe(`${event.type}.v${event.schemaVersion}`);
    const today = registry.upcast(event);
    registry.validate({ type: today.type, data: opened(today) });
  });

  // After a restore, processes send these commands again. Another input is refused, and that parks the process.
  it.each(versions)("%s still triggers the commands that are recorded for it", (name) => {
    expect(listConsequences(registry.upcast(golden(name)))).toEqual(consequences[name]);
  });

  it.each(versions)('%s names a known command, unless a deadline caused it', (name) => {
    const { command, commandId } = golden(name).metadata;
    expect(allCommands.some(({ type }) => type === command)).toBe(commandId !== undefined);
  });

  it.each(definitions.map((definition) => [`${definition.type}.v${definition.version}`, definition] as const))(
    '%s has the same fields encrypted as when it was recorded',
    (name, definition) => {
      const event = golden(name);
      const data = sealer.seal(definition, opened(event), event);
      expect(sealedPaths(data)).toEqual(sealedPaths(event.data));
    },
  );
});
