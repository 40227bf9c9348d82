// A log with the events of a story, and its exports, for the specs of this library.
import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { omit } from 'es-toolkit';
import {
  eventId,
  EventRegistry,
  leafBody,
  type CommandId,
  type RecordedEvent,
  type SealedField,
  type StreamId,
} from '@jointly/kernel';
import { allEvents } from '@jointly/domain';
import { PurchaseStory, testAssociation, withGivenCommands } from '@jointly/domain/testing';
import { emptyFrontier, withLeaf, calculateTreeRoot } from '@jointly/merkle';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import {
  checkpointKey,
  parseLogEntry,
  allChecks,
  exportLine,
  openName,
  readCheckpoint,
  readExport,
  signCheckpoint,
  Verification,
  type Entry,
  type Kept,
  type Verdict,
} from '..';

const logId = 'a-log';
export const log = { logId, epoch: 0 };
export const { privateKey } = generateKeyPairSync('ed25519');
export const key = checkpointKey(logId, privateKey);

const sealer = createSealer(new MemoryKeyStore(), deriveSecrets(Buffer.alloc(32, 1)));
const registry = new EventRegistry(allEvents);

/** The events of a story in the form of the log: personal data is sealed, and ids are derived from commands. */
export function entriesOf(story: readonly RecordedEvent[]): Entry[] {
  // The last command of each stream, with the number of its events so far.
  const lastCommands = new Map<StreamId, { readonly id: CommandId | undefined; readonly events: number }>();
  const newIds = new Map<string, string>();
  return withGivenCommands(story).map((event, index) => {
    const { commandId: id } = event.metadata;
    const last = lastCommands.get(event.stream);
    const indexInCommand = last && last.id === id ? last.events : 0;
    lastCommands.set(event.stream, { id, events: indexInCommand + 1 });
    const { causationId } = event.metadata;
    const metadata = { ...event.metadata, causationId: newIds.get(causationId) ?? causationId };
    const named = { ...event, metadata, eventId: id ? eventId(id, indexInCommand) : event.eventId };
    newIds.set(event.eventId, named.eventId);
    const definition = registry.definition(event.type);
    const data = sealer.seal(definition, event.data, named);
    return parseLogEntry(index + 1, leafBody({ ...named, data, schemaVersion: definition.version }));
  });
}

/** Removes the ids of commands, which earlier releases did not record. */
export const asOfEarlierRelease = (story: readonly RecordedEvent[]): RecordedEvent[] =>
  withGivenCommands(story).map(({ metadata, ...event }) => ({
    ...event,
    metadata: { ...metadata, lookups: omit(metadata.lookups ?? {}, ['sent']) },
  }));

/** A purchase from its opening to the members' bills. `wants` is the quantity of each member. */
export const purchase = (wants?: readonly string[]): PurchaseStory =>
  new PurchaseStory(wants && { wants, members: wants.length }).charge();

/** A signed checkpoint of these events. */
export const checkpointOf = (entries: readonly Entry[], signer: KeyObject = privateKey): string => {
  const tree = entries.map(({ leaf }) => leaf).reduce(withLeaf, emptyFrontier);
  return signCheckpoint(
    { ...log, association: testAssociation, size: tree.size, root: calculateTreeRoot(tree) },
    signer,
  );
};

export const checkpointed = (note: string) => ({ is: 'checkpoint', note, checkpoint: readCheckpoint(note) }) as const;

/** The line of an export with the key that decrypts the name in an event. */
export const nameLine = ({ event }: Entry): string =>
  exportLine(log, openName(event, sealer.keyTo(event!.data['name'] as SealedField, event!)!));

/** The lines that `jointly audit export` writes. */
export const exported = (entries: readonly Entry[], signer?: KeyObject): string[] => [
  ...entries.map((entry) => exportLine(log, { is: 'event', entry })),
  exportLine(log, checkpointed(checkpointOf(entries, signer))),
];

/** The verdict on an export. `kept` has the checkpoints that somebody kept earlier. */
export async function verified(
  lines: readonly string[],
  kept: readonly Kept[] = [],
  auditor?: string,
): Promise<Verdict> {
  const verification = new Verification(allChecks(true, auditor), kept, key);
  for await (const evidence of readExport(lines)) verification.take(evidence);
  return verification.verdict();
}
