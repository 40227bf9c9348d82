import { range } from 'es-toolkit';
import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { evidence, found, type Village } from '../../support/scenes/village';
import { personOf, slot } from '../../support/scenes/workshop';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { shows } from '../kinds/mending';
import { fill, receipt } from '../records/record-form';

const press = {
  Name: 'Press',
  'What it cost': '3000',
  'Bought on': '2024-01-05',
  'Price for members': '10',
  'Hire price': '25',
};

async function giveOfficersFirms({ by, members }: Village): Promise<void> {
  for (const [index, officer] of [by.coordinator, by.treasurer].entries()) {
    const { enterpriseId, by: delegate } = members[index]!;
    const mandate = { enterpriseId, personId: await personOf(officer), scopes: ['BOOK'], evidence };
    const appointed = await by.coordinator.does('appointDelegate', mandate, proposals);
    if (appointed['proposals'].length > 0) await delegate.does('decide', verdict(appointed));
  }
}

async function submit(phone: Phone, button: string | RegExp): Promise<void> {
  await phone.getByRole('button', { name: button }).click();
  await phone.locator('#done, #why').waitFor();
  expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
}

async function bookTenUses({ members }: Village, assetId: string): Promise<void> {
  for (const index of range(10)) {
    const { by, enterpriseId } = members[index % members.length]!;
    const time = index < 5 ? slot(6 + index, '10:00', '12:00') : slot(1 + index, '12:00', '14:00');
    await by.does('requestBooking', { assetId, enterpriseId, ...time });
  }
}

describeInBrowser('A press that the group owns, and ten uses', () => {
  it.each(['have no firms', 'are members'])(
    'take two forms and one hand-over if both officers %s',
    async (officers) => {
      const server = await SpawnedServer.here();
      afterTest(() => server.discard());
      const village = await found(server, 'village', 6, ['coordinator', 'treasurer']);
      const { by, members } = village;
      if (officers === 'are members') await giveOfficersFirms(village);
      const pages = await signIn(server, village, [by.coordinator, by.treasurer]);
      const effort = new Effort();
      const coordinator = await effort.watch('coordinator', await openPhoneLike(pages[0] as HttpPage));
      const treasurer = await effort.watch('treasurer', await openPhoneLike(pages[1] as HttpPage));

      await coordinator.goto(`${server.url}/village/equipment/new`);
      await coordinator.getByLabel('We own it already').check();
      await fill(coordinator, press);
      await coordinator.getByLabel('Quote or price list').setInputFiles(receipt);
      expect(await flawsOf(coordinator)).toEqual([]);
      await submit(coordinator, 'Add equipment');
      await caughtUp(server);
      await treasurer.goto(coordinator.url());
      expect(await treasurer.getByRole('article').innerText()).toMatch(/To pay\s+0\.00[^]*reserves\s+2,399\.\d\d/);
      await submit(treasurer, /^Approve/);
      expect(effort.count()).toEqual({ forms: 2, handOvers: 1 });

      await bookTenUses(village, /asset_\w+/.exec(coordinator.url())![0]);
      await moveClock(server, '2026-02-01T09:00:00.000Z');
      const [member] = await signIn(server, village, [members[2]!.by]);
      await shows(member, `${server.url}/village/money`, /You owe\s+40\.00 ETB/);
      await caughtUp(server);
      const { accountItems } = await by.treasurer.ask(
        '{ accountItems(open: true, first: 20) { nodes { open { amount } } } }',
      );
      const amounts = accountItems.nodes.map(({ open }: { open: { amount: string } }) => Number(open.amount));
      expect(amounts.sort()).toEqual([20, 20, 40, 40, 40, 40]);
      for (const officer of [by.coordinator, by.treasurer])
        expect((await officer.ask('{ proposals { id } }')).proposals).toEqual([]);
    },
  );
});

test('A new press counts the uses of last month’s logbook, and no booking during a downtime', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [coordinator, treasurer] = await signIn(server, village, [by.coordinator, by.treasurer]);
  await coordinator.goto(`${server.url}/village/equipment/new`);
  await coordinator.getByLabel('We own it already').check();
  await fill(coordinator, { ...press, 'What it cost': '0' });
  await coordinator.getByLabel('Quote or price list').setInputFiles(receipt);
  await coordinator.getByRole('button', { name: 'Add equipment' }).click();
  const [assetId] = /asset_\w+/.exec(coordinator.url())!;
  await shows(coordinator, coordinator.url(), 'waiting for treasurer');
  await shows(treasurer, `${server.url}/village/tasks`, /Open “Press”[^]*25\.00\sETB per hour[^]*until it is paid/);
  await treasurer.getByRole('button', { name: /^Approve/ }).click();
  expect(await treasurer.getByRole('main').innerText()).toContain('Go on with “Press”');

  const use = { startsAt: '2025-12-20T08:00:00Z', endsAt: '2025-12-20T10:00:00Z' };
  await by.coordinator.does('recordPastUse', { assetId, enterpriseId: members[0]!.enterpriseId, ...use });
  const { by: delegate, enterpriseId } = members[1]!;
  await delegate.does('requestBooking', { assetId, enterpriseId, ...slot(5, '12:00', '14:00') });
  await moveClock(server, '2026-01-05T13:00:00.000Z');
  const finances = `${server.url}/village/equipment/${assetId}/finances`;
  await shows(treasurer, finances, /2 uses[^]*until it is paid/);
  const downtime = { occurredAt: '2026-01-05T08:50:00Z', expectedEndAt: '2026-01-06T08:00:00Z', cause: 'BREAKDOWN' };
  await by.coordinator.does('reportDowntime', { assetId, ...downtime });
  await shows(treasurer, finances, /1 use\b[^]*30\.00[^]*50\.00/);
  await shows(treasurer, `${server.url}/village/results`, /50\.00[^]*1\s+of 2/);
});
