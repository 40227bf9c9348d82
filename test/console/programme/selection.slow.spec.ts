import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, giveRole, opening, plan } from '../../support/scenes/village';
import { openTask, paper, send, signIn, type Page } from '../driver';

test('A programme ranks several clusters in the pages, and collects their figures for its strategy', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  await village.by.coordinator.does('createCluster', {
    name: 'Weavers',
    sector: 'Cloth',
    territory: 'Gullele',
    stage: 'PRE_CLUSTER',
  });
  const [coordinator, ...members] = await signIn(server, village, [
    village.by.coordinator,
    ...village.members.map(({ by }) => by),
  ]);
  const clusters = `${server.url}/village/clusters`;

  const main = (page: Page) => page.getByRole('main').innerText();
  const fill = async (page: Page, fields: Record<string, string>) => {
    for (const [name, value] of Object.entries(fields)) await page.locator(`[name="${name}"]`).first().fill(value);
  };

  await step('ranks the candidates, and leads from the choice to the diagnostic', async () => {
    await coordinator.goto(clusters);
    await coordinator.getByRole('link', { name: 'All clusters' }).click();
    await coordinator.getByRole('link', { name: 'Selection' }).click();
    await send(coordinator, 'Save criteria', { Criterion: 'Jobs', Weight: '3' });
    for (const [name, mark] of Object.entries({ Pressers: '9', Weavers: '4' })) {
      await coordinator.getByRole('link', { name, exact: true }).click();
      await send(coordinator, 'Save marks', { 'Mark from 0 to 10': mark, Source: 'The census' });
    }
    expect(await main(coordinator)).toMatch(/1\. Pressers[^]*2\. Weavers/);
    await coordinator.getByText('Record the committee’s decision').click();
    await coordinator.getByLabel('Pressers', { exact: true }).check();
    await send(coordinator, 'Save decision');
    await openTask(coordinator, 'Record the cluster’s diagnostic');
    await coordinator.getByRole('link', { name: 'Record a study' }).click();
    await fill(coordinator, { 'demand.0.buyer': 'Hotels', 'demand.0.product': 'Oil in cans' });
    const study = coordinator.locator('form', { has: coordinator.locator('[name="demand.0.buyer"]') });
    await study.locator('input[type=file]').setInputFiles(paper);
    await study.getByRole('button', { name: 'Save study' }).click();
    expect(await main(coordinator)).toMatch(/What buyers ask for\s+Hotels\s+Oil in cans/);
  });

  await step('keeps the recorded ranking when marks change later', async () => {
    const marks = [{ criterion: 'Jobs', mark: 1, source: 'A visit' }];
    await village.by.coordinator.does('markCandidate', { clusterId: village.clusterId, marks });
    const before = coordinator.url();
    await coordinator.goto(`${clusters}/all/selection`);
    expect(await main(coordinator)).toMatch(/1\. Pressers\s+9 Chosen[^]*2\. Weavers[^]*today’s marks[^]*1\. Weavers/);
    await coordinator.goto(before);
  });

  await step('records a partner cluster with a joint venture', async () => {
    await send(coordinator, 'Add partner cluster', { Name: 'Adama', 'Country or region': 'Oromia' });
    await send(coordinator, 'Save result', { Title: 'A day in Adama', 'Participants from both clusters': '43' });
    expect(await main(coordinator)).toMatch(/Adama · Oromia[^]*A day in Adama[^]*43 participants/);
  });

  await step('collects the figures of three firms, and adds their total to the strategy', async () => {
    const firms = `${clusters}/${village.clusterId}/firms`;
    for (const member of members) {
      await member.goto(firms);
      await member.locator('[name=practices][value=RECYCLING]').check();
      await send(member, 'Send figures', { 'Jobs at the end': '12', Sales: '1,500' });
    }
    await coordinator.goto(firms);
    await send(coordinator, 'Close reporting and publish');
    await members[0]!.goto(firms);
    expect(await main(members[0]!)).toMatch(
      /3 firms reported[^]*36 \(from 3 of 3 firms\)[^]*Fewer than three firms[^]*4,500/,
    );
    await coordinator.goto(`${clusters}/all`);
    await coordinator.getByText('Write a strategy').click();
    await coordinator.locator('[name="targets.0.indicator"]').selectOption('JOBS');
    await send(coordinator, 'Save strategy', {
      'Name of the strategy': 'More jobs',
      By: '2029-12-31',
      'What is counted': 'Jobs',
      Figure: '100',
    });
    expect(await main(coordinator)).toMatch(/More jobs[^]*36 \/ 100, from 3 of 3 firms/);
    expect((await members[0]!.goto(`${clusters}/all`))!.status()).toBe(404);
  });

  await step('has a practice as a target, which members follow and the report lists', async () => {
    await coordinator.goto(`${clusters}/${village.clusterId}`);
    await coordinator.getByRole('link', { name: 'Write the plan' }).click();
    await coordinator.getByLabel('Vision').fill('Clean oil.');
    await coordinator.getByLabel('By', { exact: true }).first().fill('2026-12-31');
    await coordinator.getByLabel('Firms that recycle their waste').fill('10');
    await coordinator.getByRole('button', { name: 'Adopt this plan' }).click();
    await members[0]!.goto(`${clusters}/${village.clusterId}`);
    expect(await main(members[0]!)).toMatch(/Firms that recycle their waste\s+3 · target: 10[^]*from 3 of 3 firms/);
    await coordinator.goto(`${clusters}/${village.clusterId}/report`);
    expect(await main(coordinator)).toMatch(/Totals of 2025[^]*ecycl[^]*3 of 3/);
  });

  await step('lets the commission propose a purchase, which becomes the coordinator’s task', async () => {
    const commission = await giveRole(server, village, 'chair', { role: 'COMMISSION' });
    const [page] = await signIn(server, village, [commission]);
    for (const kind of ['purchases', 'sales', 'campaigns', 'consortia']) {
      await page.goto(`${server.url}/village/${kind}`);
      expect(await page.locator(`a[href="/village/${kind}/new"]`).count()).toBe(1);
      expect((await page.goto(`${server.url}/village/${kind}/new`))!.status()).toBe(200);
    }
    const { purchaseId } = await commission.does('openBulkPurchase', opening(village), 'purchaseId');
    const enterpriseIds = [village.members[0]!.enterpriseId];
    expect(await commission.isRefused('inviteEnterprises', { purchaseId, enterpriseIds })).toBe('NOT_PERMITTED');
    const { me } = await village.by.coordinator.ask('{ me { toDo { command subject { id } } } }');
    expect(me.toDo).toContainEqual({ command: 'inviteEnterprises', subject: { id: purchaseId } });
  });

  await step('records a training of workers, and says whose sex is not recorded', async () => {
    await coordinator.goto(`${clusters}/${village.clusterId}/training`);
    await fill(coordinator, { topic: 'Hygiene', place: 'The hall', 'newGuests.0.name': 'Tigist' });
    await coordinator.locator('input[type=file]').setInputFiles(paper);
    await coordinator.getByRole('button', { name: 'Save training' }).click();
    expect(await main(coordinator)).toContain('trainers and workers: 1, sex not recorded: 1');
  });

  await step('gives a new reporter 30 days for a period that ended long ago', async () => {
    const { clusterId, by } = village;
    const { by: reporter, personId: reporterId } = village.members[0]!;
    await moveClock(server, '2026-06-15T08:00:00.000Z');
    const targets = [{ name: 'Stalls', level: 'OUTPUT', value: '5', every: 'QUARTER', reporterId }];
    await by.coordinator.does('adoptClusterPlan', { clusterId, ...plan, targets });
    const { me } = await reporter.ask('{ me { toDo { command dueAt } } }');
    expect(me.toDo).toContainEqual({ command: 'reportClusterFigure', dueAt: '2026-07-15T08:00:00.000Z' });
  });
});
