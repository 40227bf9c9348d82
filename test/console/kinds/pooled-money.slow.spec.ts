import { eventually } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { choose, menuEntries, openTask, send, signIn, type Page } from '../driver';
import { approve, follow } from './mending';

test('Members pool money for a campaign and for a machine, using only the console', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer', 'verifier']);
  const { by, members } = village;
  const [coordinator, treasurer, verifier, first, second] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    by.verifier,
    members[0]!.by,
    members[1]!.by,
  ]);

  const stat = (page: Page, label: string) =>
    page.locator('.stat', { hasText: label }).first().locator('b').innerText();
  /** Some figures follow from what processes post, a moment after the form was sent. */
  const shows = (page: Page, text: string | RegExp) =>
    eventually(
      () => page.goto(page.url()).then(() => page.getByText(text).count()),
      (count) => count > 0,
    );

  await step('a coordinator runs a whole campaign, and a member sees its share and its saving', async () => {
    await coordinator.goto(`${server.url}/village/campaigns/new?way=pledges`);
    await send(coordinator, 'Continue to budget', { Name: 'Fair of Adama', Goal: 'To find buyers.' });
    const campaign = coordinator.url();
    const posters = coordinator.getByRole('group', { name: 'Line 2', exact: true });
    await posters.getByLabel('Item').fill('Posters');
    await posters.getByLabel('Amount').fill('400');
    await send(coordinator, 'Send for approval', { Item: 'Stands', Amount: '2,000', 'Price alone': '1,500' });
    await approve(treasurer, campaign);

    await coordinator.goto(campaign);
    expect(Number((await coordinator.getByLabel('Target (ETB)').inputValue()).replace(',', ''))).toBe(2400);
    await send(coordinator, 'Ask for pledges');
    await send(coordinator, 'Record grant', { Grantor: 'Town hall', Amount: '400' });
    await openTask(first, 'Fair of Adama');
    await send(first, 'Pledge for Presser 0', { Amount: '1,250' });
    await coordinator.getByText('Record a pledge from paper').click();
    await coordinator.getByRole('combobox', { name: 'Member' }).selectOption({ label: 'Presser 1' });
    await send(coordinator, 'Record pledge', { Amount: '1,250' });
    await approve(treasurer, campaign);
    await coordinator.goto(campaign);
    await openTask(coordinator, 'Collect the pledges');
    await send(coordinator, 'Request payment');
    await first.goto(campaign);
    await first.locator('section', { hasText: 'Your share is due' }).getByText('1,000.00').waitFor();

    await send(coordinator, 'Record cost', { Amount: '1,800' });
    await send(coordinator, 'Record cost', { Amount: '300' });
    expect([await stat(coordinator, 'Spent'), await stat(coordinator, 'Not spent')]).toEqual(['2,100.00', '300.00']);
    // Members have not paid yet, so the end is offered but not due.
    await choose(coordinator, 'End the campaign');
    for (const name of ['Presser 0', 'Presser 1']) await coordinator.getByRole('checkbox', { name }).check();
    await send(coordinator, 'End campaign');
    expect(await coordinator.getByText('Next', { exact: true }).count()).toBe(0);
    // Stands are 1,800 of the 2,100 spent. That share of its 1,000, and of half the grant that was used, is compared.
    // One of the two members gets the odd cent of 85.71.
    await shows(first, 'Alone this costs 1,500.00, together 857.14. Grants paid another 42.8');
    await send(first, 'Report sales', { 'Total so far': '9,000' });
    await coordinator.goto(campaign);
    expect(await stat(coordinator, 'Reported sales')).toBe('9,000.00');
  });

  await step('members buy a machine together and pay by its meter, and officers see its use and income', async () => {
    await coordinator.goto(`${server.url}/village/equipment/new`);
    await coordinator.getByText('Fees, meter, owner').click();
    await coordinator.getByText('More: type and meter').click();
    await send(coordinator, 'Add equipment', { Name: 'Seed cleaner', 'Unit of its meter': 'kg' });
    const machine = coordinator.url();
    await send(coordinator, 'Ask for pledges', { Target: '60,000' });
    for (const [place, member] of [first, second].entries()) {
      await openTask(member, 'Seed cleaner');
      await send(member, `Pledge for Presser ${place}`, { Amount: '30,000' });
    }
    await coordinator.goto(machine);
    await openTask(coordinator, 'Collect the pledges');
    await send(coordinator, 'Request payment');
    await openTask(coordinator, 'Record the purchase');
    await coordinator.getByLabel('It is new to us').check();
    await send(coordinator, 'Record purchase', { 'Purchase price': '60,000', 'Expected life': '10' });
    await approve(treasurer, machine);

    await coordinator.goto(machine);
    await coordinator.getByLabel('Charged').first().selectOption('METER');
    await send(coordinator, 'Save price', { 'Price for members': '2', 'No-show fee': '50' });
    await send(coordinator, 'Save hire price', { 'Hire price': '3', 'Quoted by': 'Mill in Adama' });
    await approve(verifier, machine);
    await openTask(coordinator, 'Put it into service');
    await send(coordinator, 'Open bookings', { 'Meter reading': '100' });
    await first.goto(machine);
    await first.getByText('50.00 ETB').waitFor();
    await send(first, 'Book for Presser 0');
    await openTask(coordinator, 'Hand over equipment');
    await send(coordinator, 'Record hand-over', { 'Meter reading': '100' });
    await send(coordinator, 'Record return', { 'Meter reading': '350' });
    await shows(coordinator, '1 use');
    expect(await stat(coordinator, 'Income')).toBe('500.00');
    await shows(first, 'It cost you 500.00 here, with any wear and repairs that you funded. Hired elsewhere: 750.00.');

    await follow(coordinator, 'Finances');
    await send(coordinator, 'Record cost', { Amount: '125' });
    await coordinator.getByRole('row').filter({ hasText: 'Power and fuel' }).getByText('125.00').waitFor();
    await follow(coordinator, 'Upkeep');
    await send(coordinator, 'Record reading', { 'Meter reading': '360' });
    expect((await menuEntries(coordinator)).filter((entry) => entry === 'Correct')).toHaveLength(4);
    await follow(coordinator, 'Uses');
    expect(await menuEntries(coordinator)).toContain('Schedule a joint run');
    await follow(coordinator, 'Finances');
    await coordinator.getByText('Target reached').waitFor();
  });
});
