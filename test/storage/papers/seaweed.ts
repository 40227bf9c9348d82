import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { AwsClient } from 'aws4fetch';
import { freePort } from '../../support/harness/free-port';

const jointly = { accessKey: 'jointly', secretKey: 'a/secret+key' };
const admin = { accessKey: 'admin', secretKey: 'a/secret+key' };
const asAdmin = new AwsClient({ accessKeyId: admin.accessKey, secretAccessKey: admin.secretKey, service: 's3' });
const versioningOn = '<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>';

/** Jointly's key may only use its own bucket. */
const identities = [
  { name: 'jointly', credentials: [jointly], actions: ['Read:papers', 'Write:papers', 'List:papers'] },
  { name: 'admin', credentials: [admin], actions: ['Admin'] },
];

/** SeaweedFS with the bucket `papers`, which only this machine can reach. */
export async function startSeaweed() {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-seaweed-'));
  const config = join(directory, 's3.json');
  writeFileSync(config, JSON.stringify({ identities }));
  const options: Record<string, unknown> = {
    ip: '127.0.0.1',
    'ip.bind': '127.0.0.1',
    dir: directory,
    'master.telemetry': false,
    s3: true,
    's3.config': config,
    's3.port.iceberg': 0,
  };
  const ports = ['master', 'volume', 'filer', 's3'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);
  for (const port of ports) options[port] = await freePort();
  const args = Object.entries(options).map(([name, value]) => `-${name}=${String(value)}`);
  const child = spawn('weed', ['server', ...args], { stdio: ['ignore', 'ignore', 'pipe'] });
  child.once('exit', () => removeSockets(ports.map((port) => options[port])));
  const log = text(child.stderr);
  const host = `127.0.0.1:${String(options['s3.port'])}`;
  await createBucket(`http://${host}/papers`, child);
  if (hasEnded(child)) throw new Error(`SeaweedFS did not start. The end of its log:\n${(await log).slice(-4_000)}`);
  return {
    setting: `http://${jointly.accessKey}:${encodeURIComponent(jointly.secretKey)}@${host}/papers`,
    keepVersions: () => asAdmin.fetch(`http://${host}/papers?versioning`, { method: 'PUT', body: versioningOn }),
    /** A name for each version and each delete marker. */
    async listVersions(prefix: string): Promise<string[]> {
      const answer = await asAdmin.fetch(`http://${host}/papers?versions&prefix=${prefix}`);
      return (await answer.text()).match(/(?<=<Key>)[^<]+/g) ?? [];
    },
    async stop(): Promise<void> {
      child.kill('SIGKILL'); // it would wait half a minute for its clients
      await once(child, 'exit');
      rmSync(directory, { recursive: true });
    },
  };
}

/** SeaweedFS leaves its sockets in /tmp, wherever its data is. */
function removeSockets(ports: readonly unknown[]): void {
  const ends = ports.map((port) => `-${String(port)}.sock`);
  for (const name of readdirSync('/tmp'))
    if (name.startsWith('seaweedfs-') && ends.some((end) => name.endsWith(end))) rmSync(join('/tmp', name));
}

const hasEnded = ({ exitCode, signalCode }: ChildProcess): boolean => exitCode !== null || signalCode !== null;

/**
 * With an administrator's key, the first paper makes the bucket. The second one waits for some 20 seconds, until the store
 * has made room. All later ones are stored at once.
 */
async function createBucket(url: string, store: ChildProcess): Promise<void> {
  let stored = 0;
  while (stored < 2 && !hasEnded(store)) {
    const upload = { method: 'PUT', body: Buffer.alloc(1_048_576) };
    // The request fails while the store is still starting.
    const response = await asAdmin.fetch(`${url}/${stored}`, upload).catch(() => undefined);
    if (response?.ok) stored++;
    await sleep(100);
  }
}
