import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noop, range } from 'es-toolkit';
import { entriesOf, exported, key, purchase, verified } from '@jointly/audit/testing';
import { stranger } from '@jointly/domain/testing';
import { reachVerdict } from './verdict';

describe('The verdict on a file that is long enough for a second thread', () => {
  it('is that of one thread', async () => {
    const story = purchase().world.log.map((event) =>
      event.type === 'CommitmentMade' ? { ...event, metadata: { ...event.metadata, actor: stranger } } : event,
    );
    const lines = [...exported(entriesOf(story)), ...range(4_000).map(() => 'damaged '.repeat(400))];
    const path = join(mkdtempSync(join(tmpdir(), 'jointly-verdict-')), 'export.ndjson');
    writeFileSync(path, lines.join('\n'));

    const verdict = await reachVerdict(path, { kept: [], key, auditor: undefined, onInput: noop });

    expect(verdict.faults[0]?.says).toContain(`${stranger} was not allowed`);
    expect(verdict).toEqual(await verified(lines));
  });
});
