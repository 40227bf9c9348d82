import { createSecretKey } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { allEvents } from '@jointly/domain';
import { EventRegistry, isSealed, leafBody, type StoredEvent } from '@jointly/kernel';
import { hashLeaf } from '@jointly/merkle';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import { listConsequences } from './consequences';

// Part of `npm run generated`. A golden event is a stored sample of an event type, which every later version must read.
// A new one is written by hand, in plain text. This script encrypts its personal fields, and records the commands that
// follow from it in consequences.json. It also writes the hash of every golden event to leaves.json.

const folder = 'test/storage/golden-events';
const pathOf = (file: string): string => `${folder}/${file}`;

/** The key that docs/log-format-vectors.json publishes with its first sealed field. */
const secret = createSecretKey(Buffer.from(Array.from({ length: 32 }, (_, index) => 32 + index)));
const store = Object.assign(new MemoryKeyStore(), { keyFor: () => ({ secret }) });
const sealer = createSealer(store, deriveSecrets(Buffer.alloc(32, 1)));
const registry = new EventRegistry(allEvents);

const holdsSeals = (value: unknown): boolean =>
  isSealed(value) || (typeof value === 'object' && value !== null && Object.values(value).some(holdsSeals));

function sealIfPlain(event: StoredEvent): StoredEvent {
  const definition = registry.all().find(({ type }) => type === event.type);
  if (!definition || definition.version !== event.schemaVersion || holdsSeals(event.data)) return event;
  return { ...event, data: sealer.seal(definition, event.data, event) };
}

const files = readdirSync(folder).filter((file) => /\.v\d+\.json$/.test(file));
const consequences = JSON.parse(readFileSync(pathOf('consequences.json'), 'utf8')) as Record<string, object>;
const leaves = files.sort().map((file) => {
  const event = sealIfPlain(JSON.parse(readFileSync(pathOf(file), 'utf8')) as StoredEvent);
  writeFileSync(pathOf(file), `${JSON.stringify(event, null, 2)}\n`);
  const name = file.replace(/\.json$/, '');
  consequences[name] ??= listConsequences(registry.upcast(event));
  return [name, hashLeaf(leafBody(event)).toString('hex')];
});
writeFileSync(pathOf('leaves.json'), `${JSON.stringify(Object.fromEntries(leaves), null, 2)}\n`);
writeFileSync(pathOf('consequences.json'), `${JSON.stringify(consequences, null, 2)}\n`);
