import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { choose, menuEntries, send, signIn } from '../driver';
import { approve, correct, follow, openedForm, openInRow, shows, submit } from './mending';

test('Officers correct a campaign’s pledges, target, grants and costs in the console, and members’ shares are recalculated', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { by, members, clusterId } = village;
  const [coordinator, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
  ]);

  async function raising(title: string) {
    const opening = { clusterId, title, purpose: 'To find buyers.', salesRule: 'Ordered there.' };
    const { campaignId } = await by.coordinator.does('openCampaign', opening, 'campaignId');
    const budget = {
      campaignId,
      lines: [{ name: 'Stands', amount: birr('2400'), alone: birr('1500') }],
      assetIds: [],
      evidence,
    };
    await by.treasurer.does('decide', verdict(await by.coordinator.does('proposeCampaignBudget', budget, proposals)));
    await by.coordinator.does('openFunding', {
      actionId: campaignId,
      target: birr('2400'),
      closesAt: '2026-01-19T21:00:00Z',
    });
    return { actionId: campaignId as string, address: `${server.url}/village/campaigns/${campaignId}` };
  }
  const { actionId, address } = await raising('Fair of Adama');

  /** Another officer enters the same again. Returns what the page asks. */
  async function repeats(button: string, fields: Record<string, string>): Promise<string> {
    await treasurer.goto(address);
    await expect(send(treasurer, button, fields)).rejects.toThrow('may be recorded already');
    return treasurer.getByRole('alert').innerText();
  }

  async function listDueSteps(id: string): Promise<string[]> {
    const { campaign } = await by.coordinator.ask(`{ campaign(id: "${id}") { dueSteps { command } } }`);
    return campaign.dueSteps.map(({ command }: { command: string }) => command);
  }

  await step('a pledge above the target is asked about, and its correction shows the difference', async () => {
    await shows(member, address, 'Your pledge');
    await member.getByLabel('Amount').fill('10,000');
    await member.getByRole('button', { name: 'Pledge for Presser 0' }).click();
    expect(await member.getByRole('alert').innerText()).toContain('more than the whole target of 2,400 ETB');
    await member.getByLabel('Yes, this amount is right').check();
    await send(member, 'Pledge for Presser 0');
    await choose(member, 'Correct');
    await member.getByLabel('Amount').fill('1,000');
    await member.getByRole('button', { name: 'Correct' }).click();
    expect(await member.getByRole('alert').innerText()).toContain('9,000 ETB less');
    await member.getByLabel('Yes, correct it').check();
    await send(member, 'Correct');
    await shows(coordinator, address, '1,000.00');
  });

  await step('the last day is shown as that day, and moves', async () => {
    await follow(coordinator, 'Move the last day to pledge');
    expect(await openedForm(coordinator).getByLabel('Last day to pledge').inputValue()).toBe('2026-01-19');
    expect(await submit(coordinator, { 'Last day to pledge': '2026-01-22' })).toBe('');
    await shows(member, address, 'Closes 22 January');
  });

  await step('a corrected target shows its difference, and its approver is told which campaign it is', async () => {
    await follow(coordinator, 'Correct the target');
    expect(await correct(coordinator, { Target: '240' })).toContain('2,160 ETB less');
    await shows(treasurer, `${server.url}/village/tasks`, /Correct the funding’s target[^]*Fair of Adama/);
    await send(coordinator, 'Withdraw');
  });

  await step('a grant and a pledge are corrected after the call, and the contributions follow', async () => {
    await send(coordinator, 'Record grant', { Grantor: 'Town hall', Amount: '400' });
    expect(await repeats('Record grant', { Grantor: 'Town Hall', Amount: '400.00' })).toContain('already: Town hall');
    await members[1]!.by.does('pledge', { actionId, enterpriseId: members[1]!.enterpriseId, amount: birr('1000') });
    await by.coordinator.does('closeFunding', { actionId });
    await shows(coordinator, address, 'Target reached');
    await openInRow(coordinator, 'Town hall', 'Correct');
    expect(await correct(coordinator, { Amount: '600' })).toContain('200 ETB more');
    await shows(treasurer, address, 'All members’ contributions');
    await approve(treasurer, address);
    await shows(member, address, /Your share is due[^]*900\.00/);

    await openInRow(coordinator, 'Presser 1', 'Correct');
    await correct(coordinator, { Amount: '2,000' });
    await approve(treasurer, address);
    await shows(member, address, /Your share is due[^]*600\.00/);
  });

  await step('a cost is corrected after the end with its paper, and everybody’s share follows', async () => {
    await coordinator.goto(address);
    await send(coordinator, 'Record cost', { Amount: '1,800' });
    expect(await repeats('Record cost', { Amount: '1,800' })).toContain('recorded already: Stands');
    // Members have not paid yet.
    expect(await listDueSteps(actionId)).toEqual(['enterPayments']);
    await coordinator.goto(address);
    await send(coordinator, 'End campaign');
    expect(await coordinator.locator('.stage > summary > small').allTextContents()).toEqual([
      '1 item, 2,400.00 ETB',
      expect.stringMatching(/^3 contributions/),
      '1,800.00 ETB spent',
    ]);
    await openInRow(coordinator, 'Recorded', 'Correct');
    expect(await openedForm(coordinator).locator('input[type=file][required]').count()).toBe(0);
    expect(await correct(coordinator, { Amount: '180' })).toContain('1,620 ETB less');
    await shows(coordinator, address, 'In place of 1,800.00 ETB');
    await shows(member, address, /Your final share[^]*\b60\.00/);
    expect(await menuEntries(member)).toEqual([]);
  });

  await step('a pledge for the wrong member moves to the right one, is withdrawn, and is added again', async () => {
    const contributions = coordinator.locator('#contributors table');
    await openInRow(coordinator, 'Presser 1', 'Correct');
    await openedForm(coordinator).getByLabel('Member').first().selectOption({ label: 'Presser 2' });
    expect(await submit(coordinator)).toBe('');
    await shows(treasurer, address, /Entered by mistake for\s+Presser 1/);
    await approve(treasurer, address);
    await shows(coordinator, address, /Presser 2\s+Final share\s+2,000\.00\s+120\.00/);
    expect(await contributions.innerText()).not.toContain('Presser 1');

    await openInRow(coordinator, 'Presser 2', 'Withdraw');
    expect(await submit(coordinator)).toBe('');
    await approve(treasurer, address);
    await shows(member, address, /Your final share[^]*\b180\.00/);

    await coordinator.goto(address);
    await follow(coordinator, 'Add a missing pledge');
    await openedForm(coordinator).getByLabel('Member').selectOption({ label: 'Presser 1' });
    expect(await submit(coordinator, { Amount: '2,000' })).toBe('');
    await shows(treasurer, address, /Took part in the campaign\s+Yes/i);
    await shows(treasurer, address, 'Members pay only what was spent of these contributions');
    await approve(treasurer, address);
    await shows(member, address, /Your final share[^]*\b60\.00/);
  });

  await step('the added member counts as taking part, also when the shares are calculated again', async () => {
    await coordinator.goto(address);
    await choose(coordinator, 'Recalculate everybody’s share');
    const ticked = coordinator.locator('label', { has: coordinator.locator('[name="enterpriseIds"]:checked') });
    expect((await ticked.allTextContents()).map((name) => name.trim())).toEqual(['Presser 0', 'Presser 1']);
    await send(coordinator, 'Recalculate shares');
    expect(await coordinator.getByRole('main').innerText()).toContain('Everybody’s share was calculated again.');
  });

  await step('a grant that was left out is added, and lowers the shares', async () => {
    await coordinator.goto(address);
    await follow(coordinator, 'Add a missing grant');
    await openedForm(coordinator).getByLabel('Not at all').check();
    expect(await submit(coordinator, { Grantor: 'Trade office', Amount: '90' })).toBe('');
    await shows(treasurer, address, /All members’ contributions[^]*1,710\.00[^]*Grantor\s+Trade office/);
    await approve(treasurer, address);
    await shows(coordinator, address, /Trade office\s+Grant/);
    await shows(member, address, /Your final share[^]*\b30\.00/);
  });

  await step('a price alone that is corrected after spending is marked', async () => {
    await choose(coordinator, 'Correct the budget');
    expect(await correct(coordinator, { 'Price alone': '1,400' })).toContain('100 ETB less');
    await approve(treasurer, address);
    await shows(member, address, 'Corrected after spending');
  });

  await step('a line with costs gets another name, and keeps its costs and its mark', async () => {
    await coordinator.goto(address);
    await choose(coordinator, 'Correct the budget');
    await openedForm(coordinator).getByLabel('Item').first().fill('Booths');
    expect(await submit(coordinator)).toBe('');
    await shows(treasurer, address, /Stands[^]*Booths/);
    await approve(treasurer, address);
    await shows(coordinator, address, /Booths\s+1,400\.00\s+Corrected after spending\s+2,400\.00\s+180\.00/);
  });

  await step('a grant that is withdrawn after the call leaves the target unreached', async () => {
    const other = await raising('Fair of Jimma');
    await coordinator.goto(other.address);
    await send(coordinator, 'Record grant', { Grantor: 'Town hall', Amount: '2,400' });
    await by.coordinator.does('closeFunding', { actionId: other.actionId });
    await coordinator.goto(other.address);
    await openInRow(coordinator, 'Town hall', 'Withdraw');
    expect(await submit(coordinator, { Why: 'Entered twice.' })).toBe('');
    await approve(treasurer, other.address);
    await shows(coordinator, other.address, /^(?![^]*Target reached)[^]*less than the target is raised/);
  });

  await step('a deposit does not make the end due', async () => {
    const { actionId: campaignId } = await raising('Fair of Dire Dawa');
    await by.coordinator.does('cancelFunding', { actionId: campaignId, reason: 'The association pays.' });
    const spends = (amount: string) =>
      by.coordinator.does('recordCampaignCost', { campaignId, line: 'Stands', amount: birr(amount), evidence });
    await spends('200');
    expect(await listDueSteps(campaignId)).not.toContain('endCampaign');
  });

  await step('a campaign that is called off leaves the members’ list and tasks', async () => {
    const twice = await raising('Fair of Hawassa');
    await shows(member, `${server.url}/village`, 'Fair of Hawassa');
    await coordinator.goto(twice.address);
    await follow(coordinator, 'Call off the campaign');
    expect(await submit(coordinator, { Why: 'Entered by mistake.' })).toBe('');
    for (const list of ['', '/campaigns']) await shows(member, `${server.url}/village${list}`, /^(?![^]*Hawassa)/);
    await shows(coordinator, `${server.url}/village/campaigns`, 'Fair of Hawassa');
  });
});
