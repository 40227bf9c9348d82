import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { crawl } from '../../support/harness/crawl';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found, plan, type Village } from '../../support/scenes/village';
import { download, lookAt } from '../browser/browser';
import { signIn } from '../driver';
import { shows } from '../kinds/mending';

/** A phone may show 2,500 px, of which provisional results need 150. */
const greatestHeight = 2_350;

const actions = [
  ['2023-11-10', 'PURCHASE', 'Niger seed from the harvest of 2023'],
  ['2025-01-10', 'PURCHASE', 'Bottles and caps, one litre'],
  ['2025-03-10', 'SALE', 'Oil cake for the dairy union'],
  ['2025-04-10', 'CAMPAIGN', 'Stand at the Adama trade fair'],
  ['2025-05-10', 'PURCHASE', 'Filter cloth'],
  ['2025-06-10', 'PURCHASE', 'Printed labels with the joint mark'],
  ['2025-07-10', 'SALE', 'Linseed oil for Hotel Rift Valley'],
  ['2025-08-10', 'PURCHASE', 'Spare screws for the presses'],
  ['2025-09-10', 'CAMPAIGN', 'Radio spots before New Year'],
  ['2025-10-10', 'PURCHASE', 'Jute sacks'],
  ['2026-01-12', 'SALE', 'Refined oil for the university canteen'],
] as const;

/** Every other action has papers, and saves 12,000 for three members. The others save an estimated 8,000 for two. The billed sale is not paid. */
async function recordActions({ by, members, supplierId }: Village): Promise<void> {
  for (const [index, [day, kind, title]] of actions.entries()) {
    const happenedAt = `${day}T09:00:00Z`;
    const isBilled = day > '2026';
    const isProven = index % 2 === 0;
    const alone = birr(kind === 'SALE' ? 16_000 : 24_000);
    const takers = isProven && !isBilled ? members.slice(0, 3) : members.slice(3, 5);
    await by.coordinator.doesApproved('recordJointAction', {
      ...{ kind, title, happenedAt, supplierId, settlement: isBilled ? 'BILLED' : 'OUTSIDE' },
      ...(isProven && {
        evidence,
        comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) },
        comparedAt: happenedAt,
      }),
      rows: takers.map(({ enterpriseId }) => ({ enterpriseId, amount: birr(20_000), alone })),
    });
  }
}

test('A group shows its results at a meeting', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 6);
  const { by, clusterId, members } = village;
  await by.coordinator.does('registerEnterprises', { members: [{ name: 'Twice' }], evidence });
  const purchaseId = await cheeseDelivered(server, { ...village, members: members.slice(0, 2) });
  const lines = [{ kind: 'GOODS', amount: birr(100) }];
  await by.treasurer.does('recordInvoice', {
    purchaseId,
    supplierId: village.supplierId,
    number: 'D-1',
    lines,
    evidence,
  });
  await moveClock(server, '2026-04-20T08:00:00Z');
  await recordActions(village);
  const { enterprises } = await by.coordinator.ask('{ enterprises(first: 1, search: "Twice") { nodes { id } } }');
  await by.coordinator.doesApproved('joinEntries', {
    duplicateId: enterprises.nodes[0].id,
    originalId: members[5]!.enterpriseId,
  });
  await by.agent.does('adoptClusterPlan', { ...plan, clusterId });
  const [officer, agent, member] = await signIn(server, village, [by.coordinator, by.agent, members[0]!.by]);
  const home = `${server.url}/village`;
  const cluster = `/clusters/${clusterId}`;

  await step('Results has one short table, and draws estimates apart', async () => {
    const text = await shows(officer, `${home}/results`, /Kept on time[^]*canteen[^]*once the buyer has paid/);
    expect(text).not.toMatch(/Presser|Not counted|unpaid/);
    expect(await officer.locator('.table thead th').count()).toBe(5);
    expect(await officer.locator('.table tbody tr').count()).toBe(12);
    expect(await officer.content()).toMatch(/class="estimate"[^]*Saved \(ETB\)[^]*· Estimated/);
    await lookAt(officer, async (shown) => {
      await shown.setViewportSize({ width: 360, height: 800 });
      expect(await shown.locator('html').evaluate(({ scrollHeight }) => scrollHeight)).toBeLessThan(greatestHeight);
    });
    await shows(officer, `${home}/results/details?until=2026-02-28`, 'Still unpaid today');
  });

  await step('its download has the days shown, and a released address keeps its twelve months', async () => {
    await officer.goto(`${home}/results`);
    expect((await download(officer, 'CSV')).text).toContain('Niger seed');
    const open = await signedIn(server, by.coordinator);
    const read = async (search: string) => (await open(`/village/results?${search}`)).text();
    expect(await read('download=csv')).not.toContain('Niger seed');
    expect(await read('members.download=csv')).toMatch(/Presser 0,.*,12010\.00/);
  });

  await step('each role has one total on all its pages, with its period', async () => {
    const pages = [
      [officer, ['', '/results', '/results/months'], /60,020\.00\sETB\s+All time/],
      [officer, ['/audit/savings'], /All time\s+60,020\.00/],
      [officer, ['/members'], /Saved, all time[^]*20,010\.00/],
      [officer, [`/members/${members[0]!.enterpriseId}`], /20,010\.00\sETB\s+All time/],
      [agent, ['', '/results'], /60,020\.00\sETB\s+Since Q4 2023/],
      [agent, [cluster, `${cluster}/cycle`, `${cluster}/report`, '/clusters/all'], /60,020\sETB[^]*all years so far/],
      [member, [''], /20,010\.00\sETB\s+All time/],
      [member, ['/benefits'], /All time[^]*20,010\.00/],
    ] as const;
    for (const [viewer, paths, total] of pages) for (const path of paths) await shows(viewer, home + path, total);
  });

  await step('the report accounts for every member, and draws the network if the agent may see names', async () => {
    const counts =
      /in the period\s+6\s+In the largest linked part\s+3\s+In other linked parts\s+2\s+Acted with no other member\s+1/;
    await shows(agent, `${home}${cluster}/report`, counts);
    expect(await agent.content()).not.toMatch(/class="network"|Presser \d/);
    await by.coordinator.doesApproved('changeRules', { networkNames: 'AGENTS_TOO' });
    await shows(agent, `${home}${cluster}/report`, 'Alone · Presser 5');
    expect(await agent.locator('svg.network').count()).toBe(1);
  });

  await step('a duplicate is no member, and a firm that reported and left is still counted', async () => {
    const { by: leaver, enterpriseId } = members[5]!;
    await leaver.does('reportFirmFigures', { clusterId, enterpriseId, year: 2025, jobs: 4 });
    await by.coordinator.doesApproved('endMembership', { enterpriseId, reason: 'It moves away.' });
    await caughtUp(server);
    const february = 'periodStartsAt: "2026-02-01T00:00:00Z", periodEndsAt: "2026-02-20T00:00:00Z"';
    const answer = await by.agent.ask(`{ cluster(id: "${clusterId}") {
      months(${february}) { members } network(${february}) { members } reportingFirms(year: 2025) { k n }
    } }`);
    expect(answer.cluster).toEqual({
      months: [{ members: 6 }],
      network: { members: 6 },
      reportingFirms: { k: 1, n: 6 },
    });
  });

  await step('a member that moves to another cluster stays on both sides of the ratio', async () => {
    const other = { name: 'Millers', sector: 'Flour', territory: 'Adama', stage: 'PRE_CLUSTER' };
    const { clusterId: otherId } = await by.coordinator.does('createCluster', other, 'clusterId');
    for (const { enterpriseId } of members.slice(0, 3))
      await by.coordinator.doesApproved('reclassifyEnterprise', { enterpriseId, size: 'MICRO', clusterId: otherId });
    await caughtUp(server);
    for (const viewer of [officer, agent])
      await shows(viewer, `${home}/results?cluster=${clusterId}`, /5\s+of 6 members took part/);
  });

  await step('a crawl finds no impossible ratio, also in a period without commitments', async () => {
    const pages = ['/results', '/results/details', '/audit/report', cluster, `${cluster}/cycle`, `${cluster}/report`];
    const paths = pages.flatMap((page) => [`/village${page}`, `/village${page}?from=2024-01-01&until=2024-03-31`]);
    const crawled = await crawl(await signedIn(server, by.treasurer), paths, (path) => paths.includes(path));
    expect(crawled.map(({ status }) => status)).toEqual(paths.map(() => 200));
  });

  await step('a year later, officers see and sort the members’ savings of the last twelve months', async () => {
    await moveClock(server, '2027-02-10T09:00:00Z');
    const rows = members.slice(3, 5).map(({ enterpriseId }) => ({ enterpriseId, amount: birr(10), alone: birr(17) }));
    await by.coordinator.doesApproved('recordJointAction', {
      ...{ kind: 'PURCHASE', title: 'Twine', happenedAt: '2027-02-01', settlement: 'OUTSIDE', clusterId, rows },
      ...{ evidence, comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) }, comparedAt: '2027-02-01' },
    });
    await caughtUp(server);
    const [treasurer] = await signIn(server, village, [by.treasurer]);
    await shows(treasurer, `${home}/results`, /14\.00\sETB\s+Last 12 months/);
    await shows(treasurer, `${home}/members?sort=-saved`, /Saved, last 12 months[^]*Presser 3[^]*\s7\.00[^]*Presser 0/);
    await shows(treasurer, `${home}/members/${members[3]!.enterpriseId}`, /\s7\.00\sETB\s+Last 12 months/);
  });
});
