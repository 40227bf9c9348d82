import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { boughtTogether } from '../../support/scenes/ties';
import { found } from '../../support/scenes/village';

test('The agent compares the network of a year with that of the year before', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 8);
  const { by, clusterId, members } = village;
  await moveClock(server, '2027-06-01T08:00:00Z');
  await boughtTogether(village, 'Sacks', '2026-12-31T20:00:00Z', [0, 1, 7]);
  await boughtTogether(village, 'Seed, dry', '2026-12-31T21:00:00Z', [0, 1, 2, 3]);
  await boughtTogether(village, 'Bottles \\new\\', '2027-03-01T09:00:00Z', [3, 4, 5, 6]);
  await by.coordinator.does('registerEnterprise', {
    name: 'Newcomer',
    size: 'MICRO',
    kind: 'FIRM',
    sector: 'Oil',
    clusterId,
    isMember: true,
  });
  await caughtUp(server);
  const open = await signedIn(server, by.agent);
  const read = async (search: string) => (await open(`/village/clusters/${clusterId}/network?${search}`)).text();
  const readText = async (search: string) => (await read(search)).replaceAll(/(<[^>]*>|\s)+/g, ' ');
  const year = 'from=2027-01-01&until=2027-12-31';
  const query = `{ cluster(id: "${clusterId}") { network { linked nodes { betweenness } ties { places } } } }`;

  await step('without the right to names, there are only figures', async () => {
    expect(await readText(year)).toMatch(/Members in the period 9 8 In the largest linked part 7 3/);
    expect(await read(`${year}&download=csv`)).not.toMatch(/Presser \d|class="network"/);
    expect(await read(`${year}&download=csv&program=gephi`)).not.toMatch(/Presser \d/);
    expect((await by.agent.ask(query)).cluster.network).toEqual({ linked: 8, nodes: [], ties: [] });
    expect((await members[0]?.by.ask(query))?.cluster.network).toBeNull();
  });

  await step('with it, each year has its own members and ties', async () => {
    await by.coordinator.doesApproved('changeRules', { networkNames: 'AGENTS_TOO' });
    expect(await readText(year)).toMatch(/7 of 9.*Bottles.*Linking groups · Presser 3 \(1\) Alone.*3 of 8.*Sacks/);
    expect(await readText('until=2026-12-31')).not.toMatch(/Seed, dry|Bottles|Newcomer/);
    expect((await open(`/village/clusters/${clusterId}/network?from=0226-03-01`)).status).toBe(422);
    expect(await readText('from=2030-01-01')).toContain('No members acted together');
    expect((await by.agent.ask(query)).cluster.network.nodes).toContainEqual({ betweenness: '0.533333' });
  });

  await step('the ties download as a table of edges', async () => {
    const [head, ...rows] = (await read(`${year}&download=csv`)).trim().split('\r\n');
    expect([head, rows.length]).toEqual(['Source,Target,Type,Weight,Member,Action', 8]);
    expect(rows).toContainEqual(expect.stringMatching(/^Presser 3,"Seed, dry",Undirected,1,/));
  });

  await step('only the file for Gephi has its backslashes escaped', async () => {
    expect(await read(year)).toMatch(/program=gephi[^>]*>Gephi</);
    expect(await read(`${year}&download=csv&program=gephi`)).toContain(String.raw`,Bottles \\new\\,Undirected`);
    expect(await read(`${year}&download=csv`)).toContain(String.raw`,Bottles \new\,Undirected`);
  });
});
