import type { Page as Phone } from 'playwright-core';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { openForCalls } from '../../support/scenes/phone-orders';
import { birr, evidence, found, kg, type Village } from '../../support/scenes/village';
import { hireRate, personOf, press } from '../../support/scenes/workshop';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { read, submit } from './sugar';

const viewport = { width: 360, height: 640 };
const sentence = 'Sugar from Seed Union: 9.24 ETB per kg, at most 9.68. Shop price: 11.00. You save 16%.';
const plain = (text: string) => text.replaceAll(/\s+/g, ' ');

/** 8.00 for the goods and 0.40 for freight are 9.24 with 10 % of tax. */
async function offerSugar({ by, clusterId, supplierId }: Village): Promise<string> {
  const offer = {
    ...{ clusterId, supplierId, evidence, item: { name: 'Sugar', unit: 'kg', unitDecimals: 0 }, taxRate: '0.1' },
    ...{ tiers: [{ from: '0', unitPrice: birr(8) }], charges: [{ kind: 'FREIGHT', amount: birr(40) }] },
    ...{ minimumQuantity: kg(100), maximumQuantity: kg(500), maximumUnitPrice: birr('9.68'), packSize: '5' },
    ...{ priceAlone: birr(10), comparedAt: '2025-12-30T00:00:00Z', commitmentsCloseAt: '2026-02-10T00:00:00Z' },
    comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) },
  };
  const stated = await by.coordinator.does('buyAtKnownPrice', offer, `purchaseId ${proposals}`);
  await by.approver.does('decide', verdict(stated));
  return stated['purchaseId'];
}

/** Expects that each element is on the first screen, and that no bar covers it. */
async function expectOnFirstScreen(phone: Phone, ...selectors: string[]): Promise<void> {
  const unseen = await phone.evaluate((wantedSelectors) => {
    scrollTo(0, 0);
    return wantedSelectors.filter((selector) => {
      const element = document.querySelector(selector);
      const box = element?.getBoundingClientRect();
      return !box || !element?.contains(document.elementFromPoint(box.x + box.width / 2, box.bottom - 2));
    });
  }, selectors);
  expect({ page: await phone.title(), unseen }).toMatchObject({ unseen: [] });
}

const languages = [
  ['en', /Sugar from Seed Union 9\.24 .*9\.68 .*11\.00.*16%.*February/],
  ['fr', /Sugar de chez Seed Union 9,24 .*9,68 .*11,00.*16 %.*février/],
  ['es', /Sugar de Seed Union 9\.24 .*9\.68 .*11\.00.*16 %.*febrero.*m\.$/],
] as const;

describeInBrowser('A member who is invited', () => {
  test('sees the deal everywhere, and orders with a number and one button', async () => {
    const receivers = await Receivers.start();
    const port = String(await freePort());
    const settings = { ...receivers.settings, JOINTLY_PORT: port, JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}` };
    const server = await SpawnedServer.here(undefined, settings);
    afterTest(() => server.discard().then(() => receivers.stop()));
    const village = await found(server, 'village', 4);
    const home = `${server.url}/village`;
    const people = village.members.map(({ by }) => by);
    const [coordinator, ...members] = await signIn(server, village, [village.by.coordinator, ...people]);
    const address = `${home}/purchases/${await offerSugar(village)}`;
    const numberOf = (index: number) => `+25191100000${index}`;
    const phones: Phone[] = [];

    await step('The text message, the mail, Home and the group’s text state the same deal', async () => {
      for (const [index, person] of people.entries()) {
        const contact = index < 3 ? { phone: numberOf(index) } : { email: 'ama@example.org' };
        await isReachedBy(village, await personOf(person), contact);
      }
      await receivers.have(4);
      await moveClock(server, '2026-01-06T05:00:00Z');
      for (const to of [...[0, 1, 2].map(numberOf), 'ama@example.org']) await receivers.told(to, sentence);
      expect(await read(members[0]!, home)).toContain(sentence);
      await read(coordinator, address);
      await coordinator.getByRole('link', { name: 'Share in the chat' }).click();
      expect(await coordinator.getByLabel('For the group').textContent()).toContain(sentence);
    });

    for (const [index, [language, deal]] of languages.entries())
      await step(`The link leads to an order (${language})`, async () => {
        const phone = await openPhoneLike(members[index] as HttpPage, { viewport });
        phones.push(phone);
        await phone.context().addCookies([{ name: 'language', value: language, url: server.url }]);
        const { text } = receivers.posts.findLast(({ to }) => to === numberOf(index))!;
        await phone.goto(server.url + /\/-\/\S+/.exec(text)![0]);
        expect(plain(await phone.locator('#deal').innerText())).toMatch(deal);
        await expectOnFirstScreen(phone, '#deal', '#quantity', '.checkout .primary:disabled');
        // 3 kg are no whole pack. That answer must not take the cursor away.
        await phone.locator('#quantity').press('3');
        await phone.getByRole('alert').waitFor();
        await phone.keyboard.press('0');
        await phone.locator('.checkout .figure', { hasText: '291' }).waitFor();
        await expectOnFirstScreen(phone, '#deal', '#quantity', '#less', '.checkout .figure', '.checkout .primary');
        if (language === 'en') expect(await flawsOf(phone)).toEqual([]);
        await submit(phone, await phone.locator('.checkout .primary').innerText());
      });

    await step('Without scripts, the price comes first', async () => {
      const phone = await openPhoneLike(members[3] as HttpPage, { viewport, javaScriptEnabled: false });
      await phone.goto(address);
      await phone.getByLabel('Quantity (kg)').fill('30');
      await phone.locator('.checkout').getByRole('button').click();
      await phone.locator('.checkout .figure', { hasText: '291' }).waitFor();
      await submit(phone, 'Order 30');
      expect(await read(coordinator, address)).toMatch(/120\skg/);
    });

    await step('The other kinds have their terms and their button on the first screen', async () => {
      const { sales, rounds, equipment } = await openForCalls(village);
      const { coordinator: officer, verifier } = village.by;
      await verifier.does(
        'decide',
        verdict(await officer.does('declareHireBaseline', { assetId: equipment, ...hireRate }, proposals)),
      );
      const dryer = { ...press(village, await personOf(officer)), title: 'Dryer' };
      const { assetId } = await officer.does('registerAsset', dryer, 'assetId');
      await officer.does('openFunding', { actionId: assetId, target: birr(900), closesAt: '2026-02-10T00:00:00Z' });
      // Home shows the four most urgent of five tasks. The sale is due before the round.
      expect(plain(await read(members[0]!, home))).toMatch(
        /Sell Cocoa to Seed Union: 3\.00 ETB per kg\. Traders pay 2\.00 ETB\. Due/,
      );
      for (const words of ['The supplier is Seed Union.', 'The target is 900.00 ETB.'])
        expect(plain(await read(members[0]!, `${home}/tasks`))).toContain(words);
      for (const phone of phones) {
        await read(phone, `${home}/sales/${sales}`);
        await expectOnFirstScreen(phone, '#deal .saving', '[name="promised.0.quantity.value"]', '.checkout .primary');
        expect(await phone.locator('[name="promised.0.leastPrice.amount"]').inputValue()).toMatch(/^3/);
        expect(await read(phone, `${home}/rounds/${rounds}`)).toContain('Seed Union');
        await expectOnFirstScreen(phone, '.head p', '.product label', '.checkout .primary');
        await read(phone, `${home}/equipment/${equipment}`);
        expect(await phone.locator('.head p').innerText()).toMatch(/50.*90/);
        await expectOnFirstScreen(phone, '.head p', 'main .task');
        await read(phone, `${home}/equipment/${assetId}`);
        expect(await phone.locator('.card:has(.primary)').innerText()).toContain('900');
        await expectOnFirstScreen(phone, 'main .primary');
      }
    });
  });
});
