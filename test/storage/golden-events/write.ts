import { createSecretKey } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { allEvents } from '@jointly/domain';
import { EventRegistry, isSealed, leafBody, type StoredEvent } from '@jointly/kernel';
import { hashLeaf } from '@jointly/merkle';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import { listConsequences } from './consequences';

// Part of `npm run generated`. A new golden event is written by hand, in plain text, as a story's log has it: this seals
// what is personal in it, writes every leaf anew, and adds the commands that follow from a new event.

const folder = 'test/storage/golden-events';
const written = (file: string): string => `${folder}/${file}`;

/** The one that docs/log-format-vectors.json publishes with its first sealed field. */
const secret = createSecretKey(Buffer.from(Array.from({ length: 32 }, (_, index) => 32 + index)));
const store = Object.assign(new MemoryKeyStore(), { keyFor: () => ({ secret }) });
const sealer = createSealer(store, deriveSecrets(Buffer.alloc(32, 1)));
const registry = new EventRegistry(allEvents);

const holdsSeals = (value: unknown): boolean =>
  isSealed(value) || (typeof value === 'object' && value !== null && Object.values(value).some(holdsSeals));

function sealed(event: StoredEvent): StoredEvent {
  const definition = registry.all().find(({ type }) => type === event.type);
  if (!definition || definition.version !== event.schemaVersion || holdsSeals(event.data)) return event;
  return { ...event, data: sealer.seal(definition, event.data, event) };
}

const files = readdirSync(folder).filter((file) => /\.v\d+\.json$/.test(file));
const consequences = JSON.parse(readFileSync(written('consequences.json'), 'utf8')) as Record<string, object>;
const leaves = files.sort().map((file) => {
  const event = sealed(JSON.parse(readFileSync(written(file), 'utf8')) as StoredEvent);
  writeFileSync(written(file), `${JSON.stringify(event, null, 2)}\n`);
  const name = file.replace(/\.json$/, '');
  consequences[name] ??= listConsequences(registry.upcast(event));
  return [name, hashLeaf(leafBody(event)).toString('hex')];
});
writeFileSync(written('leaves.json'), `${JSON.stringify(Object.fromEntries(leaves), null, 2)}\n`);
writeFileSync(written('consequences.json'), `${JSON.stringify(consequences, null, 2)}\n`);
