import { sumBy } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { opened, proposed } from '../../support/scenes/mill';
import { birr, evidence, kg } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { choose, paper, send, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { chooseInRow } from '../purchases/correcting';
import { fill } from '../records/record-form';
import { fillInSugar, foundWithTwoOfficers, read, submit } from '../short-ways/sugar';
import { expectHledgerAgrees } from './hledger';

async function expectStop(page: Page, name: string, reason: RegExp) {
  await page.getByRole('button', { name }).first().click();
  expect(await page.locator('#done, #why').innerText()).toMatch(reason);
}

describeInBrowser('A member and the treasurer’s firm buy 60 and 40 kg at 8.00', () => {
  it('share free goods, and only the one who returns goods gets their credit', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const village = await foundWithTwoOfficers(server, 'village', true);
    const { by, members } = village;
    const buyers = [
      { ...members[2]!, quantity: 60 },
      { ...members[1]!, by: by.treasurer, quantity: 40 },
    ];
    const [coordinator, treasurer, member] = await signIn(server, village, [
      by.coordinator,
      by.treasurer,
      members[2]!.by,
    ]);
    const phone = await openPhoneLike(treasurer as HttpPage);

    async function readDebts() {
      await caughtUp(server);
      const answers = await Promise.all(buyers.map((buyer) => buyer.by.ask('{ myObligations { open { amount } } }')));
      return answers.map(({ myObligations }) =>
        sumBy(myObligations, (bill: { open: { amount: string } }) => Number(bill.open.amount)),
      );
    }
    const chooseBuyer = (page: Page, index: number) =>
      page.getByLabel('Given back by').first().selectOption(buyers[index]!.enterpriseId);
    async function returnTenKilos(number: string) {
      await chooseBuyer(phone, 0);
      await fill(phone, { Quantity: '10', 'Amount credited': '180', 'Credit note number': number });
      await phone
        .locator('input[type=file]')
        .first()
        .setInputFiles({ ...paper, buffer: Buffer.from(`%PDF-1.7 ${number}`) });
      expect(await flawsOf(phone)).toEqual([]);
      await expectStop(phone, 'Record return', /you entered 180.00.*about 80.00/);
      await fill(phone, { 'Amount credited': '80' });
      await phone.getByRole('button', { name: 'Record return' }).click();
      await phone.locator('#done').waitFor();
    }

    await coordinator.goto(`${server.url}/village/purchases/new`);
    await fillInSugar(coordinator);
    await send(coordinator, 'Send for approval', { Freight: '' });
    const [purchase, purchaseId] = /.*(purchase_\w+)/.exec(coordinator.url())!;

    await step('110 kg of a purchase come for the price of 100', async () => {
      await by.treasurer.does('decide', verdict(await by.treasurer.ask(`{ ${proposals} }`)));
      const order = { purchaseId, termsVersion: 1, maximumLandedUnitPrice: birr('8.80') };
      for (const { by: buyer, enterpriseId, quantity } of buyers)
        await buyer.does('makeCommitment', { ...order, enterpriseId, quantity: kg(quantity) });
      await by.coordinator.does('confirmPurchase', { purchaseId });
      await read(coordinator, purchase);
      await coordinator.locator('summary', { hasText: 'Free goods' }).click();
      await fill(coordinator, { 'Of which free': '10' });
      await expectStop(coordinator, 'Record delivery', /enter 110 as arrived/);
      await coordinator.locator('[name="quantity.value"]').fill('110');
      await send(coordinator, 'Record delivery');
      await read(treasurer, purchase);
      await treasurer.getByLabel('Invoice number').fill('S-1');
      await treasurer.getByLabel('PDF of the invoice').setInputFiles({ ...paper, buffer: Buffer.from('%PDF-1.7 S-1') });
      await submit(treasurer, 'Accept delivery');
      expect(await readDebts()).toEqual([480, 320]);
    });

    await step('10 kg go back', async () => {
      await read(treasurer, purchase);
      await choose(treasurer, 'Goods went back');
      await read(phone, treasurer.url());
      await returnTenKilos('C-1');
      expect(await readDebts()).toEqual([400, 320]);
      expect(await read(member, purchase)).toMatch(/10\skg of this went back[^]*66/);
    });

    await step('a correction to the treasurer’s firm needs the other officer', async () => {
      await read(treasurer, purchase);
      await chooseInRow(treasurer, 'C-1');
      await expectStop(treasurer, 'Save correction', /like this already/);
      await chooseBuyer(treasurer, 1);
      await treasurer.getByRole('button', { name: 'difference' }).click();
      await expectStop(treasurer, 'Save correction', /No bill has changed yet/);
      expect(await read(coordinator, purchase)).toMatch(/Value of the returned goods, without tax\s*80/);
      expect(await read(coordinator, purchase)).toMatch(/Quantity that went back[^]*Presser 1[^]*10\skg/);
      await send(coordinator, 'Approve');
      expect(await readDebts()).toEqual([480, 240]);
    });

    const { proposal, agreementId } = await proposed(village, 'Code\tName\tUnit\tPrice\tVAT\nR1\tRice\tkg\t8.00\t0%', {
      freight: birr(0),
      ceiling: birr(1000),
    });
    await by.treasurer.does('decide', verdict(proposal));
    const roundId = await opened(village, agreementId, 1);
    const round = `${server.url}/village/rounds/${roundId}`;

    await step('a round has free goods too', async () => {
      for (const { by: buyer, enterpriseId, quantity } of buyers)
        await buyer.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'R1', quantity: `${quantity}` }] });
      await by.coordinator.does('changeRoundDeadline', { roundId });
      await by.coordinator.does('placeRoundOrder', { roundId });
      await read(coordinator, `${round}/receipt`);
      await coordinator.locator('summary', { hasText: 'Free goods' }).click();
      await coordinator.getByLabel('What came for free').first().selectOption('R1');
      await coordinator.getByLabel('Of which free').first().fill('10');
      await expectStop(coordinator, 'Confirm delivery', /enter 110 as arrived/);
      await send(coordinator, 'Confirm delivery', { ': Rice': '110' });
      await by.treasurer.does('recordRoundInvoice', { roundId, number: 'R-1', total: birr(800), evidence });
      await by.treasurer.does('billRound', { roundId });
      expect(await readDebts()).toEqual([960, 560]);
    });

    await step('10 kg of the round go back, and their credit is corrected', async () => {
      await read(phone, `${round}/return`);
      await phone.locator('[name="returned.0.article"]').selectOption('R1');
      await returnTenKilos('C-2');
      expect(await readDebts()).toEqual([880, 560]);
      await read(treasurer, `${round}/billing`);
      await chooseInRow(treasurer, 'C-2');
      await expectStop(treasurer, 'Save correction', /like this already/);
      await fill(treasurer, { 'Amount credited': '60' });
      await expectStop(treasurer, 'Save correction', /about 80.00/);
      await treasurer.getByLabel('Yes, this figure is right').check();
      await send(treasurer, 'Save correction');
      expect(await read(coordinator, round)).toMatch(/Includes 10\skg for free · 10\skg of this went back/);
      expect(await readDebts()).toEqual([900, 560]);
    });

    await step('the treasurer’s firm gets its credit with the other officer’s approval', async () => {
      await read(treasurer, `${round}/return`);
      await chooseBuyer(treasurer, 1);
      await treasurer.locator('[name="returned.0.article"]').selectOption('R1');
      await treasurer.locator('[name="returned.0.quantity"]').fill('44');
      await treasurer
        .locator('input[type=file]')
        .first()
        .setInputFiles({ ...paper, buffer: Buffer.from('%PDF-1.7 C-3') });
      await send(treasurer, 'Record return', { 'Amount credited': '320', 'Credit note number': 'C-3' });
      expect(await readDebts()).toEqual([900, 560]);
      expect(await read(coordinator, round)).toMatch(/Value of the returned goods, with tax\s*320/);
      expect(await read(coordinator, round)).toMatch(/went back[^]*Presser 1[^]*44/);
      await send(coordinator, 'Approve');
      expect(await readDebts()).toEqual([900, 240]);
    });

    await step('the member’s invoices state free goods, the return and the low credit', async () => {
      const { memberInvoices } = await members[2]!.by.ask('{ memberInvoices(first: 20) { nodes { id } } }');
      let text = '';
      for (const { id } of memberInvoices.nodes) text += await read(member, `${server.url}/village/invoices/${id}`);
      expect(text.match(/Plus 6\skg free\D*60\skg\D*8\.00/g)).toHaveLength(2);
      expect(text).toMatch(/10\skg went back/);
      expect(text).toMatch(/less the supplier’s credit\D*20\.00/);
    });

    await expectHledgerAgrees(server, village);
  });
});
