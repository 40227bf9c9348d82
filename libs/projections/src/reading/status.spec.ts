import { withoutGaps } from '../running/count-events';
import { ProjectionBehind, ProjectionFaulted } from '../errors';
import { AnswerCache } from './open-read-model';
import { ProjectionStatus } from './status';
import type { Status } from '@jointly/event-store';

const names = ['directory', 'accounts'];

function status(goOn?: () => void, endAtStart = 0n): ProjectionStatus {
  return new ProjectionStatus(
    names.map((name) => ({ name, foldVersion: 1 })),
    undefined,
    goOn,
    { endAtStart, count: withoutGaps },
  );
}

function report(to: ProjectionStatus, directory: bigint, accounts: bigint, state: Status['state'] = 'running'): void {
  const at = (projection: string, position: bigint): object =>
    state === 'stopped'
      ? { projection, version: 1, position, state, error: 'broken' }
      : { projection, version: 1, position, state };
  to.report({
    heapBytes: 0,
    head: directory > accounts ? directory : accounts,
    projections: [at('directory', directory), at('accounts', accounts)] as never,
  });
}

describe('Waiting for a projection', () => {
  it('ends at once if it has reached the position', async () => {
    const known = status();
    report(known, 7n, 7n);
    await expect(known.waitFor(names, 7n, 0)).resolves.toBeUndefined();
  });

  it('ends when all the named projections have reached the position', async () => {
    const known = status();
    let arrived = false;
    const waiting = known.waitFor(names, 7n, 10_000).then(() => (arrived = true));
    report(known, 9n, 6n);
    await new Promise((resolve) => setImmediate(resolve));
    expect(arrived).toBe(false);
    report(known, 9n, 7n);
    await waiting;
    expect(arrived).toBe(true);
  });

  it('wakes the projector at once, and again each time it reports a position that is still behind', async () => {
    const goOn = jest.fn();
    const known = status(goOn);
    const waiting = known.waitFor(['directory'], 7n, 10_000);
    expect(goOn).toHaveBeenCalledTimes(1);
    report(known, 6n, 0n);
    expect(goOn).toHaveBeenCalledTimes(2);
    report(known, 7n, 0n);
    await waiting;
    expect(goOn).toHaveBeenCalledTimes(2);
  });

  it('ignores a lagging projection that was not named', async () => {
    const known = status();
    report(known, 7n, 0n);
    await expect(known.waitFor(['directory'], 7n, 0)).resolves.toBeUndefined();
  });

  it('gives up in time, naming the one that is behind and by how much', async () => {
    const known = status();
    report(known, 9n, 4n);
    const error = await known.waitFor(names, 7n, 5).catch((e: unknown) => e);
    expect(error).toBeInstanceOf(ProjectionBehind);
    expect(error).toMatchObject({ projection: 'accounts', lagEvents: 3, retryAfterMs: 250 });
  });

  it('throws ProjectionFaulted at once if the projection stops before the position', async () => {
    const known = status();
    const waiting = known.waitFor(['accounts'], 7n, 10_000);
    report(known, 4n, 4n, 'stopped');
    await expect(waiting).rejects.toThrow(new ProjectionFaulted('accounts', 'broken'));
  });

  it('succeeds if the projection stopped only after the position', async () => {
    const known = status();
    report(known, 8n, 8n, 'stopped');
    await expect(known.waitFor(names, 7n, 0)).resolves.toBeUndefined();
  });

  it('fails when the projector has ended', async () => {
    const known = status();
    const waiting = known.waitFor(names, 7n, 10_000);
    known.stopped('The projections have ended.');
    await expect(waiting).rejects.toBeInstanceOf(ProjectionFaulted);
    expect(known.all().map(({ state }) => state)).toEqual(['stopped', 'stopped']);
  });
});

describe('The status of the projections', () => {
  it('tells how far each is behind the head of the log', () => {
    const known = status();
    report(known, 9n, 4n);
    expect(known.all().map(({ projection, lagEvents }) => [projection, lagEvents])).toEqual([
      ['directory', 0],
      ['accounts', 5],
    ]);
  });
});

describe('A projection that is still catching up with the log after the server’s start', () => {
  it('refuses reads, even without a consistency token, and reports its progress in percent', async () => {
    const known = status(undefined, 8n);
    report(known, 8n, 2n);
    await known.waitFor(['directory'], 0n, 0);
    await expect(known.waitFor(names, 0n, 5)).rejects.toMatchObject({ lagEvents: 6, percent: 25 });
    expect([known.hasStarted, known.all()[1]]).toMatchObject([false, { state: 'catching-up', percent: 25 }]);
    report(known, 9n, 8n);
    await known.waitFor(names, 0n, 0);
    expect([known.hasStarted, known.all()[1]!.percent]).toEqual([true, undefined]);
  });

  it('makes a read fail at once with ProjectionBehind if it is too far behind to catch up in time', async () => {
    const waits = jest.fn();
    const known = status(waits, 1_000_000n);
    await expect(known.waitFor(names, 0n, 2_000)).rejects.toBeInstanceOf(ProjectionBehind);
    expect(waits).not.toHaveBeenCalled();
  });

  it('throws ProjectionFaulted on reads if it fails meanwhile, while other projections stay readable', async () => {
    const known = status(undefined, 8n);
    report(known, 8n, 5n, 'stopped');
    await known.waitFor(['directory'], 0n, 0);
    await expect(known.waitFor(['accounts'], 0n, 0)).rejects.toBeInstanceOf(ProjectionFaulted);
    expect(known.hasStarted).toBe(true);
  });
});

describe('A cached answer to a query', () => {
  it('is reused until its projection folds further events', async () => {
    const known = status();
    const cache = new AnswerCache(known);
    let reads = 0;
    const ask = (question = 'all'): Promise<{ n: number }> =>
      cache.answer('directory', question, async () => ({ n: ++reads }));
    report(known, 1n, 1n);
    expect([await ask(), await ask()]).toEqual([{ n: 1 }, { n: 1 }]);
    report(known, 1n, 2n);
    expect(await ask()).toEqual({ n: 1 });
    report(known, 2n, 2n);
    expect(await ask()).toEqual({ n: 2 });
    expect(await ask('others')).toEqual({ n: 3 });
  });

  it('is reused until its version changes, if it has a version', async () => {
    const known = status();
    const cache = new AnswerCache(known);
    let reads = 0;
    const ask = (version: string) => cache.answer('directory', 'all', async () => ({ n: ++reads }), version);
    await ask('first');
    report(known, 2n, 2n);
    expect([await ask('first'), await ask('second')]).toEqual([{ n: 1 }, { n: 2 }]);
  });

  it('is not kept when reading it failed', async () => {
    const cache = new AnswerCache(status());
    await expect(cache.answer('directory', 'all', () => Promise.reject(new Error('gone')))).rejects.toThrow('gone');
    await expect(cache.answer('directory', 'all', async () => ({ n: 1 }))).resolves.toEqual({ n: 1 });
  });

  it.each([
    [30, 1_000],
    [600, 2_000],
  ])('reads 1,000 lists of %i lines %i times if each is asked for twice', async (length, readCount) => {
    const cache = new AnswerCache(status());
    const read = jest.fn(async () => Array.from({ length }));
    for (let count = 0; count < 2_000; count++) await cache.answer('facts', `${count % 1_000}`, read, 'first');
    expect(read).toHaveBeenCalledTimes(readCount);
  });
});

test('A projection’s lag includes the events that came after the projector’s last report', () => {
  const known = status();
  report(known, 7n, 6n);
  expect(known.all(9n).map(({ lagEvents }) => lagEvents)).toEqual([2, 3]);
});
