import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { hourly, personOf, press } from '../../support/scenes/workshop';
import { signIn } from '../driver';
import { follow, shows, submit } from './mending';

test('One form bills a page of the logbook, and enters nothing while a row is wrong', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const { assetId } = await by.coordinator.does(
    'registerAsset',
    press(village, await personOf(members[1]!.by)),
    'assetId',
  );
  await by.coordinator.does('recordAcquisition', { assetId, price: birr('10'), salvage: birr('0'), lifeYears: 10 });
  await by.coordinator.does('setTariff', { assetId, ...hourly, member: birr('50') });
  await by.coordinator.does('commissionAsset', { assetId });
  await moveClock(server, '2026-01-25T09:00:00.000Z');
  const [coordinator, member] = await signIn(server, village, [by.coordinator, members[0]!.by]);
  const uses = `${server.url}/village/equipment/${assetId}/uses`;
  const field = (row: number, name: string) => coordinator.locator(`[name="uses.${row}.${name}"]`);
  async function fillRow(row: number, day: number) {
    await field(row, 'enterpriseId').selectOption('Presser 0');
    await coordinator.locator(`[name="days.${row}"]`).fill(`2026-01-${day}`);
    await field(row, 'startsAt.at').fill('08:00');
    await field(row, 'endsAt.at').fill('10:00');
  }

  await coordinator.goto(uses);
  await follow(coordinator, 'Enter several uses');
  await fillRow(0, 12);
  await fillRow(2, 10);
  await fillRow(9, 12);
  expect(await submit(coordinator)).not.toBe('');
  expect(await field(9, 'startsAt.at').getAttribute('aria-invalid')).toBe('true');
  await shows(member, uses, 'No uses yet');

  await fillRow(9, 13);
  expect(await submit(coordinator)).toBe('');
  await shows(member, `${server.url}/village/money`, /You owe\s+300\.00 ETB/);
});

test('With monthly invoices, both forms of the logbook say when the invoice comes', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const machine = press(village, await personOf(members[1]!.by), { isInvoicedMonthly: true });
  const { assetId } = await by.coordinator.does('registerAsset', machine, 'assetId');
  await by.coordinator.does('recordAcquisition', { assetId, price: birr('10'), salvage: birr('0'), lifeYears: 10 });
  await by.coordinator.does('commissionAsset', { assetId });
  const [coordinator] = await signIn(server, village, [by.coordinator]);

  for (const form of ['Enter a use from the logbook', 'Enter several uses']) {
    await coordinator.goto(`${server.url}/village/equipment/${assetId}/uses`);
    await follow(coordinator, form);
    expect(await coordinator.locator('main').innerText()).toContain('and earlier ones tonight.');
  }
});
