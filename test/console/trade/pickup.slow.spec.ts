import type { Page as Phone } from 'playwright-core';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { agreed } from '../../support/scenes/mill';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { choose, signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';

async function agreeWithFarm({ by: { coordinator, approver } }: Village): Promise<string> {
  const { supplierId } = await coordinator.does('registerSupplier', { name: 'Hill Farm' }, 'supplierId');
  const text = 'Code\tName\tUnit\tCase\tPrice\tVAT\nE1\tEggs\ttray\t1\t20.00\t0%';
  const { priceListId } = await coordinator.does('importPriceListFile', { supplierId, text }, 'priceListId');
  const terms = { freight: birr(0), ceiling: birr(100_000), expiresAt: '2026-12-31T00:00:00Z' };
  const version = { supplierId, code: 'FARM', priceListId, terms, evidence };
  const proposal = await coordinator.does('proposeSupplyTerms', version, `agreementId ${proposals}`);
  await approver.does('decide', verdict(proposal));
  return proposal['agreementId'];
}

/** Opens a round in which the first two members want ten of the article. */
async function fillRound(
  { by, clusterId, members }: Village,
  agreementId: string,
  article: string,
  deliveryAt: string,
) {
  const round = { agreementId, number: 1, clusterId, closesAt: '2026-01-07T14:00:00Z', deliveryAt };
  const { roundId } = await by.coordinator.does('openOrderRound', round, 'roundId');
  for (const { by: member, enterpriseId } of members.slice(0, 2))
    await member.does('setBasket', { roundId, enterpriseId, lines: [{ article, quantity: '10' }] });
  return roundId as string;
}

const read = async (phone: Phone, part = 'main') => (await phone.locator(part).innerText()).replace(/\s+/g, ' ');

/** Presses a button, and waits until the answer has replaced the page. */
async function press(phone: Phone, name: string): Promise<void> {
  await phone.locator('main').evaluate((main) => main.classList.add('before-press'));
  await phone.getByRole('button', { name, exact: true }).click();
  await phone.locator('main:not(.before-press)').waitFor();
}

describeInBrowser('A day with two suppliers', () => {
  let server: SpawnedServer;
  let receivers: Receivers;
  afterAll(async () => {
    await server?.discard();
    await receivers?.stop();
  });

  async function open(phone: Phone, path: string): Promise<Phone> {
    await caughtUp(server);
    await phone.goto(`${server.url}/village/${path}`);
    return phone;
  }

  it('has one total for a member, one sheet for officers, and a notice that the lorry is late', async () => {
    receivers = await Receivers.start();
    const port = await freePort();
    const address = { JOINTLY_PORT: String(port), JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}` };
    server = await SpawnedServer.here(undefined, { ...receivers.settings, ...address });
    const village = await found(server, 'village', 3);
    const { by, members } = village;
    // Both are due on 9 January in Addis Ababa.
    const mill = await fillRound(village, (await agreed(village)).agreementId, 'S1', '2026-01-08T21:30:00Z');
    const farm = await fillRound(village, await agreeWithFarm(village), 'E1', '2026-01-09T20:30:00Z');
    const pages = await signIn(server, village, [by.coordinator, members[0]!.by]);
    const officer = await openPhoneLike(pages[0] as HttpPage);
    const member = await openPhoneLike(pages[1] as HttpPage);

    await step('the total is the sum of what the baskets’ own pages say', async () => {
      expect(await read(await open(member, `rounds/${mill}`))).toContain('You pay at most 80.00');
      expect(await read(await open(member, `rounds/${farm}`))).toContain('You pay at most 200.00');
      expect(await read(await open(member, 'rounds/baskets'))).toContain('2 open baskets you pay at most 280.00');
    });

    await step('the sheet has the local day’s goods by member, with places and shortages', async () => {
      await by.coordinator.does('setRoundPlaces', { roundId: farm, places: [{ name: 'Hall' }, { name: 'School' }] });
      const { orderRound } = await by.coordinator.ask(`{ orderRound(id: "${farm}") { places { placeId } } }`);
      const choice = { roundId: farm, enterpriseId: members[0]!.enterpriseId, ...orderRound.places[0] };
      await members[0]!.by.does('chooseRoundPlace', choice);
      for (const roundId of [mill, farm]) {
        await by.coordinator.does('changeRoundDeadline', { roundId });
        expect(await read(await open(member, 'rounds/baskets'))).toMatch(/not ordered yet.* Ordering has closed/);
        await by.coordinator.does('placeRoundOrder', { roundId });
      }
      expect(await read(await open(officer, 'rounds/pickup'))).toMatch(/Pickup on (9 January|January 9)/);
      expect(await read(await open(member, 'home'))).not.toContain('Collect your order');
      await by.inspector.does('recordRoundReceipt', { roundId: farm, lines: [{ article: 'E1', quantity: '12' }] });
      await choose(await open(officer, `rounds/${mill}`), 'Pickup sheet');
      expect(await read(officer, '.print tbody')).toMatch(
        /Presser 0 .* Salt: 10 pieces .* Hall Eggs: 6 trays? \(wanted 10\) Presser 1 .* Salt: .* No place chosen Eggs: 6/,
      );
      expect(await flawsOf(officer)).toEqual([]);
      await officer.locator('[name=place]').selectOption('Hall');
      await press(officer, 'Show');
      expect(await read(officer, '.print tbody')).toMatch(/^\s*Presser 0 Hill Farm .* \(wanted 10\)\s*$/);
      expect(await read(await open(officer, 'rounds/pickup?day=2026-01-08'))).toContain('No goods are due');
      await officer.getByLabel('Hill Farm').check();
      await press(officer, 'Show');
      expect(await read(officer, '.print tbody')).toContain('Eggs');
    });

    await step('the next page of the sheet goes on with the next member', async () => {
      const query = `query ($after: String) { pickupSheet(roundIds: ["${mill}", "${farm}"], first: 1, after: $after) {
        pageInfo { endCursor } nodes { enterprise { name } baskets { status } } } }`;
      const after = (await by.coordinator.ask(query))['pickupSheet'].pageInfo.endCursor;
      const { pickupSheet } = await by.coordinator.ask(query, { after });
      expect(pickupSheet.nodes).toMatchObject([{ enterprise: { name: 'Presser 1' }, baskets: [{}, {}] }]);
    });

    await step('a notice is counted, sent, shown as text, and taken off', async () => {
      const text = 'The lorry is <b>late</b> 🚚 Please come at six, and bring your own bags.';
      await isReachedBy(village, members[0]!.personId, { phone: '+251911000001' });
      await choose(await open(officer, `rounds/${mill}/baskets`), 'Send a notice');
      await officer.getByLabel('Your notice').fill(text);
      for (const button of ['Preview', 'Change the text', 'Preview']) await press(officer, button);
      expect(await read(officer)).toMatch(/Telephones 1 Text messages to pay for 2 .* 1 member gets no message/);
      await press(officer, 'Send the notice');
      expect(await read(officer, '#done')).not.toContain('7');
      await receivers.told('+251911000001', text);
      expect(await flawsOf(officer)).toEqual([]);
      expect(await read(await open(member, `rounds/${mill}`))).toContain(text);
      await officer.locator('.notice .more summary').click();
      await officer.getByRole('link', { name: 'Take off the page' }).click();
      await officer.getByRole('button', { name: 'Take off the page' }).click();
      await officer.locator('#done').waitFor();
      expect(await read(await open(member, `rounds/${mill}`))).not.toContain('lorry');
      await by.coordinator.does('sendNotice', { text: 'The hall is closed.' });
      expect(await read(await open(member, 'home'))).toContain('The hall is closed.');
    });

    await step('Home has the day’s goods and their notice, which is folded a week later', async () => {
      await moveClock(server, '2026-01-09T10:00:00.000Z');
      await by.coordinator.does('sendNotice', { actionId: farm, text: 'Bring trays.' });
      expect(await read(await open(member, 'home'))).toMatch(
        /Bring trays.* (Pickup:|Collect your order).* Hall .*All your baskets/,
      );
      expect(await flawsOf(member)).toEqual([]);
      await moveClock(server, '2026-01-16T09:00:00.000Z');
      expect(await read(await open(member, 'home'))).not.toMatch(/Bring trays|Pickup:|Collect your order/);
      expect(await read(await open(member, `rounds/${farm}`))).not.toContain('Bring trays.');
      await member.getByText('Earlier notices').click();
      expect(await read(member)).toContain('Bring trays.');
    });
  });
});
