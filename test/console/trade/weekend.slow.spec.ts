import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { signIn } from '../driver';
import { approve, shows, submit } from '../kinds/mending';

test('A member sees the price of a weekend, and books it under the rules that the form proposes', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  const { by, members } = village;
  // Seen from a Sunday, the next weekend ends in the third week of the calendar.
  await moveClock(server, '2026-01-11T09:00:00.000Z');
  const [coordinator, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
  ]);
  await coordinator.goto(`${server.url}/village/equipment/new`);
  await coordinator.getByLabel('We own it already').check();
  await coordinator.getByText('Fees, meter, owner').click();
  await coordinator.getByText('Booking rules', { exact: true }).click();
  const figures = { Name: 'Press', 'What it cost': '3000', 'Bought on': '2024-01-05', 'Price for members': '10' };
  expect(await submit(coordinator, { ...figures, 'Pause between bookings': '30' })).toBe('');
  const address = coordinator.url();
  await approve(treasurer, address);

  await shows(member, address, 'Friday');
  await member.getByRole('link', { name: /^Friday/ }).click();
  await member.getByLabel('From').selectOption('2026-01-16T13:00:00.000Z');
  await member.getByLabel('Until').selectOption('Mon 19 Jan, 9:00');
  expect(await submit(member)).toMatch(/65 hours.*650\.00/);
  await member.getByLabel('Yes, book at this price').check();
  expect(await submit(member)).toBe('');
  await shows(member, address, /Friday[^]*8:00 – 15:30/);

  await moveClock(server, '2026-02-01T09:00:00.000Z');
  await caughtUp(server);
  const [laterPage] = await signIn(server, village, [members[0]!.by]);
  await shows(laterPage, `${server.url}/village/money`, /You owe\s+650\.00/);
});
