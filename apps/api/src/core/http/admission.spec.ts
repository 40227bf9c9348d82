import fastify from 'fastify';
import { takeInTurn } from './admission';

/** What so many requests at once are answered, where each takes two seconds of the only core; and health, asked last. */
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
  const all = Array.from({ length: size }, () => server.inject('/work'));
  await server.inject('/health/live');
  const answers = (await Promise.all(all)).map(({ statusCode }) => statusCode);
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

  it('refuses no request while it has time for all', async () => {
    expect((await crowd(3)).answers).toEqual([200, 200, 200]);
  });
});
