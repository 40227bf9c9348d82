import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { opened, proposed } from '../../support/scenes/mill';
import { birr, evidence, found } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { choose, paper, signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { expectHledgerAgrees } from './hledger';

const heading = 'Code;Name;Unit;Price;VAT;Deposit;Available';
const farmList = `${heading}\nEGGS;Eggs;tray;3.00;0;;10\nJAR;Yoghurt;jar;1.00;0;0.15;yes`;
const wholesaleList = `${heading}\nJAR;Jam;jar;5.00;0;0.15;`;
const line = (article: string, quantity: number) => ({ article, quantity: String(quantity) });
const textOf = (phone: Phone) => phone.getByRole('main').innerText();

async function submit(phone: Phone, button: string | RegExp): Promise<void> {
  await phone.getByRole('button', { name: button }).click();
  await phone.locator('#done, #why').waitFor();
  expect(await phone.locator('#why').allInnerTexts()).toEqual([]);
}

describeInBrowser('Rounds with a farm and a wholesaler', () => {
  it('have limits and their own fees, and take back the jars of both', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
    const { coordinator, treasurer } = village.by;
    const ama = village.members[0]!;
    const ben = village.members[1]!;
    const { enterpriseId } = ama;
    const pages = await signIn(server, village, [coordinator, treasurer, ama.by]);
    const officer = await openPhoneLike(pages[0] as HttpPage);
    const biller = await openPhoneLike(pages[1] as HttpPage);
    const member = await openPhoneLike(pages[2] as HttpPage);

    async function open(phone: Phone, path: string): Promise<Phone> {
      await caughtUp(server);
      await phone.goto(`${server.url}/village/${path}`);
      return phone;
    }

    async function bill(roundId: string, total: number): Promise<void> {
      await coordinator.does('changeRoundDeadline', { roundId });
      await coordinator.does('placeRoundOrder', { roundId });
      await coordinator.does('recordRoundReceipt', { roundId, lines: [] });
      await treasurer.does('recordRoundInvoice', { roundId, number: 'A-1', total: birr(total), evidence });
      await treasurer.does('billRound', { roundId });
    }

    const readBill = async (roundId: string) =>
      /Your bill\s+([\d.]+)/.exec(await textOf(await open(member, `rounds/${roundId}`)))?.[1];

    const farm = await proposed(village, farmList, { freight: birr(0), fee: '0' });
    await treasurer.does('decide', verdict(farm.proposal));
    const farmRound = await opened(village, farm.agreementId, 1);
    let wholesaleRound = '';

    await step('shares 10 trays between a basket of 10 and a phone order of 6', async () => {
      expect(await textOf(await open(member, `rounds/${farmRound}`))).toContain('only 10 for all members');
      await member.getByLabel('Eggs', { exact: true }).fill('10');
      await member.getByLabel('Yoghurt', { exact: true }).fill('4');
      await submit(member, 'Save basket');
      const call = { roundId: farmRound, enterpriseId: ben.enterpriseId, lines: [line('EGGS', 6)] };
      await treasurer.does('decide', verdict(await coordinator.does('recordPhoneOrder', call, proposals)));
      await bill(farmRound, 34.6);
      expect(await readBill(farmRound)).toBe('22.60');
    });

    await step('keeps the wholesaler’s fee of 10 % when a limit is typed', async () => {
      const { supplierId } = await coordinator.does('registerSupplier', { name: 'Wholesale' }, 'supplierId');
      const { priceListId } = await coordinator.does(
        'importPriceListFile',
        { supplierId, text: wholesaleList },
        'priceListId',
      );
      await open(officer, `rounds/${priceListId}/propose`);
      await officer.locator('[name^="terms.ceiling"]:visible').fill('1000');
      await officer.locator('[name^="terms.freight"]:visible').first().fill('0');
      await officer.getByText('Short code, minimum order').click();
      await officer.getByLabel('Association’s fee').fill('10');
      await officer.locator('input[type=file]').first().setInputFiles(paper);
      await submit(officer, 'Send for approval');
      const [agreementId] = /agreement_\w+/.exec(officer.url())!;
      await (await open(officer, `rounds/${agreementId}/article?code=JAR`)).getByLabel('Limit per round').fill('2');
      await submit(officer, 'Send for approval');
      expect(await textOf(await open(biller, ''))).toMatch(/Approve these prices and terms\?\s+Wholesale/);
      expect(await textOf(await open(biller, `rounds/${agreementId}`))).toMatch(/Fee\s+10%[^]*2 jars/);
      await submit(biller, /^Approve/);
      wholesaleRound = await opened(village, agreementId, 1);
      await ama.by.does('setBasket', { roundId: wholesaleRound, enterpriseId, lines: [line('JAR', 3)] });
      expect(await textOf(await open(member, `rounds/${wholesaleRound}`))).toMatch(/You pay at most\s+11.30/);
      await bill(wholesaleRound, 10.3);
      expect(await readBill(wholesaleRound)).toBe('11.30');
    });

    async function takeBack(count: string, deposit = '0.15'): Promise<string> {
      await officer.getByLabel('Member', { exact: true }).selectOption({ label: 'Presser 0' });
      await officer.getByLabel('Quantity').fill(count);
      await officer.getByLabel('Deposit on each').fill(deposit);
      await officer.getByRole('button', { name: 'Record empties' }).click();
      return officer.locator('#done, #why').innerText();
    }

    await step('credits 0.90 for six jars, and asks about a seventh in another round', async () => {
      await choose(await open(officer, 'rounds'), 'Take back empties');
      await officer.waitForURL(/empties/);
      expect(await flawsOf(officer)).toEqual([]);
      expect(await takeBack('6')).toContain('The empties are recorded');
      expect(await textOf(officer)).toMatch(/Deposit on each \(ETB\)[^]*Empties at 0.15 ETB/);
      await open(officer, 'rounds/empties');
      expect(await takeBack('6')).toContain('You sent the same entry');
      await open(officer, 'rounds/empties');
      expect(await takeBack('1', '0.51')).toContain('has a deposit of 0.51 ETB');
      await open(officer, `rounds/${farmRound}/empties-by-deposit`);
      expect(await takeBack('1')).toContain('does not count yet');
      expect(await textOf(await open(biller, 'tasks'))).toContain('Bill the members');
      expect(await textOf(await open(biller, `rounds/${wholesaleRound}`))).toContain('Empties at 0.15 ETB');
      await submit(await open(biller, `rounds/${wholesaleRound}`), 'Bill the differences');
      expect(await textOf(await open(biller, `rounds/${farmRound}`))).toMatch(/Beyond the paid deposits\s+0.15/);
      await submit(biller, /^Approve/);
      await treasurer.does('billRound', { roundId: farmRound });
      expect([await readBill(wholesaleRound), await readBill(farmRound)]).toEqual(['10.40', '22.45']);
    });

    await step('takes back the seventh jar’s refund with a count of zero', async () => {
      await open(officer, `rounds/${farmRound}/empties/${enterpriseId}`);
      await officer.getByLabel('Empties at 0.15 ETB').fill('0');
      await officer.getByRole('button', { name: 'Save correction' }).click();
      await officer.getByLabel('Yes, correct it').check();
      await officer.getByRole('button', { name: 'Save correction' }).click();
      expect(await officer.locator('#done').innerText()).toContain('The count is corrected');
      await treasurer.does('billRound', { roundId: farmRound });
      expect(await readBill(farmRound)).toBe('22.60');
    });

    await expectHledgerAgrees(server, village);
  }, 240_000);
});
