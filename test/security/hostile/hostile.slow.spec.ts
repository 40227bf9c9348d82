import { Agent, request } from 'node:http';
import { connect } from 'node:net';
import * as fc from 'fast-check';
import { enterWith, codesFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { castFor } from '../permissions/cast';
import { hostileDocuments } from './documents';
import { hostileRequests, type Hostile } from './requests';
import { isLongRun } from '../../support/harness/long-run';

const count = isLongRun ? 10_000 : 1_000;

/** Twice what it has in use when it starts: with 10 kB more for each of 10,000 requests it would end. */
const smallHeap = ['sh', '-c', 'exec "$0" --max-old-space-size=200 dist/apps/api/src/main.js'];

describe('a server that gets abusive requests', () => {
  let server: SpawnedServer;
  let cast: Awaited<ReturnType<typeof castFor>>;
  let signedIn: Readonly<Record<string, string>>;
  const agent = new Agent({ keepAlive: true, maxSockets: 20 });

  beforeAll(async () => {
    server = await SpawnedServer.start(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' }, smallHeap);
    cast = await castFor(server, []);
    const [code] = await codesFor(cast.village, [cast.named['personId']!]);
    const entered = await enterWith(server, code!.join(''));
    signedIn = {
      authorization: `Bearer ${await server.token('delegate0@village')}`,
      cookie: entered.headers.getSetCookie()[0]!.split(';')[0]!,
      origin: server.url,
    };
  });
  afterAll(async () => {
    agent.destroy();
    await server.discard();
  });

  const answerTo = ({ path, headers, body }: Hostile) =>
    new Promise<{ status: number; text: string }>((answered, failed) => {
      const { port } = new URL(server.url);
      const asked = request({ agent, port, method: 'POST', path, headers: { ...signedIn, ...headers } }, (answer) => {
        const parts: Buffer[] = [];
        answer.on('data', (part: Buffer) => parts.push(part));
        answer.on('end', () => answered({ status: answer.statusCode!, text: Buffer.concat(parts).toString() }));
      });
      asked.on('error', failed).end(body);
    });

  const isOurFault = ({ status, text }: { status: number; text: string }): boolean =>
    status >= 500 || text.includes('"INTERNAL"');

  const answersHonestPeople = async (): Promise<void> =>
    expect(await cast.village.by.coordinator.ask('{ me { roles } }')).toEqual({ me: { roles: ['COORDINATOR'] } });

  it.each(Object.entries(hostileDocuments))('gives a clear answer or refusal to %s', async (_what, query) => {
    const { status, body } = await cast.by['delegate']!.send(query);
    expect([200, 400, 413]).toContain(status);
    expect(body.data ?? body.errors[0].extensions.code).toBeTruthy();
  });

  it(`answers ${count} malformed requests without an internal error, and serves valid ones meanwhile`, async () => {
    const requests = await fc.sample(hostileRequests(cast.named), { numRuns: count, seed: 12 });
    const faults: object[] = [];
    while (requests.length > 0) {
      const some = requests.splice(0, 500);
      const answers = await Promise.all(some.map(answerTo));
      faults.push(...answers.flatMap((answer, at) => (isOurFault(answer) ? [{ ...some[at], ...answer }] : [])));
      await answersHonestPeople();
    }
    expect(faults.slice(0, 3).map((fault) => JSON.stringify(fault))).toEqual([]);
  });

  it('releases a request whose client disconnects', async () => {
    const { port } = new URL(server.url);
    const head = `POST /graphql HTTP/1.1\r\nhost: x\r\ncontent-type: application/json\r\nauthorization: ${signedIn['authorization']}\r\n`;
    const started = Array.from({ length: 200 }, async (_, n) => {
      const socket = connect(Number(port));
      const sent = `${head}content-length: 1000\r\n\r\n{"query": "{ me`.slice(0, 60 + n * 2);
      await new Promise((written) => socket.write(sent, written));
      socket.destroy();
    });
    await Promise.all(started);
    await answersHonestPeople();
  });
});
