import { join } from 'node:path';
import { caughtUp } from '../support/harness/caught-up';
import { jointly } from '../support/harness/command-line';
import { afterTest } from '../support/harness/story';
import { releasedServer } from './release';

test.each(['7afe978b', 'fa96beda'] as const)(
  'The statements that commit %s closed follow from its events',
  async (release) => {
    const { server } = await releasedServer(release);
    afterTest(() => server.discard());
    await caughtUp(server);
    const file = join(server.directory, 'harbour.ndjson');
    await jointly(server.directory, ['audit', 'export', 'harbour', '--to', file]);
    const { code, out } = await jointly(server.directory, ['audit', 'verify', file]);
    expect(out).toContain('Every line of the signed statement follows from the events.');
    expect(out).not.toContain('DIFFERS');
    expect(code).toBe(0);
  },
);
