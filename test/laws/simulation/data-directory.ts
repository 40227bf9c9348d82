// Turns a play into the data directory of a stopped server.
import { join } from 'node:path';
import { allProcesses, associationStream, identityStream, personStream } from '@jointly/domain';
import { roleGranted, testAssociation, withGivenCommands, type World } from '@jointly/domain/testing';
import { openSqliteEventStore, openSqliteFeed, type EventStore, type Outcome } from '@jointly/event-store';
import { registry } from '@jointly/installation';
import type { PersonId } from '@jointly/kernel';
import { createSealer, localIssuerName, openKeys } from '@jointly/privacy';
import { Consequences, ProcessDatabase, startProcesses } from '@jointly/processes';
import type { Play } from './play';

/** The login of a treasurer who has no firm. */
export const reader = 'treasurer';

/**
 * Writes the log of a play into a data directory. It first adds the login of `reader` to the play's world.
 * @param keptEvents how many of the play's events are written, for a server as it was then
 * @param people players who get a login too, which is their id
 */
export async function writeDataDirectory(
  { world }: Play,
  directory: string,
  keptEvents = Infinity,
  people: readonly PersonId[] = [],
): Promise<void> {
  const played = [...world.log];
  const keys = openKeys(join(directory, 'keys'));
  const identity = keys.secrets.identityKey(testAssociation, localIssuerName, reader);
  const personId = 'person_reader' as PersonId;
  world.tell(personStream(testAssociation, personId), {
    type: 'PersonRegistered',
    data: { personId, name: 'Reader', identity },
  });
  world.tell(identityStream(testAssociation, identity), { type: 'IdentityLinked', data: { personId } });
  world.tell(associationStream(testAssociation), roleGranted(personId, 'TREASURER'));
  for (const person of people) {
    const login = keys.secrets.identityKey(testAssociation, localIssuerName, person);
    world.tell(personStream(testAssociation, person), {
      type: 'PersonRegistered',
      data: { personId: person, name: person, identity: login },
    });
    world.tell(identityStream(testAssociation, login), { type: 'IdentityLinked', data: { personId: person } });
  }
  const sealer = createSealer(keys.store, keys.secrets);
  const store = await openSqliteEventStore({ directory: join(directory, 'log'), clock: 'controlled' });
  await appendLog(joinLogs(played.slice(0, keptEvents), world.log.slice(played.length)), store, sealer);
  for (const opened of [store, keys.store]) await opened.close();
  await skipConsequences(directory);
}

/** Joins two lists of events. The later ones get the time of the last earlier event, and the next revisions. */
function joinLogs(earlier: World['log'], later: World['log']): Pick<World, 'log'> {
  const { recordedAt } = earlier.at(-1) ?? {};
  const renumbered = later.map((event) => {
    const revision = earlier.filter(({ stream }) => stream === event.stream).length;
    return { ...event, revision, ...(recordedAt && { recordedAt, occurredAt: recordedAt }) };
  });
  return { log: withGivenCommands([...earlier, ...renumbered]) };
}

/** The play has carried out all consequences, so the server's processes begin at the end of the log. */
async function skipConsequences(directory: string): Promise<void> {
  const feed = openSqliteFeed(join(directory, 'log'));
  const done = { events: [], position: 0n } as unknown as Outcome;
  const consequences = new Consequences(allProcesses, () => Promise.resolve(done), feed);
  const database = new ProcessDatabase(join(directory, 'processes.db'));
  const processes = [...consequences.processes, consequences.leaving(database)];
  const running = await startProcesses({ feed, registry, database, processes, onFault: () => undefined });
  await running.settled();
  await running.stop();
  for (const opened of [database, feed]) await opened.close();
}

export async function appendLog(
  { log }: Pick<World, 'log'>,
  store: EventStore,
  sealer: ReturnType<typeof createSealer>,
): Promise<void> {
  for (const event of log) {
    const definition = registry.definition(event.type);
    const stored = { ...event, schemaVersion: definition.version, data: sealer.seal(definition, event.data, event) };
    await store.append({ stream: event.stream, expected: event.revision - 1, events: [stored] });
  }
}
