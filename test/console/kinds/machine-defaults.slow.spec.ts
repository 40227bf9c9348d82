import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { slot } from '../../support/scenes/workshop';
import { paper, signIn } from '../driver';
import { approve, follow, openInRow, shows, submit } from './mending';

test('The forms of a machine ask for what they can’t know, so that nobody pays for a default', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  const { by } = village;
  const { by: delegate, enterpriseId } = village.members[0]!;
  const [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, delegate]);
  const owes = (amount: number) =>
    shows(member, `${server.url}/village/money`, new RegExp(`You owe\\s+${amount}\\.00`));

  await coordinator.goto(`${server.url}/village/equipment/new`);
  await coordinator.getByLabel('Quote or price list').setInputFiles(paper);
  const figures = { Name: 'Press', 'What it cost': '3000', 'Price for members': '12', 'Hire price': '25' };
  expect(await submit(coordinator, figures)).toContain('Choose whether you own it already');
  await coordinator.getByLabel('We own it already').check();
  await coordinator.getByLabel('As recorded at hand-over').check();
  await coordinator.getByLabel('A bill for each use').check();
  expect(await submit(coordinator)).toContain('This is needed');
  expect(await submit(coordinator, { 'Bought on': '2024-01-05', 'No-show fee': '15' })).toBe('');
  const address = coordinator.url();
  const [assetId] = /asset_\w+/.exec(address)!;
  const book = (from: string, until: string) =>
    delegate.does('requestBooking', { assetId, enterpriseId, ...slot(5, from, until) }, 'bookingId');

  await step('a rejected set-up comes back filled in, with its paper', async () => {
    await caughtUp(server);
    const [{ id: proposalId }] = (await by.treasurer.ask('{ proposals { id } }')).proposals;
    await by.treasurer.does('decide', { decisions: [{ proposalId, verdict: 'AGAINST', reason: 'We agreed on 10.' }] });
    await shows(coordinator, address, 'These figures were rejected');
    expect(await submit(coordinator, { 'Price for members': '10' })).toBe('');
    await shows(treasurer, address, /Documents prove the saving\s+Yes/i);
    await approve(treasurer, address);
  });

  await step('the logbook replaces a missed booking and its fee', async () => {
    await book('12:00', '14:00');
    await moveClock(server, '2026-01-05T11:30:00.000Z');
    await owes(15);
    await openInRow(coordinator, 'Presser 0', 'Enter the use');
    expect(await submit(coordinator)).toBe('');
    await owes(20);
  });

  await step('a return form that is sent five hours after the end asks for the time', async () => {
    const { bookingId } = await book('15:00', '17:00');
    await moveClock(server, '2026-01-05T12:00:00.000Z');
    await by.coordinator.does('recordHandOver', { bookingId, condition: 'GOOD' });
    await shows(coordinator, address, 'Take back equipment');
    await moveClock(server, '2026-01-05T19:00:00.000Z');
    expect(await submit(coordinator)).toContain('Enter when the member gave it back');
    await coordinator.goto(address);
    expect(await submit(coordinator)).toBe('');
    await owes(40);
  });

  await step('the choice is corrected, and the approver sees the new debt', async () => {
    await coordinator.goto(`${address}/finances`);
    await follow(coordinator, 'Correct the purchase');
    await coordinator.getByLabel('It is new to us').check();
    expect(await submit(coordinator)).toBe('');
    await shows(treasurer, address, /To pay\s+0\.00 ETB[^]{0,30}3,000\.00/);
    await by.treasurer.does('decide', verdict(await by.treasurer.ask('{ proposals { id } }')));
    await shows(treasurer, `${server.url}/village/money/pay`, '3,000.00');
  });
});
