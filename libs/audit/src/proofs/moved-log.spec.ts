import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { leafBody } from '@jointly/kernel';
import {
  parseLogEntry,
  exportLine,
  readCheckpoint,
  readKept,
  signCheckpoint,
  signNote,
  textOfNote,
  type Entry,
} from '..';
import { checkpointOf, entriesOf, exported, key, privateKey, purchase, verified } from '../testing/story-log';

const entries = entriesOf(purchase().world.log);
const before = entries.slice(0, 20);
const kept = [readKept(checkpointOf(before), key)];
const { privateKey: anotherKey } = generateKeyPairSync('ed25519');

const noteOf = (events: readonly Entry[], logId = 'moved', signer: KeyObject = privateKey): string =>
  signCheckpoint({ ...readCheckpoint(checkpointOf(events)), logId }, signer);

function rewritten(at: number): Entry[] {
  const event = entries[at]!.event!;
  const metadata = { ...event.metadata, salt: 'AQECAwQFBgcICQoLDA0ODw' };
  return entries.with(at, parseLogEntry(at + 1, leafBody({ ...event, metadata })));
}

/** An export of these events from the log with the id that the note names. */
function exportWith(note: string, events: readonly Entry[] = entries): string[] {
  const checkpoint = readCheckpoint(note);
  return [
    ...events.map((entry) => exportLine(checkpoint, { is: 'event', entry })),
    exportLine(checkpoint, { is: 'checkpoint', checkpoint, note }),
  ];
}

describe('An export whose log id differs from the one in the auditor’s key', () => {
  const note = noteOf(entries);

  it('is accepted if that key signed it, and the verdict names the id', async () => {
    expect(await verified(exportWith(note), kept)).toMatchObject({
      faults: [],
      unmet: [],
      associations: [{ confirmed: 20 }],
      otherLogIds: ['moved'],
    });
    expect(await verified(exported(entries), kept)).not.toHaveProperty('otherLogIds');
  });

  it.each([
    ['another key signed it', noteOf(entries, 'moved', anotherKey)],
    ['another key signed it under the name of the kept one', signNote(textOfNote(note), key.name, anotherKey)],
    ['its id was changed after it was signed', checkpointOf(entries).replaceAll('a-log', 'moved')],
    ['the signature is that of the old id', `${textOfNote(note)}\n${checkpointOf(entries).split('\n').at(-2)}\n`],
    ['the signature is cut off', `${note.slice(0, -13)}\n`],
    ['the signature is missing', `${textOfNote(note)}\n`],
  ])('is refused if %s, and the auditor is told what to ask for', async (_, forged) => {
    const verdict = await verified(exportWith(forged), kept);
    expect(verdict.faults).toMatchObject([{ says: expect.stringMatching(/not signed by.*another id.*Ask/) as string }]);
    expect(verdict).not.toHaveProperty('otherLogIds');
  });

  it('is refused if the id has characters that could change what a terminal shows', async () => {
    const verdict = await verified(exportWith(noteOf(entries, '\x1b[2J')), kept);
    expect(verdict.faultsInAll).toBe(1);
    expect(JSON.stringify(verdict)).not.toContain('[2J');
  });

  it('is reported as not matching the auditor’s later checkpoint if it comes from a diverged copy of the log', async () => {
    const copy = rewritten(30);
    const lines = exportWith(noteOf(copy, 'copy'), copy);
    expect(await verified(lines, kept)).toMatchObject({ unmet: [], otherLogIds: ['copy'] });
    expect((await verified(lines, [readKept(note, key)])).unmet).toHaveLength(1);
  });

  it('is reported as not matching the auditor’s checkpoint if an event was rewritten or dropped', async () => {
    for (const events of [rewritten(10), entries.slice(0, 19)])
      expect(await verified(exportWith(noteOf(events), events), kept)).toMatchObject({
        unmet: [expect.stringContaining('checkpoint that was kept')],
        associations: [{ confirmed: 0 }],
      });
  });
});

describe('An audit export that was continued after the log moved to another store', () => {
  const lines = [...exported(before), ...exportWith(noteOf(entries)).slice(20)];
  const faultsIn = async (changed: readonly string[]) =>
    (await verified(changed, kept)).faults.map(({ sequence, says }) => [sequence, says]);

  it('passes verification without faults', async () => {
    expect(await verified(lines, kept)).toMatchObject({ faults: [], unmet: [], otherLogIds: ['moved'] });
  });

  it.each([21, 25])('is refused if event %d carries a log id that no checkpoint has', async (sequence) => {
    const unmoved = [...exported(before), ...exported(entries).slice(20)];
    expect(await faultsIn(unmoved.with(sequence, unmoved[sequence]!.replace('a-log', 'other')))).toEqual([
      [sequence, 'its attributes were changed, or belong to another log'],
    ]);
  });
});
