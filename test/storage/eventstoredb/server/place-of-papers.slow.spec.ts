import { randomBytes } from 'node:crypto';
import { cpSync } from 'node:fs';
import { SharedFolder } from '@jointly/privacy';
import { openInstallation, type Installation } from '@jointly/installation';
import { createLogger } from '../../../../apps/api/src/core/http/log';
import { readSettings } from '../../../../apps/api/src/core/settings/settings';
import { startBucket } from '../../papers/bucket-stand-in';
import { Nodes } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

const masterKey = randomBytes(32).toString('base64');

describe('Several servers on one log', () => {
  let standIn: StandIn;
  let nodes: Nodes;
  const servers: Installation[] = [];
  beforeEach(async () => {
    standIn = await startStandIn();
    nodes = new Nodes();
  });
  afterEach(async () => {
    for (const server of servers.splice(0)) await server.close();
    await nodes.discard();
    standIn.stop();
  });

  /** What a server with this setting warns of at its start, and on the health page. */
  async function warningsWith(papersDir: string) {
    const log = createLogger('silent');
    const warn = jest.spyOn(log, 'warn');
    const settings = readSettings({
      JOINTLY_DATA_DIR: nodes.newDirectory(),
      JOINTLY_PAPERS_DIR: papersDir,
      JOINTLY_EVENT_STORE_URL: standIn.url,
      JOINTLY_MASTER_KEY: masterKey,
    });
    const server = await openInstallation(settings, log);
    servers.push(server);
    const { processes } = await server.health.report();
    const errors = processes.flatMap(({ name, error }) => (error === undefined ? [] : [name]));
    return [...warn.mock.calls.map((call) => String(call.at(-1))), ...errors];
  }
  const inAnotherPlace = [expect.stringMatching(/^This server keeps papers .* in another place/), 'papers-place'];

  it('warn if one of them keeps documents in a different folder, until those files are copied to the shared folder', async () => {
    const wrong = nodes.newDirectory();
    const shared = nodes.newDirectory();
    expect([await warningsWith(wrong), await warningsWith(wrong)]).toEqual([[], []]);
    expect(await warningsWith(shared)).toEqual(inAnotherPlace);
    cpSync(wrong, shared, { recursive: true });
    expect(await warningsWith(shared)).toEqual([]);
  });

  it('warn if one of them stores uploaded documents in a bucket and another has no JOINTLY_PAPERS_DIR', async () => {
    const store = await startBucket();
    try {
      const notSet = expect.stringContaining('JOINTLY_PAPERS_DIR is not set');
      expect(await warningsWith('')).toEqual([notSet]);
      expect([await warningsWith(store.setting), await warningsWith(store.setting)]).toEqual([[], []]);
      expect(await warningsWith('')).toEqual([notSet, ...inAnotherPlace]);
    } finally {
      store.stop();
    }
  });

  it('start with a warning if the folder for uploaded documents is not writable', async () => {
    const refuses = jest.spyOn(SharedFolder.prototype, 'write').mockRejectedValue(new Error('EACCES'));
    const unknown = expect.stringContaining('it is not known');
    expect(await warningsWith(nodes.newDirectory())).toEqual([unknown]);
    refuses.mockRestore();
    expect(await warningsWith(nodes.newDirectory())).toEqual([]);
  });
});
