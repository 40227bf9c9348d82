import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { hourly, local, pressInService } from '../../support/scenes/workshop';
import { signIn, type Page } from '../driver';
import { follow, openedForm, openInRow, shows, submit } from './mending';

test('Members book some of 20 tables, and pay tax on them', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { coordinator, treasurer } = village.by;
  await treasurer.does('decide', verdict(await coordinator.does('changeRules', { salesTax: '0.2' }, proposals)));
  const assetId = await pressInService(village, { pieces: 20 });
  await treasurer.does(
    'decide',
    verdict(await coordinator.does('setTariff', { assetId, ...hourly, taxRate: '0.2' }, proposals)),
  );
  const [first, second, third] = await signIn(
    server,
    village,
    village.members.map(({ by }) => by),
  );
  const address = `${server.url}/village/equipment/${assetId}`;

  async function book(page: Page, pieces: number): Promise<string> {
    await page.goto(`${address}?form=requestBooking&row=2026-01-07T05:00:00.000Z`);
    await openedForm(page).getByLabel('Until').selectOption('2026-01-07T15:00:00.000Z');
    return submit(page, { 'How many': String(pieces) });
  }

  await step('one books 12, and sees the price with its tax', async () => {
    await shows(first!, address, /50\.00 ETB per hour and piece, plus 20\s?% tax/);
    expect(await book(first!, 12)).toBe('');
    await shows(first!, address, '7,200.00');
  });

  await step('it is asked before it books more for the same time', async () => {
    expect(await book(first!, 2)).toContain('has booked 12 for some of that time already');
  });

  await step('another sees that 8 are free, and is told when 9 are', async () => {
    await shows(second!, address, '(8 free)');
    expect(await book(second!, 9)).toMatch(/Only 8 are left for that time\. Next free time for 9: Thu/);
    expect(await submit(second!, { 'How many': '8' })).toBe('');
  });

  await step('a third joins the waiting list, and gets what the first gives back', async () => {
    await shows(third!, address, 'Fully booked');
    expect(await book(third!, 4)).toBe('');
    await first!.goto(address);
    await follow(first!, 'Change the number', first!.locator('tr', { hasText: 'Confirmed' }));
    expect(await submit(first!, { 'How many': '13' })).toContain('Only 12 are left');
    expect(await submit(first!, { 'How many': '8' })).toBe('');
    await shows(third!, address, 'Held');
  });

  await step('a corrected price says beforehand what a member pays less, with tax', async () => {
    await moveClock(server, '2026-01-06T16:00:00.000Z');
    const times = { startsAt: local(6, '08:00'), endsAt: local(6, '09:00') };
    await coordinator.does('recordPastUse', {
      assetId,
      enterpriseId: village.members[0]!.enterpriseId,
      ...times,
      pieces: 2,
    });
    const [officer] = await signIn(server, village, [coordinator]);
    await officer.goto(`${address}/settings`);
    await openInRow(officer, 'Members pay', 'Correct');
    expect(await submit(officer, { 'Price for members': '45' })).toMatch(/12\.00 ETB less/);
  });
});
