import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, giveRole } from '../../support/scenes/village';
import { download, flawsOf, withScript } from '../browser/browser';
import { choose, menuEntries, paper, send, signIn, type Page } from '../driver';
import { mend } from '../kinds/mend';

test('An agent writes, reports on and revises a cluster’s plan, and members read it', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1);
  const { by, members } = village;
  const { networkId } = await by.coordinator.does('formNetwork', { name: 'Adama' }, 'networkId');
  await members[0]!.by.does('joinNetwork', { networkId, enterpriseId: members[0]!.enterpriseId });
  const [agent, member, coordinator, treasurer] = await signIn(server, village, [
    by.agent,
    members[0]!.by,
    by.coordinator,
    by.treasurer,
  ]);

  const vision = 'Every presser has seed in spring.';
  const row = (page: Page, name: string, place = 0) => page.getByRole('group', { name }).nth(place);

  await step('is written by the agent, who fills in only what it needs', async () => {
    await agent.getByRole('link', { name: 'Plan', exact: true }).click();
    const page = await withScript(agent);
    await page.getByRole('heading', { name: 'There is no plan yet' }).waitFor();
    await page.getByRole('link', { name: 'Write the plan' }).click();
    await page.getByLabel('Vision').fill(vision);
    await page.getByLabel('Members taking part').fill('12');
    await page.getByLabel('By', { exact: true }).first().fill('2026-12-31');
    const jobs = row(page, 'A figure that we count ourselves');
    await jobs.getByLabel('Figure').fill('1,200');
    await page.getByRole('button', { name: 'Adopt this plan' }).click();
    expect(await page.getByRole('alert').innerText()).toContain('Something is missing');
    await jobs.getByLabel('What is counted').fill('Jobs');
    await row(page, 'Activity').getByLabel('What').fill('Buy seed');
    await row(page, 'Activity').getByLabel('Who').fill('Chamber <b>');
    await row(page, 'Activity').getByLabel('By', { exact: true }).fill('2026-06-30');
    await page.getByRole('button', { name: 'Adopt this plan' }).click();
    await page.getByRole('heading', { name: vision }).waitFor();
    const text = await page.getByRole('main').innerText();
    expect(text).toMatch(/Members taking part\s+0 · target: 12/);
    expect(text).toContain('Chamber <b> · Due 30 June');
  });

  await step('shows the latest figure that was reported for a target, until it is corrected or withdrawn', async () => {
    await agent.reload();
    await agent.getByText('Report a figure').click();
    await agent.locator('[name=value]').fill('950');
    await agent.getByLabel('How it was counted').fill('Survey');
    await agent.getByLabel('Photos or a PDF').first().setInputFiles(paper);
    await agent.getByLabel('Counted on').fill('2031-01-01');
    await agent.getByRole('button', { name: 'Save figure' }).click();
    await agent.getByRole('alert').waitFor();
    await agent.getByLabel('Counted on').fill('2026-01-01');
    await agent.getByLabel('Photos or a PDF').first().setInputFiles(paper);
    await agent.getByRole('button', { name: 'Save figure' }).click();
    await agent.getByText('950 · target: 1,200').waitFor();
    const corrected = agent.getByRole('listitem').filter({ hasText: 'Survey' });
    expect(await mend(agent, corrected, 'Correct', { Figure: '95' })).toEqual([]);
    await agent.getByText('95 · target: 1,200').waitFor();
    await send(agent, 'Withdraw', { Why: 'Counted twice' });
    await agent.getByText('target: 1,200').waitFor();
    expect(await agent.getByText('950').count()).toBe(0);
  });

  await step('has a study that records the cluster’s strengths and obstacles', async () => {
    await agent.getByRole('link', { name: 'Organisation' }).click();
    await agent.getByText('Record a study').click();
    await agent.getByLabel('Too much to organise').check();
    await row(agent, 'Strengths').getByLabel('1.').fill('Old trade');
    await send(agent, 'Save study');
    await agent.getByRole('heading', { name: 'Strengths' }).waitFor();
    expect(await agent.getByRole('main').innerText()).toMatch(/Too much to organise\s+Strengths\s+Old trade/);
  });

  await step('has trainings beside the activity that they belong to', async () => {
    await agent.getByRole('link', { name: 'Record a training or a visit' }).click();
    await agent.getByLabel('Topic').fill('Oil content');
    await agent.getByLabel('Where').fill('University');
    await agent.getByLabel('Part of').selectOption('Buy seed');
    await agent.getByLabel('Photo of the signed list').setInputFiles(paper);
    await agent.getByRole('button', { name: 'Save' }).click();
    await agent.getByRole('alert').waitFor();
    await agent.getByLabel('Presser 0').check();
    await agent.getByLabel('Photo of the signed list').setInputFiles(paper);
    await agent.getByRole('button', { name: 'Save' }).click();
    const activity = agent.locator('section', { has: agent.getByRole('heading', { name: 'Buy seed' }) });
    await activity.getByText('University · members: 1').waitFor();
    await activity.getByRole('link', { name: 'Oil content' }).click();
    expect(await agent.getByLabel('Presser 0').isChecked()).toBe(true);
    await agent.getByLabel('Topic').fill('Oil content of seed');
    await agent.getByRole('button', { name: 'Save' }).click();
    await activity.getByRole('link', { name: 'Oil content of seed' }).click();
    await agent.getByRole('link', { name: 'Photo of the signed list' }).waitFor();
  });

  await step('is reported for a period, on paper and for a spreadsheet', async () => {
    await agent.goto(`${server.url}/village/clusters`);
    await agent.getByRole('link', { name: 'Report', exact: true }).click();
    const page = await withScript(agent);
    const listed = async () => page.getByRole('main').innerText();
    expect(await listed()).toMatch(/Members taking part\s+0\s+0\s+12[^]*Oil content of seed/);
    await page.getByLabel('Until').fill('2025-12-31');
    await page.getByRole('button', { name: 'Show period' }).click();
    await page.getByText('Oil content of seed').waitFor({ state: 'detached' });
    await page.getByLabel('Until').fill('');
    await page.getByRole('button', { name: 'Show period' }).click();
    await page.getByText('Oil content of seed').waitFor();
    const { text: file } = await download(page, 'CSV');
    expect(file).toMatch(
      /Outputs,Members taking part,,0,0,12[^]*Trainings and visits,Oil content of seed,2026-.*,1,,,/,
    );
    await agent.goto(`${server.url}/village/clusters`);
    await agent.getByRole('link', { name: 'Oil content of seed' }).click();
  });

  await step('shows the cluster’s progress', async () => {
    await agent.goto(`${server.url}/village/clusters`);
    await agent.getByRole('link', { name: 'Progress' }).click();
    expect(await agent.getByRole('row').filter({ hasText: 'Members trained' }).innerText()).toMatch(/0\s+1$/);
    await agent.goto(`${server.url}/village/clusters`);
    await agent.getByRole('link', { name: 'Oil content of seed' }).click();
  });

  await step('no longer lists a training after the agent removes it', async () => {
    await choose(agent, 'Remove this training');
    await agent.getByLabel('Why').fill('It rained.');
    await agent.getByRole('button', { name: 'Remove this training' }).click();
    await agent.getByRole('heading', { name: vision }).waitFor();
    expect(await agent.getByText('Oil content of seed').count()).toBe(0);
  });

  await step('is guided by a commission, which has seats and minutes', async () => {
    const commission = agent.locator('section', { has: agent.getByRole('heading', { name: 'Commission' }) });
    await agent.getByRole('link', { name: 'Organisation' }).click();
    await choose(agent, 'Edit the seats', commission);
    await agent.getByLabel('Who has the seat').first().fill('Awash Bank');
    await agent.getByLabel('Represents').first().selectOption('banks and funds');
    await agent.getByRole('button', { name: 'Save' }).first().click();
    await commission.getByText('Awash Bank').waitFor();
    await commission.getByText('Record a meeting').click();
    await agent.getByLabel('What was decided').fill('Buy seed in May.\nMeet again in June.');
    await agent.getByLabel('Photos or a PDF').setInputFiles(paper);
    await agent.getByRole('button', { name: 'Save' }).last().click();
    expect(await commission.innerText()).toMatch(/May\.\n+Meet/);
    await send(agent, 'Save correction', { 'What was decided': 'Buy seed in April.' });
    expect(await commission.innerText()).toMatch(/^(?![^]*May\.)[^]*April\./);
    await send(agent, 'Withdraw', { Why: 'From another year.' });
    expect(await commission.innerText()).not.toContain('Buy seed');
  });

  await step('belongs to a cluster that reaches another stage, as two people confirm by the evidence', async () => {
    await coordinator.goto(`${server.url}/village/clusters`);
    await coordinator.getByRole('link', { name: 'Organisation' }).click();
    await choose(coordinator, 'Change the stage');
    await coordinator.getByLabel('New stage').selectOption('Performing cluster');
    const form = coordinator.locator('form', { has: coordinator.getByLabel('New stage') });
    await form.getByLabel('Photos or a PDF').setInputFiles(paper);
    await form.getByRole('button', { name: 'Send for approval' }).click();
    await coordinator.getByText('Waiting for approval: Performing cluster').waitFor();
    await treasurer.goto(`${server.url}/village/tasks`);
    const question = { has: treasurer.getByRole('heading', { name: 'Has the cluster reached this stage?' }) };
    expect(await treasurer.locator('article', question).innerText()).toContain('Performing cluster');
    await treasurer.getByRole('button', { name: 'Approve', exact: true }).click();
    await treasurer.locator('article', question).waitFor({ state: 'detached' });
    await coordinator.goto(`${server.url}/village/clusters`);
    await coordinator.getByRole('link', { name: 'Organisation' }).click();
    await coordinator.getByRole('link', { name: 'Performing cluster' }).waitFor();
  });

  await step('has partners with duties, which are done or missed', async () => {
    await coordinator.goto(`${server.url}/village/people/suppliers`);
    await coordinator.getByLabel('Name').fill('Municipality of Adama');
    await coordinator.getByLabel('Not a supplier? Say what it is').selectOption('public authorities');
    await coordinator.getByRole('button', { name: 'Add a supplier' }).click();
    await coordinator.getByText('public authorities', { exact: true }).last().waitFor();
    await agent.goto(`${server.url}/village/clusters`);
    await agent.getByRole('link', { name: 'Organisation' }).click();
    await choose(agent, 'Add a partner’s commitment');
    const form = agent.locator('form', { has: agent.locator('[name=task]') });
    await form.locator('[name=task]').fill('Pave the road');
    await form.getByLabel('By').fill('2026-06-30');
    await form.getByLabel('Photos or a PDF').setInputFiles(paper);
    await form.getByRole('button', { name: 'Save' }).click();
    const duty = agent.getByRole('listitem').filter({ hasText: 'Municipality of Adama' });
    await duty.getByText('To do', { exact: true }).first().waitFor();
    expect(await mend(agent, duty, 'Update the status', { Status: { label: 'Missed' } })).toEqual([]);
    await duty.locator('.badge', { hasText: 'Missed' }).waitFor();
    expect(await mend(agent, duty, 'Edit', { By: '2026-07-31' })).toEqual([]);
    expect(await duty.innerText()).toMatch(/Pave the road[^]*(31 Jul|Jul 31|July 31)[^]*Missed/);
  });

  await step('has activities in which members say that they would take part, and take it back', async () => {
    const counted = async () => {
      await agent.goto(`${server.url}/village/clusters`);
      return agent.getByText('1 would take part').count();
    };
    await member.goto(`${server.url}/village/clusters`);
    await member.getByRole('button', { name: 'We would take part' }).click();
    await member.getByText('You would take part').waitFor();
    expect(await counted()).toBe(1);
    await send(member, 'Withdraw our interest');
    await member.getByRole('button', { name: 'We would take part' }).waitFor();
    expect(await counted()).toBe(0);
  });

  await step('is revised, and can still be read as it was', async () => {
    await agent.goto(`${server.url}/village/clusters?revise=true`);
    await agent.getByLabel('Vision').fill('We press for export.');
    await agent.getByRole('button', { name: 'Adopt this plan' }).click();
    await agent.getByRole('heading', { name: 'We press for export.' }).waitFor();
    expect(await agent.getByRole('main').innerText()).toContain('target: 1,200');
    await agent.getByRole('link', { name: 'Plan of' }).click();
    await agent.getByRole('heading', { name: vision }).waitFor();
    await agent.getByText('Adopt this plan again').click();
    await agent.getByRole('button', { name: 'Adopt this plan' }).click();
    await agent.getByText('Revise the plan').waitFor();
    await agent.getByRole('heading', { name: vision }).waitFor();
  });

  await step('is read by members, with the progress and without forms', async () => {
    await member.getByRole('link', { name: 'Plan', exact: true }).click();
    const text = await member.getByRole('main').innerText();
    expect(text).toMatch(/Members taking part\s+0 · target: 12/);
    expect(await member.getByText('Revise the plan').count()).toBe(0);
  });

  await step('leads to the networks of members, with who belongs to them', async () => {
    await choose(member, 'Networks');
    await member.getByRole('main').getByRole('link', { name: 'Adama' }).click();
    expect(await member.getByRole('main').innerText()).toMatch(/Adama\s+It has no leader[^]*1 member[^]*Presser 0/);
  });

  await step(
    'is of a cluster to which a proposed role can be limited, and that role can be removed again',
    async () => {
      await coordinator.goto(`${server.url}/village/people`);
      await coordinator.getByText('Add an officer').click();
      const form = coordinator.locator('form', { has: coordinator.getByLabel('Only in this cluster') });
      await form.locator('[name=personId]').selectOption({ label: 'treasurer' });
      await form.locator('[name=role]').selectOption('coordinator');
      await form.getByLabel('Only in this cluster').selectOption('Pressers');
      await form.getByRole('button', { name: 'Assign role' }).click();
      const given = coordinator.getByRole('row').filter({ hasText: /Pressers\s*waiting for approval/ });
      await choose(coordinator, 'Remove role', given);
      await coordinator.getByRole('button', { name: 'Remove role' }).click();
      await coordinator.getByRole('table').waitFor();
      await given.waitFor({ state: 'detached' });
      await coordinator.getByText('Add an officer').click();
      expect(await form.locator('option').first().innerText()).toBe('treasurer');
    },
  );

  await step('can be revised by an agent whose role is limited to the cluster, who gets 403 for money', async () => {
    const limited = await giveRole(server, village, 'limited', { role: 'CDA', clusterIds: [village.clusterId] });
    const [page] = await signIn(server, village, [limited]);
    const statusOf = async (path: string) => [path, (await page.goto(`${server.url}${path}`))!.status()];
    await page.goto(`${server.url}/village`);
    const links = await page.locator('nav a').all();
    const offered = await Promise.all(links.map(async (link) => (await link.getAttribute('href'))!));
    expect(offered).toEqual(expect.arrayContaining(['/village/people', '/village/purchases', '/village/equipment']));
    for (const path of new Set(['/village', '/my-day', ...offered])) expect(await statusOf(path)).toEqual([path, 200]);
    // The books are withheld, so they must not look empty.
    expect(await statusOf('/village/money')).toEqual(['/village/money', 403]);
    await page.getByRole('heading', { name: 'Your role does not allow you to see this' }).waitFor();
    await page.goto(`${server.url}/village/clusters`);
    await page.getByText('Revise the plan').waitFor();
  });

  await step('has results that a coordinator of this cluster alone can follow to each member', async () => {
    const local = await giveRole(server, village, 'local', { role: 'COORDINATOR', clusterIds: [village.clusterId] });
    const [page] = await signIn(server, village, [local]);
    await page.goto(`${server.url}/village/results/members?cluster=${village.clusterId}`);
    await page.getByRole('link', { name: 'Presser 0' }).click();
    expect(await menuEntries(page)).toContain('Edit details');
    expect(await page.getByRole('link', { name: 'Was it worth it?' }).count()).toBe(0);
  });

  await step('has no accessibility fault that axe finds', async () => {
    await agent.goto(`${server.url}/village/clusters`);
    expect(await flawsOf(agent)).toEqual([]);
    for (const name of ['Organisation', 'Progress', 'Report', 'Record a training or a visit']) {
      await agent.getByRole('link', { name, exact: true }).click();
      expect(await flawsOf(agent)).toEqual([]);
      await agent.goBack();
    }
  });
});
