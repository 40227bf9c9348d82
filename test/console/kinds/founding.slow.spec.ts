import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { choose, openTask, send, signIn } from '../driver';

test('Two officers and a member set up a shared machine and found a consortium in the pages', async () => {
  let company: string;
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [coordinator, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
  ]);

  await step('adds a machine, whose cost a second person confirms, and a member books it', async () => {
    await coordinator.goto(`${server.url}/village/equipment`);
    await coordinator.getByRole('link', { name: 'Add equipment' }).click();
    await send(coordinator, 'Add equipment', { Name: 'Filter press' });
    await openTask(coordinator, 'Record the purchase or loan');
    await coordinator.getByRole('link', { name: 'Record the purchase or loan' }).click();
    await coordinator.getByLabel('It is new to us').check();
    await send(coordinator, 'Record purchase', { 'Purchase price': '85,000', 'Expected life': '10' });
    await coordinator.getByText('Waiting for treasurer to approve.').waitFor();
    await openTask(treasurer, 'Approve this cost?');
    await send(treasurer, 'Approve 85,000.00 ETB');
    await openTask(coordinator, 'Put it into service');
    await send(coordinator, 'Save price', { 'Price for members': '120' });
    await send(coordinator, 'Open bookings');
    await member.goto(coordinator.url());
    await member.getByText('120.00 ETB per hour').first().waitFor();
    await send(member, 'Book for Presser 0');
    await member.getByRole('heading', { name: 'Bookings' }).waitFor();
  });

  await step('changes when members can use the machine', async () => {
    await choose(coordinator, 'Prices, rules and settings');
    await coordinator.getByRole('link', { name: 'Edit booking rules' }).click();
    const change = coordinator.getByRole('main');
    await change.getByLabel('Monday').first().uncheck();
    await change.getByRole('group', { name: 'Tuesday' }).getByLabel('Until').fill('12:30');
    await change.getByRole('button', { name: 'Save' }).click();
    await treasurer.goto(coordinator.url());
    await send(treasurer, 'Approve');
    await coordinator.getByRole('link', { name: 'Filter press' }).click();
    const times = await coordinator.locator('section', { hasText: 'Available times' }).innerText();
    expect(times).toMatch(/Tuesday 6 January\s*8:00 – 12:30/);
    expect(times).not.toContain('Monday');
  });

  await step('proposes a consortium, whose statutes members sign on a phone or on paper', async () => {
    await coordinator.goto(`${server.url}/village/consortia`);
    await coordinator.getByRole('link', { name: 'New consortium' }).click();
    await coordinator.getByRole('link', { name: 'Private limited company, Ethiopia' }).click();
    await coordinator.getByRole('radio', { name: 'One vote per paid share' }).check();
    await send(coordinator, 'Propose consortium', { Name: 'Pressers plc', 'Price of a share': '20000' });
    await openTask(member, 'Sign the statutes');
    company = member.url();
    await member.getByText('Price of a share').waitFor();
    await member.getByText('One vote per paid share').waitFor();
    await send(member, 'Sign the statutes for Presser 0');
    await send(member, 'Withdraw signature');
    await member.getByRole('heading', { name: 'Sign the statutes' }).waitFor();
    await send(member, 'Sign the statutes for Presser 0', { Shares: '2' });
    await coordinator.goto(company);
    await send(coordinator, 'Record signature', { Shares: '1' });
    await treasurer.goto(company);
    await send(treasurer, 'Approve');
  });

  await step('proposes a company in another currency, and corrects its rate', async () => {
    await coordinator.goto(`${server.url}/village/consortia/new?law=ethiopia_plc&currency=EUR`);
    const rate = (costs: string) => ({
      '1 EUR costs': costs,
      'Where the rate is from': 'NBE',
      'Date of': '2026-01-02',
    });
    await send(coordinator, 'Propose consortium', { Name: 'Refinery', 'Price of a share': '200', ...rate('15') });
    await coordinator.getByText('1 EUR = 15 ETB, NBE').waitFor();
    await send(coordinator, 'Save', rate('150'));
    await coordinator.getByText('1 EUR = 150 ETB, NBE').waitFor();
  });

  await step('has forms without accessibility faults', async () => {
    for (const form of ['equipment/new', 'consortia/new?law=ethiopia_plc']) {
      await coordinator.goto(`${server.url}/village/${form}`);
      for (const folded of await coordinator.locator('main summary').all()) await folded.click();
      expect(await flawsOf(coordinator)).toEqual([]);
    }
  });

  await step('registers the consortium, which then appears among the enterprises', async () => {
    await coordinator.goto(company);
    await send(coordinator, 'Found consortium');
    await send(coordinator, 'Record registration', { 'Registration number': 'ET-77' });
    await coordinator.getByText('Registered, without officers').waitFor();
    const asked = '{ enterprises(first: 100, search: "Pressers plc") { nodes { name kind } } }';
    const { enterprises } = await village.by.coordinator.ask(asked);
    expect(enterprises.nodes).toEqual([{ name: 'Pressers plc', kind: 'CONSORTIUM' }]);
  });
});
