import { range } from 'es-toolkit';
import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { millPrices, proposed } from '../../support/scenes/mill';
import { evidence, found, type Village } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { choose, paper, signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { approvePayments, tickPayments } from './payments';

const longList = [millPrices, ...range(150).map((n) => `X${n}\tSpice ${n}\tpiece\t1\t2.00\t0%\t`)].join('\n');

async function giveOfficersFirms({ by, members }: Village): Promise<void> {
  for (const [index, officer] of (['coordinator', 'treasurer'] as const).entries()) {
    const { enterpriseId, by: delegate } = members[index]!;
    const mandate = { enterpriseId, personId: await personOf(by[officer]), scopes: ['COMMIT'], evidence };
    const appointed = await by.coordinator.does('appointDelegate', mandate, 'proposals { id }');
    await delegate.does('decide', verdict(appointed, 'FOR', undefined, { subject: `${officer}@village` }));
  }
}

/** Returns the id of an earlier round. */
async function haveFirstRound(village: Village, prices: string): Promise<string> {
  const { coordinator, treasurer } = village.by;
  const { proposal, agreementId } = await proposed(village, prices);
  await treasurer.does('decide', verdict(proposal));
  const round = {
    agreementId,
    number: 1,
    clusterId: village.clusterId,
    closesAt: '2026-01-07T14:00:00Z',
    pickUp: 'The hall',
  };
  return (await coordinator.does('openOrderRound', round, 'roundId'))['roundId'];
}

/** Each line appears when the one before it is begun. After six, a button adds more. */
async function addLines(phone: Phone): Promise<void> {
  const row = phone.getByRole('group', { name: 'Presser 0' });
  for (const line of range(1, 7)) {
    if (line === 6) await row.getByRole('button', { name: 'More articles' }).click();
    await row
      .getByLabel('Article')
      .nth(line)
      .fill(`X${140 + line}`);
    await row.getByLabel('Quantity').nth(line).fill('1');
  }
}

describeInBrowser('A later round in which five of six members phone', () => {
  let server: SpawnedServer;
  afterEach(() => server.discard());

  async function open(phone: Phone, address: string): Promise<Phone> {
    await caughtUp(server);
    await phone.goto(address);
    return phone;
  }

  async function submit(phone: Phone, button: string | RegExp): Promise<void> {
    await phone.getByRole('button', { name: button }).click();
    await phone.locator('#done, #why').waitFor();
    expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
  }

  async function enterCalls(phone: Phone, isLong: boolean): Promise<void> {
    await phone.getByRole('link', { name: 'Orders by phone' }).click();
    for (const index of range(5)) {
      const row = phone.getByRole('group', { name: `Presser ${index}` });
      if (isLong) await row.getByLabel('Article').first().fill('salt');
      await row
        .getByLabel(isLong ? 'Quantity' : 'Salt')
        .first()
        .fill('10');
    }
    if (isLong) await addLines(phone);
    expect(await phone.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    expect(await flawsOf(phone)).toEqual([]);
    await submit(phone, 'Send for confirmation');
  }

  it.each([
    { officers: 'without firms', haveFirms: false, forms: 9 },
    { officers: 'who are members', haveFirms: true, forms: 10 },
  ])(
    'takes $forms forms with two officers $officers',
    async ({ haveFirms, forms }) => {
      server = await SpawnedServer.here();
      const village = await found(server, 'village', 6, ['coordinator', 'treasurer']);
      if (haveFirms) await giveOfficersFirms(village);
      const firstId = await haveFirstRound(village, haveFirms ? millPrices : longList);
      const { by, members } = village;
      const pages = await signIn(server, village, [by.coordinator, by.treasurer, members[5]!.by]);
      const effort = new Effort();
      const watch = async (name: string, index: number) =>
        effort.watch(name, await openPhoneLike(pages[index] as HttpPage));
      const coordinator = await watch('coordinator', 0);
      const treasurer = await watch('treasurer', 1);
      const member = await watch('members', 2);

      await choose(await open(coordinator, `${server.url}/village/rounds/${firstId}`), 'Do this again');
      await submit(coordinator, 'Open MILL-2');
      const [roundId] = /round_\w+/.exec(coordinator.url())!;
      const round = `${server.url}/village/rounds/${roundId}`;
      await (await open(member, round)).getByLabel('White flour', { exact: true }).fill('4');
      await submit(member, 'Save basket');
      await enterCalls(await open(coordinator, round), !haveFirms);
      await submit(await open(treasurer, round), 'Approve selected');
      await moveClock(server, '2026-01-14T15:00:00.000Z');
      expect(await (await open(treasurer, round)).getByRole('main').innerText()).toMatch(
        /Place the order: waiting for \w/,
      );
      await submit(await open(coordinator, round), /^Place order/);
      await submit(await open(coordinator, round), 'Confirm delivery');
      await (await open(treasurer, round)).locator('[name=number]').fill('A-2');
      await treasurer.getByLabel('Photo or PDF').setInputFiles(paper);
      await submit(treasurer, 'Record invoice');
      await submit(await open(treasurer, round), /^Bill /);
      await tickPayments(await open(treasurer, round));
      await approvePayments(await open(coordinator, round));
      if (haveFirms) await approvePayments(await open(await watch('stand-in', 2), `${server.url}/village/tasks`));

      await caughtUp(server);
      const { orderRound } = await by.treasurer.ask(
        `{ orderRound(id: "${roundId}") { pickUp stage orderTotal { amount } } }`,
      );
      expect(orderRound).toEqual({
        pickUp: 'The hall',
        stage: 'CLOSED',
        orderTotal: { amount: haveFirms ? '720.00' : '732.00' },
      });
      const waiting = await by.treasurer.ask('{ proposals(statuses: [OPEN]) { kind } }');
      expect(waiting.proposals).toEqual([]);
      expect(effort.count().forms).toBe(forms);
      expect(effort.count().handOvers).toBeLessThanOrEqual(8);
    },
    240_000,
  );
});
