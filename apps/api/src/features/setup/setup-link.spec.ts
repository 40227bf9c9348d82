import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { instant, later, type Clock, type Instant } from '@jointly/kernel';
import { SharedFolder } from '@jointly/privacy';
import { SetupLinks } from './setup-link';

describe('A link to the setup form', () => {
  let directory: string;
  let now: Instant;
  let one: SetupLinks;
  let other: SetupLinks;
  const onServer = () => new SetupLinks(new SharedFolder(join(directory, 'files')), { now: () => now } as Clock);

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'setup-link-'));
    now = instant('2026-01-05T08:00:00.000Z');
    [one, other] = [onServer(), onServer()];
  });

  afterEach(() => rmSync(directory, { recursive: true }));

  const readAllFiles = () =>
    readdirSync(join(directory, 'files'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${name} ${readFileSync(join(parentPath, name), 'latin1')}`)
      .join();

  it.each([
    [1, false],
    [7, true],
  ])('is accepted by every server for %i days, if "for a further association" is %s', async (days, isForFurther) => {
    const secret = await one.create(isForFurther);
    expect(readAllFiles()).not.toContain(secret);
    now = later(now, days * 86_400_000 - 1_000);
    expect([await other.statusOf(secret), await other.statusOf(secret.slice(0, -1))]).toEqual(['OPEN', 'ENDED']);
    now = later(now, 1_000);
    expect(await other.statusOf(secret)).toBe('ENDED');
  });

  it('is ended by a newer one only if both are for the first association', async () => {
    const secrets = [await one.create(), await one.create(true), await one.create(), await one.create(true)];
    const statuses = await Promise.all(secrets.map((secret) => other.statusOf(secret)));
    expect(statuses).toEqual(['ENDED', 'OPEN', 'OPEN', 'OPEN']);
  });

  it('can be claimed by only one server, and ends if that server never releases it', async () => {
    const secret = await one.create(true);
    expect((await Promise.all([one.claim(secret), other.claim(secret)])).sort()).toEqual([false, true]);
    await one.release(secret);
    expect([await other.claim(secret), await one.claim(secret), await one.statusOf(secret)]).toEqual([
      true,
      false,
      'CLAIMED',
    ]);
    now = later(now, 60_000);
    expect([await one.claim(secret), await one.statusOf(secret)]).toEqual([false, 'ENDED']);
  });

  it('has a result that only one browser can read, on every server and for an hour', async () => {
    const visitor = { secret: await one.create(true), browser: 'phone' };
    const founded = { id: 'weavers', name: 'Weavers of Dorze', officers: [] };
    await one.keepResult(visitor, founded);
    expect(readAllFiles()).not.toContain('Dorze');
    expect([await other.findResult(visitor), await other.findResult({ ...visitor, browser: 'laptop' })]).toEqual([
      founded,
      undefined,
    ]);
    now = later(now, 3_600_000);
    expect(await one.findResult(visitor)).toBeUndefined();
  });
});
