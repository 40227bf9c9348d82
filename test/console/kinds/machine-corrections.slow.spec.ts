import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { hourly, local, personOf, press, slot } from '../../support/scenes/workshop';
import { lookAt } from '../browser/browser';
import { choose, paper, send, signIn, type Page } from '../driver';
import { approve, correct, openedForm, openInRow, shows } from './mending';

async function openMove(page: Page, day: string) {
  await choose(page, 'Move date');
  const form = openedForm(page);
  expect(await form.getByLabel('From').inputValue()).toMatch(/T09:00$/);
  await form.getByLabel('From').fill(`${day}T09:00`);
  await form.getByLabel('Until').fill(`${day}T12:00`);
  return form;
}

test('People correct a shared machine’s bookings, uses and purchase date on the pages that show them', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const { enterpriseId, by: delegate } = members[0]!;
  const keeper = members[1]!.by;
  const people = [by.coordinator, by.treasurer, delegate, keeper] as const;
  const [coordinator, treasurer, member, custodian] = await signIn(server, village, [...people]);
  const planer = press(village, await personOf(keeper));
  const rules = { ...planer.rules, cutOffHours: 24, reviewDays: 0 };
  const { assetId } = await by.coordinator.does('registerAsset', { ...planer, rules }, 'assetId');
  const purchase = { assetId, price: birr('40000'), salvage: birr('0'), lifeYears: 10 };
  await by.treasurer.does('decide', verdict(await by.coordinator.does('recordAcquisition', purchase, proposals)));
  await by.coordinator.does('setTariff', { assetId, ...hourly, member: birr('20'), lateReleaseFee: birr('10') });
  await by.coordinator.does('commissionAsset', { assetId });
  const address = `${server.url}/village/equipment/${assetId}`;
  const tasks = `${server.url}/village/tasks`;

  await step('a member moves its booking, and is told the fee first', async () => {
    await delegate.does('requestBooking', { assetId, enterpriseId, ...slot(6, '09:00', '12:00') });
    await moveClock(server, local(5, '16:00'));
    await shows(member, address, 'Confirmed');
    await (await openMove(member, '2026-01-09')).getByRole('button').click();
    expect(await member.getByRole('alert').innerText()).toContain('costs 10.00 ETB');
    await member.getByLabel('Yes, give the time back').check();
    await send(member, 'Move booking');
    await shows(coordinator, address, /Friday,? 9 January\s+9:00 – 12:00/);
  });

  await step('an officer moves it from a paper, and another confirms that', async () => {
    const form = await openMove(coordinator, '2026-01-08');
    await lookAt(coordinator, async (shown) => {
      for (const width of [360, 1280]) {
        await shown.setViewportSize({ width, height: 800 });
        const field = await shown.locator('main form').getByLabel('From').boundingBox();
        expect(field?.width).toBeGreaterThan(200);
        expect(await shown.locator('html').evaluate(({ scrollWidth }) => scrollWidth)).toBe(width);
      }
    });
    await form.locator('input[type=file]').setInputFiles(paper);
    await send(coordinator, 'Move booking');
    expect(await shows(treasurer, tasks, 'moves its booking')).toMatch(/From\s+9 January[^]*8 January[^]*Until/);
    await approve(treasurer, tasks);
    await shows(member, address, /Thursday,? 8 January\s+9:00 – 12:00/);
  });

  await step('a running use counts until now', async () => {
    const asked = `{ sharedAsset(id: "${assetId}") { bookings(first: 1, statuses: [CONFIRMED]) { nodes { id } } } }`;
    const bookingId = (await by.coordinator.ask(asked)).sharedAsset.bookings.nodes[0].id;
    await moveClock(server, local(8, '09:00'));
    await keeper.does('recordHandOver', { bookingId, condition: 'GOOD' });
    await moveClock(server, local(8, '12:00'));
    expect(await shows(coordinator, address, 'Used')).toMatch(/Used\s+3\s/);
    await keeper.does('recordReturn', { bookingId, condition: 'GOOD' });
  });

  await step('a corrected use keeps its booking, and the approver sees both bills', async () => {
    await custodian.goto(`${address}/uses`);
    await openInRow(custodian, '9:00 – 12:00', 'Correct');
    expect(await correct(custodian, { Until: '2026-01-08T11:00' })).toContain('40.00 ETB in place of 60.00 ETB');
    await shows(treasurer, tasks, /Correct this use by Presser 0\?[^]*Bill\s+60\.00[^]*40\.00/);
    await approve(treasurer, tasks);
    await shows(member, `${address}/uses`, /9:00 – 11:00\s+By the person who handed it over\s+40\.00/);
  });

  await step('the approver of a corrected purchase sees the old and the new day', async () => {
    await by.coordinator.does('recordAcquisition', { ...purchase, occurredAt: local(2, '00:00') });
    await shows(treasurer, tasks, /Approve the corrected purchase[^]*Bought on\s+5 January[^]*2 January/);
    await shows(coordinator, `${address}/finances`, 'about once a month');
  });

  await step('two people sell the machine, and correct its price', async () => {
    await approve(treasurer, tasks);
    await coordinator.goto(`${address}/settings`);
    await choose(coordinator, 'Retire it for good');
    await send(coordinator, 'Retire equipment', { Why: 'Too small.', 'Sold for': '5200' });
    await shows(treasurer, tasks, /Sold for\s+5,200\.00/);
    await approve(treasurer, tasks);
    await shows(coordinator, `${address}/funding`, /Sold for\s+5,200/);
    await choose(coordinator, 'Correct the sale');
    await send(coordinator, 'Send for approval', { Why: 'A typing mistake.', 'Sold for': '2500' });
    await shows(treasurer, tasks, /Sold for\s+5,200\.00[^]*2,500\.00/);
    await approve(treasurer, tasks);
    await shows(coordinator, `${address}/funding`, /Sold for\s+2,500/);
  });
});
