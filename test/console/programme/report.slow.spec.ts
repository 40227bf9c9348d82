import { range } from 'es-toolkit';
import { clusterIndicatorSchema, practiceSchema } from '@jointly/domain';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';
import { download, lookAt } from '../browser/browser';
import { signIn, type Page } from '../driver';
import { mend } from '../kinds/mend';
import { shows } from '../kinds/mending';

const midnight = (day: string) => `${day}T00:00:00+03:00`;
const longName = (place: number) => `${place} ${'Workshops with a long name '.repeat(4)}`.trim();
const computed = (indicator: string, value = '40') => ({ name: indicator, indicator, level: 'OUTCOME', value });
const targets = [
  computed('SAVED', '25000000'),
  computed('TAKING_PART', '3'),
  computed('JOINT_ACTIONS'),
  computed('JOBS'),
  { name: 'Waste', level: 'IMPACT', value: '10', isLowerBetter: true },
];
const activities = [
  { name: 'Trade fair', responsible: 'Chamber', dueAt: midnight('2026-03-01') },
  { name: 'Joint label', dueAt: midnight('2026-04-20') },
];
const countSheets = (page: Page) =>
  lookAt(
    page,
    async (shown) => (await shown.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0,
  );

test('An agent and the agency follow a cluster’s progress, and print a quarter’s report', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const { by, clusterId, members } = village;
  const programme = await giveRole(server, village, 'ministry', { role: 'PROGRAMME' });
  const home = `${server.url}/village/clusters/${clusterId}`;
  const firstQuarter = `${home}/report?from=2026-01-01&until=2026-03-31`;
  const plan = { clusterId, vision: 'Clean oil.', startsAt: midnight('2026-01-03'), endsAt: midnight('2027-01-01') };
  const adopt = (changes: object) => by.agent.does('adoptClusterPlan', { ...plan, targets, activities, ...changes });
  const reportWaste = (value: string, day: string) =>
    by.agent.does('reportClusterFigure', {
      clusterId,
      name: 'Waste',
      value,
      countedAt: midnight(day),
      method: 'Weighed',
      evidence,
    });
  const buy = (title: string, day: string) =>
    by.coordinator.doesApproved('recordJointAction', {
      kind: 'PURCHASE',
      settlement: 'OUTSIDE',
      title,
      unit: 'kg',
      amount: birr(320_000),
      priceAlone: birr(1_000),
      rows: members.map(({ enterpriseId }) => ({ enterpriseId, quantity: '100' })),
      happenedAt: midnight(day),
      comparedAt: midnight(day),
      evidence,
      comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) },
    });

  await adopt({});
  await moveClock(server, '2026-03-10T08:00:00Z');
  for (const day of ['2022-05-01', '2025-11-01', '2026-02-10']) await buy(`Seed of ${day}`, day);
  for (const [year, jobs] of [
    [2023, 6],
    [2025, 9],
  ] as const) {
    const figures = {
      clusterId,
      year,
      jobs,
      sales: birr(jobs * 900_000),
      practices: Object.keys(practiceSchema.words),
    };
    for (const { by: firm, enterpriseId } of members)
      await firm.does('reportFirmFigures', { ...figures, enterpriseId });
    await by.coordinator.does('publishFirmTotals', { clusterId, year });
  }
  await moveClock(server, '2026-04-10T08:00:00Z');
  await buy('Bottles', '2026-04-05');
  await reportWaste('30', '2026-01-03');
  await reportWaste('29', '2026-03-01');
  await reportWaste('20', '2026-04-01');
  const [agent, agency, coordinator] = await signIn(server, village, [by.agent, programme, by.coordinator]);

  await step('the report has an activity’s status from its day on, also after the plan is revised', async () => {
    const mark = async (entry: string, fields = {}) => {
      await agent.goto(home);
      const fair = agent.locator('section', { has: agent.getByRole('heading', { name: 'Trade fair' }) });
      expect(await mend(agent, fair, entry, fields)).toEqual([]);
    };
    await shows(agent, home, /Trade fair[^]*Overdue[^]*Joint label[^]*Due soon/);
    await mark('Mark as done', { Date: '2026-03-20' });
    await shows(agent, firstQuarter, /Trade fair · Chamber\s+Done on 20 March/);
    await mark('Correct', { Date: '2026-04-01' });
    await shows(agent, firstQuarter, /Trade fair · Chamber\s+Due 28 February\s+Overdue/);
    await adopt({ vision: 'Oil for export.', activities: activities.toReversed() });
    await shows(agent, home, /Oil for export[^]*Trade fair[^]*Done on 1 April/);
    await mark('Open again');
    await shows(agent, home, /Trade fair[^]*Overdue/);
    await mark('Mark as dropped');
    await shows(agent, home, /Dropped on 10 April/);
  });

  await step('the plan’s form refuses two activities of the same name', async () => {
    await agent.goto(`${home}?revise=true`);
    await agent.getByRole('group', { name: 'Activity' }).first().getByLabel('What').fill('Trade fair');
    await agent.getByRole('button', { name: 'Adopt this plan' }).click();
    expect(await agent.getByRole('alert').innerText()).toContain('Two activities are called “Trade fair”');
  });

  await step('a past quarter has its own figures and the revised plan, for both readers', async () => {
    for (const page of [agent, agency]) {
      await page.goto(`${home}/report`);
      await page.getByText('Choose a quarter').click();
      await page.getByRole('link', { name: 'Q1 2026' }).click();
      const text = await shows(
        page,
        page.url(),
        /Report · Q1 2026[^]*Oil for export[^]*revised on 10 April 2026[^]*Waste\s+29\s+10\s+Behind/,
      );
      expect(text).not.toContain('Bottles');
      expect((await countSheets(page)) ?? 2).toBe(2);
    }
    await shows(agency, `${home}/report?from=2026-04-01&until=2026-04-09`, /Report · Q1 2026/);
  });

  await step('Progress covers ten years, and ends with the last quarter for the agency', async () => {
    await shows(agent, `${home}/cycle?from=2016-04-11`, /Waste\s+20\s+On track[^]*without the agent\s+2 of 2/);
    await shows(
      agency,
      `${home}/cycle`,
      /Waste\s+29\s+Behind[^]*without the agent\s+1 of 1[^]*recycle their waste\s+4/,
    );
    expect((await agent.goto(`${home}/cycle?from=2012-01-01`))?.status()).toBe(422);
  });

  await step('a correction says that the agent helped with a past action, and another takes that back', async () => {
    const [treasurer] = await signIn(server, village, [by.treasurer]);
    const { recordedActions } = await by.coordinator.ask('{ recordedActions(first: 1) { nodes { id } } }');
    const record = `${server.url}/village/recorded/${recordedActions.nodes[0].id}`;
    for (const hasHelped of [true, false]) {
      await coordinator.goto(record);
      await coordinator.goto(
        server.url + (await coordinator.locator('a[href*="corrects="]').first().getAttribute('href')),
      );
      const box = coordinator.getByLabel('The development agent helped');
      expect(await box.isChecked()).toBe(!hasHelped);
      await (hasHelped ? box.check() : box.uncheck());
      await coordinator.getByRole('button', { name: 'Send for approval' }).click();
      await coordinator.getByRole('heading', { name: 'Bottles' }).first().waitFor();
      await shows(treasurer, record, /The development agent helped/);
      await treasurer.getByRole('button', { name: 'Approve' }).click();
      await caughtUp(server);
      await shows(agent, `${home}/cycle`, hasHelped ? /without the agent\s+1 of 2/ : /without the agent\s+2 of 2/);
    }
  });

  await step('a corrected goal is in the report that is due, and in the downloads', async () => {
    await adopt({ targets: [...targets.slice(0, -1), { ...targets.at(-1), value: '4' }] });
    await shows(agent, firstQuarter, /Waste\s+29\s+4\s+Behind[^]*Seed of 2026-02-10\s+10 Feb 2026/);
    expect((await download(agent, 'CSV')).text).toMatch(/Waste,,,29,4,+Behind[^]*Seed of 2026-02-10,2026-02-10/);
    await shows(agency, `${server.url}/village/clusters/all`, /Waste: 29 \/ 4/);
    expect((await download(agency, 'CSV')).text).toMatch(/,Behind\s[^]*Waste: 29 \/ 4"?,.*Waste/);
    await shows(agent, `${home}/cycle`, /Totals so far[^]*Not counted[^]*Saved by acting together\s+[\d,]+\sETB/);
  });

  await step('the plan’s form asks before a new name leaves figures or a status behind', async () => {
    await agent.goto(`${home}?revise=true`);
    await agent.locator('[name="activities.0.name"]').fill('Fair');
    await agent.locator('[name="activities.0.actionIds.0"]').selectOption({ label: 'Bottles · 5 Apr 2026' });
    await agent.locator('input[name^=targets][value=Waste]').fill('Refuse');
    await agent.getByRole('button', { name: 'Adopt this plan' }).click();
    expect(await agent.getByRole('main').innerText()).toMatch(/reported figures: Waste[^]*an activity: Trade fair/);
    for (const part of ['targets', 'activities']) await agent.getByLabel(`Yes, change the ${part}`).check();
    await agent.getByRole('button', { name: 'Adopt this plan' }).click();
    await shows(agent, home, /3 January 2026 to 31 December 2026[^]*Refuse/);
    await caughtUp(server);
    const { cluster } = await by.agent.ask(`{ cluster(id: "${clusterId}") { targets { name isLowerBetter } } }`);
    expect(cluster.targets).toContainEqual({ name: 'Refuse', isLowerBetter: true });
  });

  await step('a target that should fall starts at its first figure', async () => {
    await adopt({ startsAt: midnight('2026-01-01') });
    await shows(agent, home, /Waste\s+20 · target: 10\s+30 at the start/);
    await shows(agency, firstQuarter, /Waste\s+29\s+10\s+Behind/);
    const { cluster } = await programme.ask(`{ cluster(id: "${clusterId}") { targetCourses { expectedAtStart } } }`);
    expect(cluster.targetCourses.at(-1)).toEqual({ expectedAtStart: '30' });
  });

  await step('every chart begins and ends with the figures of its target, and members get no chart', async () => {
    await adopt({
      targets: [...Object.keys(clusterIndicatorSchema.words).map((name) => computed(name)), targets.at(-1)],
    });
    await caughtUp(server);
    const query = `{ cluster(id: "${clusterId}") {
      targets(byQuarter: true) { baseline achieved } targetCourses { points { achieved } } independence { end } } }`;
    for (const reader of [by.agent, programme]) {
      const { cluster } = await reader.ask(query);
      const courses: { points: { achieved: string }[] }[] = cluster.targetCourses;
      const edges = courses.map(({ points }) => ({ baseline: points[0]?.achieved, achieved: points.at(-1)?.achieved }));
      expect(edges).toEqual(cluster.targets);
    }
    expect((await members[0]!.by.ask(query)).cluster).toMatchObject({ targetCourses: null, independence: null });
  });

  await step('the fullest reports print on two sheets in the wordiest languages', async () => {
    for (const place of range(7)) {
      await buy(longName(place), '2026-04-06');
      const training = { clusterId, topic: longName(place), place: 'Adama', heldAt: midnight('2026-04-02'), evidence };
      await by.agent.does('recordTraining', {
        ...training,
        enterpriseIds: members.map(({ enterpriseId }) => enterpriseId),
      });
    }
    // These are the most targets with three rows, two rows and one row of charts.
    for (const count of [9, 18, 30]) {
      await adopt({
        vision: 'Every presser has seed in spring. '.repeat(55).trim(),
        targets: range(count).map((place) => targets[place] ?? { name: longName(place), level: 'OUTPUT', value: '5' }),
        activities: range(50).map((place) => ({ name: longName(place), responsible: 'Chamber of commerce' })),
      });
      for (const [language, title] of [
        ['fr', /Rapport/],
        ['es', /Informe/],
      ] as const) {
        // The coordinator's report also has the seal.
        await shows(coordinator, `${home}/report?from=2026-04-01&until=2026-06-30&language=${language}`, title);
        expect([count, language, (await countSheets(coordinator)) ?? 2]).toEqual([count, language, 2]);
      }
    }
    // Without the seal, the lists beside the network's picture are longer.
    await by.coordinator.doesApproved('changeRules', { networkNames: 'AGENTS_TOO' });
    await shows(agent, `${home}/report?from=2026-04-01&until=2026-06-30`, 'Links groups');
    expect((await countSheets(agent)) ?? 2).toBe(2);
  });

  await step('a year later, an old report keeps its plan, and a total of fewer firms is not behind', async () => {
    await moveClock(server, '2027-01-10T08:00:00Z');
    await adopt({});
    for (const { by: firm, enterpriseId } of members.slice(1))
      await firm.does('reportFirmFigures', { clusterId, enterpriseId, year: 2026, jobs: 10 });
    await by.coordinator.does('publishFirmTotals', { clusterId, year: 2026 });
    const [page] = await signIn(server, village, [by.agent]);
    await shows(page, firstQuarter, /revised on 10 April 2026 · The revision of 10 January 2027 does not apply/);
    await shows(page, `${home}/cycle`, /30\s+Incomplete[^]*from 3 of 4 firms · at the start from 4 of 4 firms/);
  });
});
