import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseLogEntry, exportLine, hideEntry } from '@jointly/audit';
import { PurchaseStory } from '@jointly/domain/testing';
import { leafBody } from '@jointly/kernel';
import { replay } from './replay';

describe('Replaying one stream from an audit export', () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-replay-'));
  afterAll(() => rmSync(directory, { recursive: true }));

  const { id, stream, world } = new PurchaseStory().open();
  const own = world.log.flatMap((event, place) => (event.stream === stream ? [place] : []));

  /** Writes an export in which one event is hidden. */
  const exportWithout = (hidden: number): string => {
    const file = join(directory, `${hidden}.ndjson`);
    const lines = world.log.map((event, place) => {
      const entry = parseLogEntry(place + 1, leafBody({ ...event, schemaVersion: 1 }));
      return exportLine(
        { logId: 'a-log', epoch: 0 },
        { is: 'event', entry: place === hidden ? hideEntry(entry) : entry },
      );
    });
    writeFileSync(file, lines.join('\n'));
    return file;
  };

  it.each([
    ['first', own[0]!],
    ['last', own.at(-1)!],
  ])('fails with "events are hidden" if the %s event is hidden', async (_which, hidden) => {
    await expect(replay(exportWithout(hidden), id, {})).rejects.toMatchObject({
      name: 'Failure',
      message: expect.stringContaining('are hidden here'),
    });
  });

  it('fails with "no events" for an id that the export does not have', async () => {
    await expect(replay(exportWithout(own[0]!), 'purchase_other', {})).rejects.toThrow('There are no events of');
  });
});
