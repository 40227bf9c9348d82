import { playTwoClusters } from '../../security/permissions/two-clusters';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { flour, importedFlour } from '../../support/scenes/flour';
import { evidence, giveRole, plan, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let village: Village;
let weaversId: string;
let agency: Client;

beforeAll(async () => {
  server = await SpawnedServer.here();
  ({ pressers: village, weaversId } = await playTwoClusters(server));
  agency = await giveRole(server, village, 'agency', { role: 'PROGRAMME' });
});
afterAll(() => server.discard());

async function read(reader: Client, path: string): Promise<string> {
  await caughtUp(server);
  const answer = await (await signedIn(server, reader))(`/village${path}`);
  expect([path, answer.status]).toEqual([path, 200]);
  return (await answer.text()).replace(/^[^]*<main/, '');
}

async function askCluster(reader: Client, fields: string, id = village.clusterId) {
  await caughtUp(server);
  return (await reader.ask(`{ cluster(id: "${id}") { ${fields} } }`)).cluster;
}

async function giveRoleToMember(index: number, role: string): Promise<Client> {
  const { by, personId, login } = village.members[index]!;
  const proposal = await village.by.coordinator.does('grantRole', { personId, role }, proposals);
  await village.by.treasurer.does('decide', verdict(proposal, 'FOR', undefined, login));
  return by;
}

test('A target is behind for the agency only if its figure is complete', async () => {
  const askUntil = async (day: string) =>
    (
      await askCluster(
        agency,
        `targets(periodEndsAt: "${day}T00:00:00Z", byQuarter: true) { name standing }`,
        weaversId,
      )
    ).targets;
  expect(await askUntil('2026-07-01')).toContainEqual({ name: 'SAVED', standing: 'BEHIND' });
  expect(await askUntil('2026-10-01')).toContainEqual({ name: 'SAVED', standing: 'INCOMPLETE' });
  expect(await askUntil('2026-10-01')).toContainEqual({ name: 'TAKING_PART', standing: 'BEHIND' });
});

test('A member with the role programme gets the agency’s figures in the pages, and by API on request', async () => {
  const member = await giveRoleToMember(1, 'PROGRAMME');
  const figures = '{ first reached atStart achieved }';
  const plain = `targets ${figures}`;
  const byQuarter = `targets(byQuarter: true) ${figures}`;
  const rounded = await askCluster(village.members[2]!.by, plain);
  expect(await askCluster(member, plain)).toEqual(rounded);
  expect(await askCluster(village.members[2]!.by, byQuarter)).toEqual(rounded);
  expect(await askCluster(member, byQuarter)).toEqual(await askCluster(agency, byQuarter));
  expect(await askCluster(agency, `${plain} attendance { members }`)).toEqual({ targets: null, attendance: null });
  // The course has the first quarter. Later ones are withheld, so there is no present sum, not even a rounded one.
  expect(await read(member, `/clusters/${village.clusterId}/cycle`)).toContain('260 ETB');
  for (const path of ['all', village.clusterId])
    expect(await read(member, `/clusters/${path}`)).not.toMatch(/260 ETB|rounded down/);
});

test('An agent with a firm gets all pages without the savings of lone buyers', async () => {
  const agent = await giveRoleToMember(3, 'CDA');
  const cluster = `/clusters/${village.clusterId}`;
  for (const path of ['', '/results', '/clusters/all', `${cluster}/cycle`, `${cluster}/report`]) {
    const page = await read(agent, path);
    expect(page).toMatch(/leave out joint actions of one or two members[^]*320(\.00| ETB)/);
    expect(page).not.toMatch(/187\.17|119\.63|627 ETB/);
  }
});

test('The agent’s links lead to the report on the last finished quarter', async () => {
  for (const path of ['', '/clusters'])
    expect(await read(village.by.agent, path)).toContain('/report?from=2026-07-01&amp;until=2026-09-30">Report');
});

test('A report’s download has no targets of a plan that was adopted later', async () => {
  const cluster = { name: 'Yarn', sector: 'Cloth', territory: 'Adama', stage: 'PRE_CLUSTER' };
  const { clusterId } = await village.by.coordinator.does('createCluster', cluster, 'clusterId');
  await village.by.agent.does('adoptClusterPlan', { ...plan, clusterId });
  const file = `/clusters/${clusterId}/report?download=csv`;
  expect(await read(village.by.agent, file)).toContain('Members taking part');
  expect(await read(village.by.agent, `${file}&until=2026-09-30`)).not.toContain('Members taking part');
});

test('A figure of a period’s first day is its start, and is not the end of the period before', async () => {
  const { clusterId, by } = village;
  const targets = [...plan.targets, { name: 'Waste', level: 'IMPACT', value: '10' }];
  await by.agent.does('adoptClusterPlan', { ...plan, clusterId, targets });
  const countedAt = '2026-07-01T00:00:00+03:00';
  const figure = { clusterId, name: 'Waste', value: '20', countedAt, method: 'Weighed', evidence };
  await by.agent.does('reportClusterFigure', figure);
  const fields = `before: targets(version: 2, periodEndsAt: "${countedAt}", byQuarter: true) { achieved }
    after: targets(periodStartsAt: "${countedAt}", byQuarter: true) { atStart }`;
  for (const reader of [by.agent, agency]) {
    const { before, after } = await askCluster(reader, fields);
    expect([before.at(-1), after.at(-1)]).toEqual([{ achieved: null }, { atStart: '20' }]);
  }
});

test('A withdrawn record does not count as run without the agent', async () => {
  const { clusterId, by } = village;
  const askShares = () => askCluster(by.agent, 'independence { withoutAgent { k n } }');
  const before = await askShares();
  const input = flour(village, { clusterId, title: 'Entered twice' });
  const record = await by.coordinator.does('recordJointAction', input, `recordId ${proposals}`);
  await by.treasurer.does('decide', verdict(record));
  expect(await askShares()).not.toEqual(before);
  await by.coordinator.doesApproved('withdrawRecordedAction', { recordId: record['recordId'], reason: 'Twice.' });
  expect(await askShares()).toEqual(before);
});

test('An estimated saving is named as one, and stays out of the proven savings', async () => {
  const { clusterId, by } = village;
  const input = { ...importedFlour(village, 7), clusterId, happenedAt: '2026-09-01T09:00:00Z', comparedAt: undefined };
  await by.coordinator.doesApproved('recordJointAction', input);
  expect(await read(by.agent, '')).toMatch(/626\.80[^]*plus \D*223\.00\D* estimated/);
  const report = await read(by.agent, `/clusters/${clusterId}/report?from=2026-07-01&until=2026-09-30`);
  expect(report).toMatch(/plus \D*223\.00\D* estimated[^]*saved: an estimated \D*223\.00/);
});

test('The agent sees a member’s last visit, and how many firms have reported', async () => {
  const { clusterId, by, members } = village;
  const { enterpriseId, by: firm } = members[4]!;
  await by.coordinator.doesApproved('changeRules', { networkNames: 'AGENTS_TOO' });
  const visit = { clusterId, topic: 'Visit', place: 'Workshop', enterpriseIds: [enterpriseId], evidence };
  for (const heldAt of ['2026-03-30T09:00:00Z', '2026-02-10T09:00:00Z'])
    await by.agent.does('recordTraining', { ...visit, heldAt });
  for (const path of ['', '/results'])
    expect(await read(by.agent, path)).toMatch(/Presser 4[^]*Last visited or trained on (30 March|March 30)/);
  await firm.does('reportFirmFigures', { clusterId, enterpriseId, year: 2025, jobs: 4, practices: [] });
  expect(await read(by.agent, `/clusters/${clusterId}/firms`)).toContain('1 of 5 firms has reported');
  expect(await askCluster(firm, 'reportingFirms(year: 2025) { k }')).toEqual({ reportingFirms: null });
});
