import { orThrow } from '@jointly/kernel';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { linksFor } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { openForCalls } from '../../support/scenes/phone-orders';
import { birr, found } from '../../support/scenes/village';
import { send } from '../driver';
import { HttpPage } from '../driver/http-page';

const labels = { rounds: 'Salt', purchases: 'kg', sales: 'kg', campaigns: 'Amount' } as const;

test('With 20 members, callers are typed by name, and a mistake costs no other row', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 20);
  const ids = await openForCalls(village);
  await caughtUp(server);
  const page = new HttpPage();
  const [link = ''] = await linksFor(server, village, [village.by.coordinator]);
  await page.goto(server.url + new URL(link).pathname);
  await page.getByRole('button', { name: 'Sign in' }).click();
  const submit = () => page.getByRole('button', { name: 'Send for confirmation' }).click();
  const rowAt = (index: number) => page.locator(`[id="rows.${index}"]`);

  for (const folder of Object.keys(labels) as (keyof typeof labels)[])
    await step(folder, async () => {
      const address = `${server.url}/village/${folder}/${ids[folder]}/phone`;
      const figureAt = (index: number) => rowAt(index).getByLabel(labels[folder]).first();
      const typeCall = async (index: number, name: string, figure: string) => {
        await rowAt(index).getByLabel('Member').first().fill(name);
        await figureAt(index).fill(figure);
      };
      await page.goto(address);
      await typeCall(0, 'presser 17', '4');
      await typeCall(2, 'Presser 18', '');
      await typeCall(3, 'Presser 17', '6');
      await submit();
      expect(await figureAt(0).inputValue()).toBe('4');

      await figureAt(2).fill('5');
      await submit();
      expect(await rowAt(3).innerText()).toContain('has two rows');

      await typeCall(3, 'Presser 19', '6');
      await send(page, 'Send for confirmation');
      await page.goto(address);
      for (const [name, figure] of Object.entries({ 'Presser 17': '4', 'Presser 18': '5', 'Presser 19': '6' }))
        expect(await page.getByRole('row').filter({ hasText: name }).innerText()).toContain(figure);
    });

  await step('A refusal stays with its row, also after empty rows', async () => {
    const { enterpriseId, by } = orThrow(village.members[5], 'a member');
    await by.does('pledge', { actionId: ids.campaigns, enterpriseId, amount: birr(1) });
    for (const index of [1, 4]) {
      await rowAt(index)
        .getByLabel('Member')
        .first()
        .fill(`Presser ${index + 1}`);
      await rowAt(index).getByLabel('Amount').first().fill('2');
    }
    await submit();
    expect(await rowAt(4).innerText()).toContain('has answered itself');
    expect(await rowAt(1).count()).toBe(0);
  });

  await step('One member can book twice', async () => {
    await page.goto(`${server.url}/village/equipment/${ids.equipment}/phone/booking`);
    for (const index of [0, 1]) {
      const day = `2026-01-1${index + 3}`;
      for (const [label, text] of Object.entries({ Member: 'Presser 17', From: `${day}T09:00`, Until: `${day}T11:00` }))
        await rowAt(index).getByLabel(label).fill(text);
    }
    await send(page, 'Send for confirmation');
  });

  await step('A second funding begins without the calls of the first', async () => {
    const { coordinator } = village.by;
    // The first funding waits seven days beyond its deadline for the calls.
    await moveClock(server, '2026-02-19T08:00:00Z');
    await coordinator.does('openFunding', {
      actionId: ids.campaigns,
      target: birr(3),
      closesAt: '2026-03-01T00:00:00Z',
    });
    const { campaign } = await coordinator.ask(
      `{ campaign(id: "${ids.campaigns}") { phoneOrders { orders { start } } } }`,
    );
    expect(campaign.phoneOrders).toEqual([{ orders: [] }]);
  });
});
