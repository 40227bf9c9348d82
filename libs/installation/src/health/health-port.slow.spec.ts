import { openHealthPort, type HealthPort, type Page } from './health-port';

const page = (body: string): Page => ({ status: 200, type: 'text/plain', body });

describe('the health port', () => {
  let port: HealthPort;
  afterEach(() => port.close());

  /** What it answers while the main thread says `answers` one after another, and nothing once there are no more. */
  async function asked(answers: string[], paths: readonly string[], givenUpAfter = 60_000): Promise<unknown[]> {
    const read = (): Promise<Page> =>
      answers.length > 0 ? Promise.resolve(page(answers.shift()!)) : new Promise<never>(() => undefined);
    port = await openHealthPort({ host: '127.0.0.1', port: 0, patience: 5_000, givenUpAfter }, read);
    const observed = [];
    for (const path of paths) {
      const answer = await fetch(`http://127.0.0.1:${port.port}${path}`);
      observed.push(answer.ok ? await answer.text() : answer.status);
    }
    return observed;
  }

  it('gives the server’s answer, and repeats the last one while the server is busy', async () => {
    const paths = ['/health/live', '/health/live', '/health/live?again', '/metrics', '/graphql'];
    expect(await asked(['first', 'second'], paths)).toEqual(['first', 'second', 'second', 503, 404]);
  });

  it('reports a failure once the server has been silent for too long', async () => {
    expect(await asked(['live'], ['/health/live', '/health/live'], 100)).toEqual(['live', 503]);
  });
});
