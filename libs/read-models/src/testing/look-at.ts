import { hash } from 'node:crypto';
import { copyFileSync, linkSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TSchema } from '@sinclair/typebox';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { allEvents } from '@jointly/domain';
import { testAssociation, type World } from '@jointly/domain/testing';
import { EventRegistry, parseStreamId, type JsonObject, type JsonValue, type SealedField } from '@jointly/kernel';
import { projectionPath, rebuildProjections, type AnyProjection } from '@jointly/projections';
import { openReadModels, readModels, type ReadModelFiles, type ReadModels } from '../read-models';

export const registry = new EventRegistry(allEvents);

/** A sealed field for tests. Its text is readable, so that tests can check which one it is. */
export const sealed = (text: string): SealedField => ({
  v: 1,
  keyId: 'key',
  fieldKeyId: 'key',
  path: '/name',
  schemaVersion: 1,
  nonce: 'bm9uY2Vub25jZQ',
  ciphertext: text,
});

/** The events of a test's world in the form in which the executor writes them. */
export async function logOf({ log }: World) {
  const store = openMemoryEventStore({ clock: 'controlled' });
  for (const event of log) {
    const { version: schemaVersion, schema } = registry.definition(event.type);
    const stored = { ...event, schemaVersion, data: seal(schema, event.data) as JsonObject };
    await store.append({ stream: event.stream, expected: event.revision - 1, events: [stored] });
  }
  return store;
}

function seal(schema: TSchema, value: JsonValue): JsonValue {
  if (schema['sealed']) return sealed(value as string);
  const fields = schema['properties'] as Record<string, TSchema> | undefined;
  if (!fields) return value;
  const sealField = ([name, field]: [string, JsonValue]) => [name, fields[name] ? seal(fields[name], field) : field];
  return Object.fromEntries(Object.entries(value as JsonObject).map(sealField)) as JsonObject;
}

/** The files that were built so far, by a hash of the read model's name and of the events that it follows. */
const builtFiles = new Map<string, string>();

/** Windows allows a file only 1,024 names. */
const reuseFile = process.platform === 'win32' ? copyFileSync : linkSync;

/** Stories differ in few read models, and creating tables is slow. So a file with the same events is used again. */
async function buildReadModels(world: World, directory: string): Promise<void> {
  const events = world.log.map((event, index) => ({
    category: parseStreamId(event.stream).category,
    digest: hash('sha256', JSON.stringify([index, event])),
  }));
  const missing = new Map<string, AnyProjection>();
  for (const model of readModels) {
    const followed = events.filter(({ category }) => model.categories.includes(category));
    const key = hash('sha256', model.name + followed.map(({ digest }) => digest).join());
    const built = builtFiles.get(key);
    if (built) reuseFile(built, projectionPath(directory, model));
    else missing.set(key, model);
  }
  if (missing.size === 0) return;
  await rebuildProjections({ feed: await logOf(world), registry, directory, projections: [...missing.values()] });
  for (const [key, model] of missing) builtFiles.set(key, projectionPath(directory, model));
}

/** Builds the read models from all events of a story, and passes them to `look`. */
export async function lookAt<Answer>(
  { world }: { readonly world: World },
  look: (models: ReadModels, files: ReadModelFiles) => Promise<Answer>,
): Promise<Answer> {
  const directory = temporaryDirectory();
  await buildReadModels(world, directory);
  // The position never changes, since no more events follow. So cached answers stay valid.
  const files = openReadModels(directory, { position: () => 0n });
  try {
    return await look(files.of(testAssociation), files);
  } finally {
    await files.close();
  }
}

/** A new directory, which is removed after all tests. */
export const temporaryDirectory = (): string => mkdtempSync(join(tmpdir(), 'read-models-'));
