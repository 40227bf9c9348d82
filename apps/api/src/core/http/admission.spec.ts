import { setImmediate as nextTurn } from 'node:timers/promises';
import fastify from 'fastify';
import { takeInTurn } from './admission';

/**
 * What so many requests at once are answered, where each takes two seconds of the only core; and health, asked last.
 */
async function crowd(size: number): Promise<{ answers: number[]; answeredBeforeHealth: number }> {
  const server = fastify();
  let now = 0;
  let answered = 0;
  let answeredBeforeHealth = 0;
  takeInTurn(server, () => now);
  server.get('/work', async () => {
    now += 2_000;
    answered++;
    return 'done';
  });
  server.get('/health/live', async () => {
    answeredBeforeHealth = answered;
    return 'live';
  });
  await server.ready();
  const requests = Array.from({ length: size }, () => server.inject('/work'));
  await server.inject('/health/live');
  const answers = (await Promise.all(requests)).map(({ statusCode }) => statusCode);
  await server.close();
  return { answers, answeredBeforeHealth };
}

describe('an overloaded server', () => {
  it('answers requests that have not waited too long, and refuses the others as overloaded', async () => {
    const { answers } = await crowd(10);
    expect(answers).toEqual([200, 200, 200, ...Array<number>(7).fill(503)]);
  });

  it('answers health checks ahead of the queue', async () => {
    expect((await crowd(10)).answeredBeforeHealth).toBeLessThan(3);
  });

  it('refuses no request that it can still answer in time', async () => {
    expect((await crowd(3)).answers).toEqual([200, 200, 200]);
  });
});

/** The most requests that are started in one turn of the event loop, if each of 100 takes so many milliseconds. */
async function mostInOneTurn(durationMs: number): Promise<number> {
  const server = fastify();
  let now = 0;
  let inTurn = 0;
  let most = 0;
  let isOver = false;
  takeInTurn(server, () => now);
  server.get('/work', async () => {
    now += durationMs;
    most = Math.max(most, ++inTurn);
    return 'done';
  });
  await server.ready();
  const newTurn = (): void => {
    inTurn = 0;
    if (!isOver) setImmediate(newTurn);
  };
  newTurn();
  await Promise.all(Array.from({ length: 100 }, () => server.inject('/work')));
  isOver = true;
  await server.close();
  return most;
}

/** How many requests take their first step together, in one rush after the other. */
async function listBatches(rushes: readonly { at: number; size: number; durationMs: number }[]): Promise<number[]> {
  const server = fastify();
  const batches: number[] = [];
  let now = 0;
  let atFirstStep = 0;
  takeInTurn(server, () => now);
  server.get<{ Params: { durationMs: string } }>('/work/:durationMs', async ({ params }) => {
    atFirstStep++;
    await Promise.resolve();
    if (atFirstStep > 0) batches.push(atFirstStep);
    atFirstStep = 0;
    now += Number(params.durationMs);
    return 'done';
  });
  await server.ready();
  for (const { at, size, durationMs } of rushes) {
    now = at;
    await Promise.all(Array.from({ length: size }, () => server.inject(`/work/${durationMs}`)));
    await nextTurn();
  }
  await server.close();
  return batches;
}

describe('a busy server', () => {
  it.each([
    [0, 32],
    [4, 5],
    [50, 1],
  ])('starts requests of %d ms in groups of at most %d for each turn of the event loop', async (durationMs, most) => {
    expect(await mostInOneTurn(durationMs)).toBe(most);
  });

  it('lets the requests of a batch take their steps together, in batches that grow while they are quick', async () => {
    expect(await listBatches([{ at: 0, size: 60, durationMs: 0 }])).toEqual([1, 4, 16, 32, 7]);
  });

  it('begins with a small batch after a pause, since the next requests may be slow', async () => {
    const quick = { at: 0, size: 21, durationMs: 0 };
    const slow = { at: 60_000, size: 7, durationMs: 100 };
    expect(await listBatches([quick, slow])).toEqual([1, 4, 16, 4, 1, 1, 1]);
  });
});
