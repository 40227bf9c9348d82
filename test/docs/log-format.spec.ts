import { createHash, createSecretKey } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  canonicalJson,
  commandId,
  deadlineEventId,
  eventId,
  leafBody,
  NotCanonical,
  type AssociationId,
  type CommandId,
  type JsonObject,
  type JsonValue,
  type PersonId,
  type SealedField,
  type SealPlace,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { createSealer, deriveSecrets, fieldKey, keyIdOf, openField, sealValue, type DataKey } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import { parseNoteKey, readCheckpoint, readExport, UntrustedNote, Verification } from '@jointly/audit';
import { emptyFrontier, withLeaf, hashLeaf, leafParts, calculateTreeRoot } from '@jointly/merkle';

/** What docs/reference/log-format.md publishes, made by an implementation in another language. Logs hang on it: it never changes. */
interface Vectors {
  readonly canonicalJson: readonly { readonly name: string; readonly value: JsonValue; readonly text: string }[];
  readonly refused: readonly { readonly name: string; readonly json: string }[];
  readonly leaves: readonly {
    readonly name: string;
    readonly event: StoredEvent;
    readonly place: string;
    readonly rest: string;
    readonly leaf: string;
  }[];
  readonly tree: { readonly leaves: readonly string[]; readonly roots: readonly string[] };
  readonly eventIds: readonly { readonly of: readonly [string, string, string, string?]; readonly eventId: string }[];
  readonly keyIds: readonly { readonly key: string; readonly keyId: string }[];
  readonly sealedFields: readonly {
    readonly name: string;
    readonly key: string;
    readonly fieldKey: string;
    readonly place: SealPlace;
    readonly plain: JsonValue;
    readonly envelope: SealedField;
  }[];
  readonly checkpoint: { readonly key: string; readonly note: string; readonly size: number; readonly root: string };
  readonly export: readonly string[];
  readonly commands: {
    readonly logSecret: string;
    readonly ids: readonly { readonly of: Readonly<Record<string, string>>; readonly commandId: string }[];
    readonly fingerprints: readonly {
      readonly input: JsonObject;
      readonly keys: readonly string[];
      readonly fingerprint: string;
    }[];
  };
}

const page = join(__dirname, '../../docs/log-format-vectors.json');
const vectors = JSON.parse(readFileSync(page, 'utf8')) as Vectors;
const { commands, tree } = vectors;
const bytes = (text: string): Buffer => Buffer.from(text, 'base64url');
const hex = (hash: Uint8Array): string => Buffer.from(hash).toString('hex');
const keyOf = (key: string): DataKey['secret'] => createSecretKey(bytes(key));

describe('The code matches the published test vectors of the log format for', () => {
  it.each(vectors.canonicalJson)('canonical JSON: $name', ({ value, text }) => {
    expect(canonicalJson(value)).toBe(text);
  });

  it.each(vectors.refused)('JSON that is refused as not canonical: $name', ({ json }) => {
    expect(() => canonicalJson(JSON.parse(json))).toThrow(NotCanonical);
  });

  it.each(vectors.leaves)('the leaf of $name', ({ event, place, rest, leaf }) => {
    expect(leafParts(leafBody(event))).toEqual([place, rest]);
    expect(hex(hashLeaf(leafBody(event)))).toBe(leaf);
  });

  it('the root of a tree of every size', () => {
    let grown = emptyFrontier;
    expect(tree.roots[0]).toBe(createHash('sha256').digest('hex'));
    for (const [index, leaf] of tree.leaves.entries()) {
      grown = withLeaf(grown, Buffer.from(leaf, 'hex'));
      expect(hex(calculateTreeRoot(grown))).toBe(tree.roots[index + 1]);
    }
  });

  it.each(vectors.eventIds)('the id of an event: $eventId', ({ of: [kind, first, second, due], eventId: id }) => {
    const derived =
      kind === 'event' ? eventId(first as CommandId, Number(second)) : deadlineEventId(first as StreamId, second, due!);
    expect(derived).toBe(id);
  });

  it.each(vectors.keyIds)('the id of a key: $keyId', ({ key, keyId }) => {
    expect(keyIdOf(keyOf(key))).toBe(keyId);
  });

  it.each(vectors.sealedFields)('a sealed field: $name', ({ key, fieldKey: own, place, plain, envelope }) => {
    expect(fieldKey(envelope, keyOf(key), place).export()).toEqual(bytes(own));
    expect(openField(envelope, keyOf(own), place)).toEqual(plain);
    const sealing = { ...envelope, secret: keyOf(key), place };
    expect(sealValue(plain, sealing, bytes(envelope.nonce))).toEqual(envelope);
  });

  it('a checkpoint', () => {
    const { key, note, size, root } = vectors.checkpoint;
    const read = readCheckpoint(note, parseNoteKey(key));
    expect([read.size, hex(read.root)]).toEqual([size, root]);
    expect(() => readCheckpoint(note.replace('\n2\n', '\n3\n'), parseNoteKey(key))).toThrow(UntrustedNote);
  });

  it('an export: an event, its name, one that is hidden, and a checkpoint', async () => {
    const verification = new Verification([], [], parseNoteKey(vectors.checkpoint.key));
    const names: string[] = [];
    for await (const evidence of readExport(vectors.export)) {
      if (evidence.is === 'opened') names.push(evidence.name);
      verification.take(evidence);
    }
    expect(verification.verdict()).toMatchObject({ faults: [], associations: [{ events: 2, hidden: 1 }] });
    expect(names).toEqual(['Almaz Bekele']);
  });

  it.each(commands.ids)('the id of a command: $commandId', ({ of, commandId: id }) => {
    const { association, actor, operation, idempotencyKey, thing } = of;
    const { hash } = deriveSecrets(bytes(commands.logSecret));
    expect(commandId(hash, association as AssociationId, actor as PersonId, operation!, idempotencyKey!, thing)).toBe(
      id,
    );
  });

  it.each(commands.fingerprints)('the fingerprint of a command: $fingerprint', ({ input, keys, fingerprint }) => {
    const known = keys.map((key): DataKey => ({ id: keyIdOf(keyOf(key)), secret: keyOf(key) }));
    const store = new MemoryKeyStore();
    store.find = (id) => known.find((key) => key.id === id)!;
    const left = vectors.sealedFields
      .filter(({ key }) => keys.includes(key))
      .map(({ envelope }): JsonObject => ({ envelope }));
    const sealer = createSealer(store, deriveSecrets(bytes(commands.logSecret)));
    expect(sealer.fingerprint(canonicalJson(input), left)).toBe(fingerprint);
  });
});
