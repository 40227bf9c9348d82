import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { hourly, local, personOf, press, slot } from '../../support/scenes/workshop';
import { choose, send, signIn } from '../driver';
import { approve, correct, follow, openedForm, openInRow, shows, submit } from './mending';

test('A machine’s bookings are cancelled and extended, and its uses are disputed, moved and billed again', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const { enterpriseId, by: delegate } = members[0]!;
  const [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, delegate]);
  const planer = { ...press(village, await personOf(members[1]!.by)), title: 'Planer' };
  const rules = { ...planer.rules, cutOffHours: 24, isBilledAsBooked: true, isInvoicedMonthly: true };
  const { assetId } = await by.coordinator.does('registerAsset', { ...planer, rules }, 'assetId');
  await by.coordinator.does('recordAcquisition', { assetId, price: birr('10'), salvage: birr('0'), lifeYears: 10 });
  await by.coordinator.does('setTariff', { assetId, ...hourly, member: birr('50'), lateReleaseFee: birr('10') });
  await by.coordinator.does('commissionAsset', { assetId });
  const [custodian] = await signIn(server, village, [members[1]!.by]);
  const address = `${server.url}/village/equipment/${assetId}`;
  const uses = `${address}/uses`;
  const book = (from: string, until: string) =>
    delegate.does('requestBooking', { assetId, enterpriseId, ...slot(5, from, until) });

  await step('a wrong tap is taken back for free, and a second cancellation states its fee first', async () => {
    await book('16:00', '17:00');
    await shows(member, address, 'Free cancellation until');
    await send(member, 'Cancel booking');
    await book('16:00', '17:00');
    await shows(member, address, 'Cancelling now costs 10.00 ETB');
    await choose(member, 'Cancel booking');
    await member.getByRole('button', { name: 'Cancel booking' }).click();
    expect(await member.getByRole('alert').innerText()).toContain('costs 10.00 ETB');
    await member.getByLabel('Yes, give the time back').check();
    await send(member, 'Cancel booking');
    await shows(coordinator, address, /late cancellations[^]*Presser 0/);
    await shows(member, `${server.url}/village/money`, 'Planer, Late cancellation fee, 5 January');
    await shows(member, `${server.url}/village`, /You owe\s+10\.00 ETB[^]*Planer, Late cancellation fee/);
  });

  await step('a running booking is extended, and is then listed among the uses', async () => {
    await book('12:00', '13:00');
    await moveClock(server, local(5, '12:30'));
    await shows(member, address, 'In use');
    await choose(member, 'Extend');
    await member.getByLabel('Keep it until').selectOption('15:00');
    await send(member, 'Extend booking');
    await shows(member, address, '12:00 – 15:00');
    await moveClock(server, local(6, '12:00'));
    await shows(member, uses, /12:00 – 15:00\s+As booked\s+150\.00/);
    expect(await shows(coordinator, address, 'Income less costs')).not.toContain('Costs covered');
    expect(await shows(coordinator, `${address}/finances`, 'Income')).not.toContain('Price that would cover');
  });

  await step('a custodian enters a use for the wrong member, which disputes it', async () => {
    await custodian.goto(uses);
    await follow(custodian, 'Enter a use from the logbook');
    await openedForm(custodian).getByLabel('Member').selectOption('Presser 0');
    expect(await submit(custodian, { From: '2026-01-06T08:00', Until: '2026-01-06T10:00' })).toBe('');
    await shows(member, `${server.url}/village`, /Uses entered from the logbook\s+Planer, 6 January, 8:00 – 10:00/);
    await shows(member, uses, /From the logbook\s+100\.00/);
    await openInRow(member, 'From the logbook', 'Dispute');
    expect(await submit(member, { 'What is wrong?': 'We were closed.' })).toBe('');
    await shows(custodian, `${server.url}/village`, 'Check a disputed use');
    await shows(custodian, uses, /Disputed uses[^]*We were closed/);
    await custodian.getByRole('link', { name: 'Keep as it is' }).click();
    expect(await submit(custodian, { 'What you checked': 'It is your signature.' })).toBe('');
    await shows(member, uses, 'Checked and kept: It is your signature.');
  });

  await step('it moves to the right member after the monthly invoice', async () => {
    await moveClock(server, '2026-02-02T09:00:00.000Z');
    await coordinator.goto(uses);
    await openInRow(coordinator, 'From the logbook', 'Correct');
    await openedForm(coordinator).getByLabel('Member').selectOption('Presser 1');
    expect(await correct(coordinator, {})).toMatch(/Presser 0 no longer pays 100\.00 ETB.*pays 100\.00 ETB/);
    await shows(coordinator, uses, /Presser 1\s+From the logbook/);
    expect(await shows(member, uses, 'As booked')).not.toContain('From the logbook');
    // A controlled clock passes deadlines only when it is moved.
    await moveClock(server, '2026-02-02T09:00:01.000Z');
    await shows(member, `${server.url}/village/money`, /You owe\s+160\.00 ETB[^]*Credit note/);
    await member.getByRole('link', { name: 'Correction' }).click();
    await member.getByText('Correction of the use on 6 January 2026, 8:00 – 10:00').waitFor();
    await shows(treasurer, `${server.url}/village/money/receive`, /Presser 1\s+Planer, Invoice[^]*?100\.00/);
  });

  await step('a wrong price is corrected, and its uses are billed again', async () => {
    await coordinator.goto(address);
    await openInRow(coordinator, '50.00 ETB per hour', 'Correct');
    const asked = await submit(coordinator, { 'Price for members': '40', 'Late cancellation fee': '8' });
    expect(asked).toContain('Fees that were already charged do not change.');
    expect(asked).toMatch(/Presser 0 pays 30\.00 ETB less for 1 use\. Presser 1 pays 20\.00 ETB less/);
    await coordinator.getByLabel('Yes, correct it').check();
    expect(await submit(coordinator)).toBe('');
    expect(await shows(treasurer, address, /Presser 0[^]*30\.00/)).not.toMatch(/Based on\s+hour\b|Price for others/);
    await approve(treasurer, address);
    await shows(member, uses, /120\.00\s+In place of 150\.00/);
  });

  await step('a use is withdrawn', async () => {
    await coordinator.goto(uses);
    await openInRow(coordinator, 'As booked', 'Withdraw');
    expect(await submit(coordinator, { Why: 'Nobody came.' })).toBe('');
    expect(await shows(member, uses, 'No uses yet')).not.toContain('Enter a use');
  });
});
