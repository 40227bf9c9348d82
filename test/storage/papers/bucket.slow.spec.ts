import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Bucket, BucketUnreachable } from '@jointly/papers';
import type { HealthReport } from '@jointly/installation';
import { itWith } from '../faults/real-faults';
import { eventually, moveClock } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { startBucket } from './bucket-stand-in';
import { startSeaweed } from './seaweed';

const big = randomBytes(12 * 1_048_576);

async function keepsPapers(setting: string): Promise<void> {
  const files = Bucket.at(setting).folder('evidence');
  for (const [name, paper] of [
    ['reop/a', Buffer.from('paper')],
    ['reop/one é', big],
  ] as const) {
    expect([await files.read(name), await files.has(name)]).toEqual([undefined, false]);
    await files.write(name, paper);
    expect([(await files.read(name))?.equals(paper), await files.has(name)]).toEqual([true, true]);
    await files.remove(name);
    await files.remove(name);
    expect(await files.has(name)).toBe(false);
  }
}

async function losesNoChange(setting: string, servers: number): Promise<void> {
  const change = () => Bucket.at(setting).change('count', (before) => Buffer.from(`${before?.toString() ?? ''}.`));
  await Promise.all(Array.from({ length: servers }, change));
  expect((await Bucket.at(setting).read('count'))?.toString()).toBe('.'.repeat(servers));
}

async function whyUnusable(setting: string): Promise<string> {
  const fault: unknown = await Bucket.at(setting)
    .check()
    .catch((error: unknown) => error);
  return (fault as Error).message;
}

describe('Uploaded documents in an S3-compatible store', () => {
  let store: Awaited<ReturnType<typeof startBucket>>;
  beforeAll(async () => void (store = await startBucket()));
  afterAll(() => store.stop());
  afterEach(() => store.mend());

  it('are stored, found and removed', () => keepsPapers(store.setting));

  it('lose no update if several servers change one at once', () => losesNoChange(store.setting, 6));

  it('have an update retried on the latest content if another server wrote first', async () => {
    const files = Bucket.at(store.setting);
    await files.write('bid', Buffer.from('first'));
    const seen: string[] = [];
    await files.change('bid', (before) => {
      seen.push(before!.toString());
      if (seen.length === 1) store.objects.set('/papers/bid', Buffer.from('second'));
      return Buffer.from('third');
    });
    expect(seen).toEqual(['first', 'second']);
    expect((await files.read('bid'))?.toString()).toBe('third');
  });

  it('are requested again if the store is busy, and a redirect is not followed', async () => {
    const files = Bucket.at(store.setting);
    store.faults.failures = 2;
    await files.write('a', Buffer.from('paper'));
    store.faults.failures = 100;
    await expect(files.read('a')).rejects.toThrow(/does not answer.* Try again/);
    store.faults.failures = 0;
    const elsewhere = await startBucket();
    store.faults.redirect = `http://${elsewhere.host}/papers/a`;
    await expect(files.read('a')).rejects.toThrow(/answered GET with 307/);
    elsewhere.stop();
  });

  it.each([
    ['does not know the secret', (setting: string) => setting.replace('secret', 'other'), /403 SignatureDoesNotMatch/],
    ['has no such bucket', (setting: string) => setting.replace('/papers', '/paper'), /404 NoSuchBucket/],
    ['is at another address', (setting: string) => setting.replace(/:\d+/, ':1'), /it does not answer/],
  ])('are reported as unusable if the store %s', async (_, changed, why) => {
    const message = await whyUnusable(changed(store.setting));
    expect(message).toMatch(why);
    expect(message).toMatch(/Check JOINTLY_PAPERS_DIR\.$/);
    expect(message).not.toMatch(/key/);
  });

  it('time out on a silent store, also if garbage collection runs meanwhile', async () => {
    setFlagsFromString('--expose-gc');
    const cleaning = setInterval(runInNewContext('gc') as () => void, 20);
    store.faults.silence = true;
    const files = Bucket.at(store.setting, 1_000);
    const answers = await Promise.allSettled(Array.from({ length: 10 }, () => files.read('a')));
    clearInterval(cleaning);
    expect(answers).toEqual(answers.map(() => ({ status: 'rejected', reason: expect.any(BucketUnreachable) })));
  });

  /** A program may keep its first cookie, where a browser takes the renewed one. */
  async function looksAddOneVersion(server: SpawnedServer, { by }: Village): Promise<void> {
    const open = await signedIn(server, by.coordinator);
    await moveClock(server, '2026-02-01T00:00:00Z');
    const before = store.versions.length;
    for (let look = 0; look < 3; look++) {
      expect((await open('/village')).headers.getSetCookie().join()).toContain('session=');
      await eventually(
        () => Promise.resolve(store.versions.length),
        (count) => count > before,
      );
    }
    expect(store.versions.slice(before)).toEqual([expect.stringContaining('/sign-in/sessions/')]);
  }

  it('go to the bucket and not to disk if JOINTLY_PAPERS_DIR names a bucket', async () => {
    const server = await SpawnedServer.here(undefined, { JOINTLY_PAPERS_DIR: store.setting });
    try {
      const village = await found(server, 'village', 0);
      const authorization = `Bearer ${await server.token('coordinator@village')}`;
      const headers = { authorization, 'content-type': 'application/pdf', 'jointly-association': 'village' };
      const upload = (paper: string) =>
        fetch(`${server.url}/evidence`, { method: 'POST', headers, body: `%PDF-1.7 ${paper}` });
      const { sha256 } = (await (await upload('a paper')).json()) as { sha256: string };
      expect(store.objects.get(`/papers/evidence/village/${sha256}`)?.toString()).toBe('%PDF-1.7 a paper');
      expect(existsSync(join(server.directory, 'evidence'))).toBe(false);
      await looksAddOneVersion(server, village);
      store.faults.failures = 100;
      expect((await upload('another')).status).toBe(503);
      const { processes } = (await (await fetch(`${server.url}/health/ready`)).json()) as HealthReport;
      const error = expect.stringMatching(/^The last paper could not be stored or read: it answered \w+ with 503/);
      expect(processes.find(({ name }) => name === 'papers')).toMatchObject({ state: 'retrying', error });
    } finally {
      await server.discard();
    }
  });
});

itWith(['seaweedfs'], 'papers are kept in SeaweedFS', async () => {
  const { setting, stop } = await startSeaweed();
  try {
    await Bucket.at(setting).check();
    await keepsPapers(setting);
    // It lets servers wait for seconds for each other.
    await losesNoChange(setting, 2);
    expect(await whyUnusable(setting.replace('secret', 'other'))).toMatch(/403 SignatureDoesNotMatch/);
    expect(await whyUnusable(setting.replace('/papers', '/others'))).toMatch(/403 AccessDenied/);
  } finally {
    await stop();
  }
});
