import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { limits } from '../../../apps/api/src/core/graphql/execution/options';
import { Client } from '../../support/harness/client';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { castFor } from './cast';
import { pageOf } from './page';
import { questionsAbout, requestsAbout, roles } from './requests';
import { openTo } from './trying';

describe('Every query and mutation of the API', () => {
  let server: SpawnedServer;
  let cast: Awaited<ReturnType<typeof castFor>>;
  beforeAll(async () => {
    // The server would compile each request just before the last role has sent it, which takes longer than answering.
    jest.replaceProperty(limits, 'usesBeforeCompiling', Infinity);
    server = await SpawnedServer.here(freshDirectory(), { JOINTLY_WORK_PER_PERSON: '1000000' });
    cast = await castFor(server, roles);
  });
  afterAll(() => {
    jest.restoreAllMocks();
    return server.discard();
  });

  it('is closed to whoever has no token, or one that has expired', async () => {
    const statuses = new Set<number>();
    const requests = [
      ...questionsAbout(cast.named, false).map((query) => ({ query })),
      ...requestsAbout(cast.named, 'outside').flat(),
    ];
    for (const bearer of [{}, { authorization: `Bearer ${await server.token('COORDINATOR', -1)}` }])
      for (const { query, ...rest } of requests) {
        const headers = { 'content-type': 'application/json', 'jointly-association': 'village', ...bearer };
        const body = JSON.stringify({ query, ...rest });
        statuses.add((await fetch(`${server.url}/graphql`, { method: 'POST', headers, body })).status);
      }
    expect([...statuses]).toEqual([401]);
  });

  it('is closed to a coordinator of another association, also if they name this one’s ids', async () => {
    const size = async () => (await cast.village.by.treasurer.ask('{ checkpoint { size } }')).checkpoint.size;
    const before = await size();
    const { by } = await found(server, 'otherplace', 1);
    const visiting = await Client.of(server, 'coordinator@otherplace', 'village');
    expect([...(await openTo(visiting, cast.named, 'visiting'))]).toEqual([]);
    await openTo(by.coordinator, cast.named, 'at home');
    expect(await size()).toBe(before);
  });

  it('is open to exactly the roles that docs/reference/permissions.md lists (`npm run permissions` writes it)', async () => {
    const page = resolve(__dirname, '../../../docs/reference/permissions.md');
    const open: Record<string, ReadonlySet<string>> = {};
    // Those who can take others' rights away come last.
    const { delegate, COORDINATOR, ...others } = cast.by;
    for (const [who, client] of Object.entries({ ...others, delegate, COORDINATOR }))
      open[who] = await openTo(client!, cast.named, who);
    const actual = pageOf(Object.keys(cast.by).map((who) => [who, open[who]!]));
    if (process.env['npm_lifecycle_event'] === 'permissions') writeFileSync(page, actual);
    expect(actual).toBe(readFileSync(page, 'utf8'));
  });
});
