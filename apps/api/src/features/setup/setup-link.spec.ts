import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { instant, later, type Clock, type Instant } from '@jointly/kernel';
import { SharedFolder } from '@jointly/privacy';
import { SetupLink } from './setup-link';

describe('The link to the form for the first association', () => {
  let directory: string;
  let now: Instant;
  let one: SetupLink;
  let other: SetupLink;
  const onServer = () => new SetupLink(new SharedFolder(join(directory, 'files')), { now: () => now } as Clock);

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'setup-link-'));
    now = instant('2026-01-05T08:00:00.000Z');
    [one, other] = [onServer(), onServer()];
  });

  afterEach(() => rmSync(directory, { recursive: true }));

  it('is accepted by every server for a day, and refused after that', async () => {
    const secret = await one.renew();
    expect(readFileSync(join(directory, 'files/setup-link'), 'utf8')).not.toContain(secret);
    now = later(now, 86_399_000);
    expect([await other.isValid(secret), await other.isValid(secret.slice(1))]).toEqual([true, false]);
    now = later(now, 1_000);
    expect(await other.isValid(secret)).toBe(false);
  });

  it('can be claimed by only one server at a time, for at most a minute', async () => {
    expect((await Promise.all([one.claim(), other.claim()])).sort()).toEqual([false, true]);
    await one.release();
    expect([await other.claim(), await one.claim()]).toEqual([true, false]);
    now = later(now, 60_000);
    expect(await one.claim()).toBe(true);
  });
});
