import { generateKeyPairSync } from 'node:crypto';
import * as fc from 'fast-check';
import { deadlineEventId, later, leafBody, systemActor, type EventMetadata, type StoredEvent } from '@jointly/kernel';
import { stranger } from '@jointly/domain/testing';
import { parseLogEntry, hideEntry, readKept, type Entry } from '.';
import { checkpointOf, entriesOf, exported, key, purchase, verified } from './testing/story-log';

const entries = entriesOf(purchase().world.log);
const lines = exported(entries);
const kept = [readKept(checkpointOf(entries), key)];

/** Whoever holds the log writes an event anew, with all that hangs on it. */
const rewritten = (at: number, change: (event: StoredEvent) => Partial<StoredEvent>): Entry[] =>
  entries.with(at, parseLogEntry(at + 1, leafBody({ ...entries[at]!.event!, ...change(entries[at]!.event!) })));

const byCommand =
  (by: Partial<EventMetadata>) =>
  ({ metadata }: StoredEvent) => ({ metadata: { ...metadata, ...by } });

const withoutCommand =
  (by: Partial<EventMetadata>) =>
  ({ stream, occurredAt, metadata: { command: _command, commandId: _id, ...others } }: StoredEvent) => ({
    eventId: deadlineEventId(stream, by.deadline ?? '', occurredAt),
    metadata: { ...others, ...by },
  });

const placeOf = (type: string): number => entries.findIndex(({ event }) => event?.type === type);

describe('Verifying an audit export detects tampering if', () => {
  const at = placeOf('CommitmentMade');
  const first = async (changed: readonly string[]) => {
    const { faults, unmet } = await verified(changed, kept);
    return [faults[0]?.sequence, faults[0]?.says, unmet.length];
  };

  it.each(['CommitmentMade', 'RoleGranted', 'DelegateAppointed', 'EnterpriseRegistered'])(
    'a %s event was changed, and names only that event',
    async (type) => {
      const place = entries.findLastIndex(({ event }) => event?.type === type);
      const changed = lines.with(place, lines[place]!.replace('"data":[{', '"data":[ {'));
      const says = 'its content was changed: it has another hash';
      const { faults, associations } = await verified(changed, kept);
      expect(faults).toEqual([expect.objectContaining({ sequence: place + 1, says })]);
      expect(associations[0]!.confirmed).toBe(0);
    },
  );

  it('the readable attributes of an exported event were changed', async () => {
    const changed = lines.with(at, lines[at]!.replace('"type":"CommitmentMade"', '"type":"CommitmentWithdrawn"'));
    expect(await first(changed)).toEqual([at + 1, 'its attributes were changed, or belong to another log', 0]);
  });

  it('the name of an event’s stream was changed', async () => {
    const changed = lines.with(at, lines[at]!.replaceAll('"bulkPurchase-', '"0ulkPurchase-'));
    expect(await first(changed)).toEqual([at + 1, 'its content was changed: it has another hash', 0]);
  });

  it('an event was left out', async () => {
    expect(await first(lines.toSpliced(at, 1))).toEqual([
      at + 2,
      `number ${at + 1} of the sequence is missing before it`,
      1,
    ]);
  });

  it('an event appears twice', async () => {
    const doubled = lines.toSpliced(at, 0, lines[at]!);
    expect(await first(doubled)).toEqual([at + 1, expect.stringContaining('is repeated'), 1]);
  });

  it('two events changed places', async () => {
    const swapped = lines.with(at, lines[at + 1]!).with(at + 1, lines[at]!);
    expect(await first(swapped)).toEqual([at + 2, expect.stringContaining(`number ${at + 1} of`), 1]);
  });

  it('the end of the export was cut off, with or without a new checkpoint', async () => {
    const cut = lines.slice(0, at);
    expect(await first(cut)).toEqual([1, 'no checkpoint covers it: the end of this export is missing', 1]);
    expect(await first(exported(entries.slice(0, at)))).toEqual([undefined, undefined, 1]);
  });

  it('a line is damaged', async () => {
    const damaged = lines.with(at, lines[at]!.slice(0, 300));
    expect(await first(damaged)).toEqual([at + 1, 'it can’t be read: it was damaged or cut off', 1]);
  });

  it('an event has a duplicate JSON key, so it is not canonical JSON', async () => {
    const body = entries[at]!.body.replace('"schemaVersion":1', '"schemaVersion":2,"schemaVersion":1');
    const changed = exported(entries.with(at, parseLogEntry(at + 1, body)));
    expect(await first(changed)).toEqual([at + 1, 'it is not written in canonical JSON', 1]);
  });

  it('the whole log was rewritten and signed again, provided that somebody kept an earlier checkpoint', async () => {
    const forked = exported(
      rewritten(at, ({ metadata }) => ({ metadata: { ...metadata, salt: 'AQECAwQFBgcICQoLDA0ODw' } })),
    );
    expect((await verified(forked)).faults).toEqual([]);
    expect(await first(forked)).toEqual([undefined, undefined, 1]);
  });

  it('an event was changed together with its hash', async () => {
    const ends = [at - 5, at + 5, entries.length];
    const withCheckpoints = ends.flatMap((end, place) => exported(entries.slice(0, end)).slice(ends[place - 1] ?? 0));
    expect((await verified(withCheckpoints)).faults).toEqual([]);
    const changed = rewritten(at, ({ metadata }) => ({ metadata: { ...metadata, salt: 'AQECAwQFBgcICQoLDA0ODw' } }));
    const { faults } = await verified(withCheckpoints.with(at + 1, exported(changed)[at]!));
    const says = expect.stringContaining(`one of the events ${at - 4} to ${at + 5} was changed`) as string;
    expect(faults).toEqual([expect.objectContaining({ sequence: at - 4, says })]);
  });

  it('the checkpoint was signed with another key', async () => {
    const { privateKey: another } = generateKeyPairSync('ed25519');
    const says = expect.stringContaining('can’t be trusted') as string;
    expect(await first(exported(entries, another))).toEqual([entries.length, says, 0]);
  });

  it('an event was dated back', async () => {
    const earlier = ({ recordedAt }: StoredEvent) => ({ recordedAt: later(recordedAt, -1) });
    expect(await first(exported(rewritten(at, earlier)))).toEqual([at + 1, expect.stringContaining('it is dated'), 1]);
  });

  it('somebody acted who was not allowed to', async () => {
    const byStranger = ({ metadata }: StoredEvent) => ({ metadata: { ...metadata, actor: stranger } });
    const says = expect.stringContaining(`${stranger} was not allowed to`) as string;
    expect(await first(exported(rewritten(at, byStranger)))).toEqual([at + 1, says, 1]);
  });

  it.each([undefined, 'MakeAnything'])('somebody acted with the command %s, which has no rules', async (command) => {
    const { command: _, ...others } = entries[at]!.event!.metadata;
    const metadata = { ...others, ...(command && { command }) };
    const says = expect.stringContaining('nobody can check whether') as string;
    expect(await first(exported(rewritten(at, () => ({ metadata }))))).toEqual([at + 1, says, 1]);
  });

  it.each([
    ['without a command', 'BulkPurchaseOpened', withoutCommand({}), 'it names no command'],
    [
      'for a deadline that was never set',
      'RoleGranted',
      withoutCommand({ actor: systemActor, deadline: 'demand' }),
      'and no deadline that was due',
    ],
    [
      'for the system, by a command of people',
      'BaselineDeclared',
      byCommand({ actor: systemActor, lookups: {} }),
      'system was not allowed to',
    ],
  ])('an event was forged %s', async (_, type, change, says) => {
    const place = placeOf(type);
    const { faults } = await verified(exported(rewritten(place, change)));
    expect(faults[0]).toMatchObject({ sequence: place + 1, says: expect.stringContaining(says) as string });
  });

  it('an event that revokes a role was hidden in the export', async () => {
    const { world } = purchase();
    const { stream, revision } = world.log.find(({ type }) => type === 'RoleGranted')!;
    const exportEntries = entriesOf(world.log);
    const last = exportEntries.findLastIndex(({ place }) => place.stream === stream && place.revision > revision);
    const says = expect.stringContaining('it is about people or their rights, and is hidden') as string;
    expect(
      (await verified(exported(exportEntries.with(last, hideEntry(exportEntries[last]!))))).faults[0],
    ).toMatchObject({ says });
  });

  it('the lines of a bill do not add up to its total', async () => {
    const posted = placeOf('ItemPosted');
    const more = JSON.parse(entries[posted]!.body.replace(/"minor":(\d+)/, '"minor":1$1')) as [object, StoredEvent];
    const changed = exported(rewritten(posted, () => ({ data: more[1].data })));
    expect(await first(changed)).toEqual([posted + 1, expect.stringContaining('its lines come to'), 1]);
  });

  it('any single character was changed at random', async () => {
    const whole = lines.join('\n');
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.constantFrom(...'0aZ"{'), async (place, character) => {
        fc.pre(whole[place] !== character);
        const { faultsInAll, unmet } = await verified(
          `${whole.slice(0, place)}${character}${whole.slice(place + 1)}`.split('\n'),
          kept,
        );
        expect(faultsInAll + unmet.length).toBeGreaterThan(0);
      }),
      { numRuns: 40 },
    );
  });
});
