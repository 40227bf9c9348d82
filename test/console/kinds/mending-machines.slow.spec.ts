import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { hireRate, hourly, local, personOf, press, slot } from '../../support/scenes/workshop';
import { choose, send, signIn } from '../driver';
import { approve, correct, follow, openedForm, openInRow, shows, submit } from './mending';

test('Officers call off a planned machine, and correct a machine’s shares, prices, uses and maintenance in the console', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer', 'verifier']);
  const { by, members } = village;
  const { enterpriseId, by: delegate } = members[0]!;
  const [coordinator, treasurer, verifier, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    by.verifier,
    delegate,
  ]);

  async function raising(title: string) {
    const planned = { ...press(village, await personOf(by.coordinator)), title, meterUnit: 'kg' };
    const shareCapital = { shares: 100, capPercent: 60 };
    const { assetId } = await by.coordinator.does('registerAsset', { ...planned, shareCapital }, 'assetId');
    await by.coordinator.does('openFunding', { actionId: assetId, target: birr('9360'), closesAt: local(20, '00:00') });
    await delegate.does('pledge', { actionId: assetId, enterpriseId, amount: birr('9360') });
    return { assetId: assetId as string, address: `${server.url}/village/equipment/${assetId}` };
  }
  const { assetId, address } = await raising('Filter press');

  await step('a planned machine is called off, and leaves the members’ list', async () => {
    await shows(coordinator, (await raising('Second press')).address, 'Raising money');
    await follow(coordinator, 'Call off the plan to buy it');
    expect(await submit(coordinator, { Why: 'Entered twice.' })).toBe('');
    await shows(coordinator, coordinator.url(), /Called off[^]*Cancelled/);
    expect(await shows(member, `${server.url}/village/equipment`, 'Filter press')).not.toContain('Second press');
  });

  await step('a called funding is called off by two people, and its pledges count no more', async () => {
    const third = await raising('Third press');
    const actionId = third.assetId;
    await by.coordinator.does('closeFunding', { actionId });
    await shows(coordinator, third.address, 'Target reached');
    await follow(coordinator, 'Call off the funding');
    expect(await submit(coordinator, { Why: 'Too dear.' })).toBe('');
    await shows(treasurer, third.address, /Call off the funding[^]*9,360\.00[^]*Target reached/);
    await approve(treasurer, third.address);
    for (const round of [1, 2]) {
      await by.coordinator.does('openFunding', { actionId, target: birr('5000'), closesAt: local(20, '00:00') });
      await shows(member, third.address, 'Your pledge');
      await send(member, 'Pledge for Presser 0', { Amount: '4,000' });
      await shows(coordinator, third.address, /Presser 0\s+Pledged\s+4,000\.00/);
      expect(await coordinator.getByRole('main').innerText()).not.toMatch(/Final share|13,360|8,000/);
      if (round === 1) await by.coordinator.does('cancelFunding', { actionId, reason: 'Too early.' });
    }
  });

  await step('the number of shares is edited', async () => {
    await coordinator.goto(`${address}/settings`);
    await choose(coordinator, 'Edit type, meter and owner');
    expect(await submit(coordinator, { 'Number of shares': '120' })).toBe('');
    await shows(coordinator, `${address}/settings`, /Meter\s+kg[^]*120/);
  });

  await step('the price begins with the plan, and another one is asked about once', async () => {
    await by.coordinator.does('closeFunding', { actionId: assetId });
    await shows(coordinator, address, 'Purchase price');
    expect(await coordinator.getByLabel('Purchase price').inputValue()).toMatch(/^9,?360/);
    await coordinator.getByLabel('Purchase price').fill('9,063');
    await coordinator.getByLabel('Expected life').fill('10');
    await coordinator.getByRole('button', { name: 'Record purchase' }).click();
    expect(await coordinator.getByRole('alert').innerText()).toContain('297 ETB less');
    await coordinator.getByLabel('Yes, this price is right').check();
    await send(coordinator, 'Record purchase');
    await approve(treasurer, address);
    await by.coordinator.does('setTariff', { assetId, ...hourly });
    await by.coordinator.does('commissionAsset', { assetId, reading: '100' });
  });

  await step('a price of use that was typed too low is corrected at once while nobody has booked', async () => {
    await by.coordinator.doesApproved('setTariff', { assetId, ...hourly, member: birr('5') });
    await coordinator.goto(address);
    await openInRow(coordinator, '5.00 ETB per hour', 'Correct');
    await openedForm(coordinator).getByLabel('wrong from the start').uncheck();
    expect(await correct(coordinator, { 'Price for members': '50' })).toContain('45 ETB more');
    await approve(treasurer, address);
    await shows(member, address, '50.00 ETB per hour');
  });

  await step('the price and a cost are corrected once it is in service', async () => {
    await coordinator.goto(address);
    await choose(coordinator, 'Correct the purchase');
    expect(await correct(coordinator, { 'Purchase price': '9,360' })).toContain('297 ETB more');
    expect(await coordinator.locator('#done').innerText()).toContain('Saved. A second person now has to approve it.');
    await approve(treasurer, address);
    await shows(coordinator, `${address}/funding`, /Bought[^]*9,360\.00 ETB/);

    await coordinator.goto(`${address}/finances`);
    await send(coordinator, 'Record cost', { Amount: '890', Date: '2026-01-03' });
    await openInRow(coordinator, 'Power and fuel', 'Correct');
    await correct(coordinator, { Amount: '89' });
    expect(await coordinator.locator('tr', { hasText: 'Power and fuel' }).innerText()).toMatch(
      /3 Jan[^]*In place of 890[^]*89\.00/,
    );
    await openInRow(coordinator, 'Power and fuel', 'Withdraw');
    expect(await submit(coordinator, { Why: 'Not ours.' })).toBe('');
  });

  await step('a hire price is corrected after a use, and is marked', async () => {
    await by.verifier.does(
      'decide',
      verdict(await by.coordinator.does('declareHireBaseline', { assetId, ...hireRate }, proposals)),
    );
    const { bookingId } = await delegate.does(
      'requestBooking',
      { assetId, enterpriseId, ...slot(5, '12:00', '13:00') },
      'bookingId',
    );
    await moveClock(server, new Date(local(5, '12:00')).toISOString());
    await by.coordinator.does('recordHandOver', { bookingId, reading: '100', condition: 'GOOD' });
    await moveClock(server, new Date(local(5, '13:00')).toISOString());
    await by.coordinator.does('recordReturn', { bookingId, reading: '1500', condition: 'GOOD' });
    await coordinator.goto(address);
    await openInRow(coordinator, 'Hired elsewhere', 'Correct');
    await correct(coordinator, { 'Hire price': '80' });
    await approve(verifier, address);
    expect(await shows(member, address, 'Hired elsewhere: 80.00')).toContain('Corrected after uses were compared');
  });

  await step('a reading and a use are corrected from what was recorded', async () => {
    await coordinator.goto(`${address}/upkeep`);
    await openInRow(coordinator, '1,500', 'Correct');
    expect(await correct(coordinator, { 'Meter reading': '150', Why: 'A zero too many.' })).toContain('1,350 kg less');
    await approve(treasurer, address);
    await coordinator.goto(`${address}/uses`);
    await openInRow(coordinator, 'Presser 0', 'Correct');
    expect(await openedForm(coordinator).getByLabel('Returned at').inputValue()).toBe('2026-01-05T13:00');
    expect(await correct(coordinator, { 'Returned at': '2026-01-05T12:54' })).toContain('pays 45.00 ETB');
    await approve(treasurer, address);
    await shows(coordinator, `${address}/uses`, '45.00');
  });

  await step('maintenance is planned, moved, recorded and withdrawn', async () => {
    await coordinator.goto(`${address}/upkeep`);
    await follow(coordinator, 'Set the maintenance plan');
    expect(await submit(coordinator, { 'Days between': '90' })).toBe('');
    await follow(coordinator, 'Schedule maintenance');
    const times = (day: string) => ({ From: `2026-01-${day}T08:00`, Until: `2026-01-${day}T10:00` });
    expect(await submit(coordinator, { 'What is to be done': 'Oil change', ...times('07') })).toBe('');
    await openInRow(coordinator, 'Oil change', 'Move date');
    expect(await submit(coordinator, times('08'))).toBe('');
    expect(await coordinator.locator('tr', { hasText: 'Oil change' }).innerText()).toContain('8 Jan');
    for (const link of ['Record as done', 'Withdraw']) {
      await openInRow(coordinator, 'Oil change', link);
      expect(await submit(coordinator)).toBe('');
    }
    await follow(coordinator, 'Report damage');
    expect(await submit(coordinator, { broken: 'A dent' })).toBe('');
    await openInRow(coordinator, 'A dent', 'Withdraw');
    expect([await submit(coordinator), await coordinator.getByText('A dent').count()]).toEqual(['', 0]);
  });

  await step('a run is scheduled, joined, moved and completed, and its cost is corrected', async () => {
    await follow(coordinator, 'Uses');
    await follow(coordinator, 'Schedule a joint run');
    await openedForm(coordinator).getByLabel('Equally').check();
    const times = (day: string) => ({
      From: `2026-01-${day}T09:00`,
      Until: `2026-01-${day}T12:00`,
      'can join until': `2026-01-${day}T08:00`,
    });
    const terms = { 'What is to be done': 'Niger seed', Capacity: '100', Unit: 'kg', 'Estimated cost': '100' };
    expect(await submit(coordinator, { ...terms, ...times('06') })).toBe('');
    await member.goto(address);
    await follow(member, '1 joint run is planned');
    await openInRow(member, 'Niger seed', 'Join');
    expect(await submit(member, { Quantity: '40' })).toBe('');
    await openInRow(coordinator, 'Niger seed', 'Correct');
    expect(await correct(coordinator, { Capacity: '150' })).toContain('50 kg more');
    await openInRow(member, 'Niger seed', 'Correct');
    expect(await correct(member, { Quantity: '45' })).toContain('5 kg more');
    await openInRow(coordinator, 'Niger seed', 'Move date');
    expect(await submit(coordinator, times('07'))).toBe('');
    await moveClock(server, new Date(local(7, '12:00')).toISOString());
    await openInRow(coordinator, 'Niger seed', 'Record as done');
    expect(await submit(coordinator)).toBe('');
    await openInRow(coordinator, 'Niger seed', 'Correct');
    expect(await correct(coordinator, { Amount: '90' })).toContain('10 ETB less');
    await openInRow(coordinator, 'Niger seed', 'Absentees or supplier');
    await openedForm(coordinator).getByLabel('Presser 0').check();
    expect(await submit(coordinator)).toBe('');
    await shows(treasurer, address, /did not bring[^]*Presser 0/);
    await approve(treasurer, address);
  });

  await step('the runs and the funding keep their own addresses within the four tabs', async () => {
    for (const [section, tab, text] of [
      ['runs', 'Uses', 'Niger seed'],
      ['funding', 'Finances', 'Ownership'],
    ] as const) {
      await shows(coordinator, `${address}/${section}`, text);
      expect((await coordinator.locator('.tabs [aria-current]').innerText()).trim()).toBe(tab);
      expect(await coordinator.locator('.tabs a').count()).toBe(4);
    }
    await coordinator.goto(`${address}/runs?form=scheduleRun&row=${assetId}`);
    expect(await coordinator.locator('h1').innerText()).toBe('Schedule a joint run');
  });

  await step('a member books a series, and officers share out, issue shares and name custodians', async () => {
    await member.goto(address);
    await follow(member, 'Make a repeating booking');
    await openedForm(member).getByLabel('week', { exact: true }).check();
    expect(
      await submit(member, { From: '2026-01-12T09:00', Until: '2026-01-12T10:00', 'Last day': '2026-01-19' }),
    ).toBe('');
    expect(await member.locator('tr', { hasText: 'Monday' }).count()).toBe(2);

    await coordinator.goto(`${address}/funding`);
    await choose(coordinator, 'Edit how the surplus is shared');
    expect(await submit(coordinator, { 'Share in per cent': '20' })).toBe('');
    await shows(coordinator, `${address}/funding`, /Free reserve\s*20%/);
    await follow(coordinator, 'Issue shares');
    await openedForm(coordinator).getByLabel('Member').selectOption({ label: 'Presser 1' });
    expect(await submit(coordinator, { 'Number of shares': '10' })).toBe('');
    await approve(treasurer, address);
    await openInRow(coordinator, 'Presser 1', 'Withdraw');
    expect(await submit(coordinator)).toBe('');

    await coordinator.goto(`${address}/settings`);
    await choose(coordinator, 'Edit who hands it over');
    expect([await openedForm(coordinator).locator('input[checked]').count(), await submit(coordinator)]).toEqual([
      1,
      '',
    ]);
  });
});
