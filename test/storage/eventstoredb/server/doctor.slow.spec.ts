import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { examine } from '../../../../apps/api/src/doctor/examine';
import { exampleAppend, sesame } from '../../contract/example-events';
import { isComplete, Nodes, until } from '../nodes';
import { startCluster, startStandIn } from '../stand-in/stand-in';

let servers: Nodes;
let cluster: Awaited<ReturnType<typeof startCluster>>;
let dataDir: string;
beforeEach(async () => {
  servers = new Nodes();
  cluster = await startCluster();
  dataDir = servers.newDirectory();
});
afterEach(() => servers.discard());

async function databaseLine(url = cluster.url): Promise<string> {
  let line = 'no line';
  const settings = { JOINTLY_DATA_DIR: dataDir, JOINTLY_EVENT_STORE_URL: url, JOINTLY_CLOCK: 'controlled' };
  for await (const [subject, { level, text }] of examine(settings, []))
    if (subject === 'Database') line = `${level} ${text}`;
  return line;
}

/** @returns the path of a file with a certificate and its key */
function makeCertificate(name: string): string {
  const path = join(dataDir, name);
  const kind = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost';
  execFileSync('openssl', [...kind.split(' '), '-keyout', path, '-out', path], { stdio: 'pipe' });
  return path;
}

describe('While no server runs, the doctor', () => {
  it('accepts an empty database for a new installation, and writes nothing to it', async () => {
    const { length } = cluster.log.records;
    expect(await databaseLine()).toMatch(/^ok .*no log yet/);
    expect(cluster.log.records).toHaveLength(length);
  });

  it('warns of one node that is down, and fails without a leader', async () => {
    const [first, , third] = cluster.nodes;
    third.stop();
    for (const url of [cluster.url, first.url.replace('esdb', 'esdb+discover')])
      expect(await databaseLine(url)).toMatch(new RegExp(`^warning .*:${third.port}`));
    cluster.leader = undefined;
    expect(await databaseLine()).toMatch(/^failure .*no node names a leader/);
    cluster.stop();
    for (const url of [cluster.url, first.url]) expect(await databaseLine(url)).toMatch(/^failure .*Start the nodes/);
  });

  it.each(['write', 'read $all'] as const)('fails if the user may not %s', async (right) => {
    cluster.nodes[0].faults.missingRight = right;
    expect(await databaseLine()).toMatch(/^failure .*may read \$all and may read and write/);
  });

  it('does not blame the rights for nodes that are starting', async () => {
    const [leader, follower] = cluster.nodes;
    for (const node of [leader, follower]) node.faults.denying = true;
    const { read } = leader.calls;
    const line = databaseLine();
    await Promise.race([line, until(() => leader.calls.read > read + 1)]);
    leader.faults.denying = false;
    expect(await line).toMatch(/^warning .*still starting/);
  });

  it('fails with a wrong password or certificate, and shows no password', async () => {
    const right = makeCertificate('right.pem');
    const pem = readFileSync(right);
    const { port } = await startStandIn({ tls: { certificate: pem, key: pem }, login: 'jointly:sesame' });
    const lineWith = (password: string, authority: string) =>
      databaseLine(`esdb://jointly:${password}@localhost:${port}?tlsCAFile=${authority}`);
    const lines = [
      await lineWith('sesame', right),
      await lineWith('sesame2', right),
      await lineWith('sesame', makeCertificate('wrong.pem')),
      await lineWith('sesame', join(dataDir, 'missing.pem')),
    ];
    const expected = [/^ok /, /^failure .*the password/, /^failure .*tlsCAFile/, /^failure .*tlsCAFile/];
    expect(lines).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
    expect(lines.join()).not.toContain('sesame');
  });

  it('fails if the database has no log, another log, or fewer events than the copy', async () => {
    const log = await servers.open(cluster.nodes[0], { directory: join(dataDir, 'log-copy') });
    const backup = cluster.log.records.length;
    await log.append(exampleAppend(sesame));
    await isComplete(log);
    await log.close();
    expect(await databaseLine()).toMatch(/^ok /);
    const elsewhere = await startStandIn();
    expect(await databaseLine(elsewhere.url)).toMatch(/^failure .*has no log/);
    await servers.open(elsewhere);
    expect(await databaseLine(elsewhere.url)).toMatch(/^failure .*another log/);
    cluster.log.restoreTo(backup);
    expect(await databaseLine()).toMatch(/^failure .*After a restore/);
  });
});
