import jsQR from 'jsqr';
import type { Page } from 'playwright-core';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { found } from '../../support/scenes/village';
import { describeInBrowser, flawsOf, lookAt, openPhoneLike } from '../browser/browser';
import { confirmColumns, paper, send, signIn } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { approvePayments } from './payments';

const euros = (amount: number) => ({ amount: String(amount), currency: 'EUR' });
const iban = 'DE89370400440532013000';
const read = async (page: { getByRole(role: 'main'): { innerText(): Promise<string> } }) =>
  (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');

/** Reads the code from a picture of the screen, with a decoder that shares nothing with the encoder. */
async function scan(phone: Page) {
  const code = phone.locator('.payment details svg');
  if (!(await code.isVisible())) await phone.getByText('Pay by QR code').click();
  await code.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  const picture = await code.screenshot({ scale: 'css' });
  const { pixels, width, height } = await phone.evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      return {
        pixels: canvas.getImageData(0, 0, image.width, image.height).data.join(),
        width: image.width,
        height: image.height,
      };
    },
    [...picture],
  );
  return jsQR(Uint8ClampedArray.from(pixels.split(','), Number), width, height)?.data;
}

describeInBrowser('A member with several bills', () => {
  it('pays them with one reference', async () => {
    const receivers = await Receivers.start();
    afterTest(() => receivers.stop());
    const port = await freePort();
    const address = { JOINTLY_PORT: String(port), JOINTLY_PUBLIC_URL: `http://127.0.0.1:${port}` };
    const server = await SpawnedServer.here(undefined, { ...receivers.settings, ...address });
    afterTest(() => server.discard());
    const village = await found(server, 'village', 6, ['coordinator', 'treasurer', 'cashier'], { currency: 'EUR' });
    const { by, members } = village;
    const approve = async (mutation: string, input: object) =>
      by.treasurer.does('decide', verdict(await by.coordinator.does(mutation, input, proposals)));
    await approve('changeRules', { membersMayStart: true });
    await approve('proposePaymentAccount', { provider: 'Sparkasse', number: iban, holder: 'Bäcker eG' });
    await isReachedBy(village, members[0]!.personId, { email: 'hawi@example.org' });
    await isReachedBy(village, members[1]!.personId, { phone: '+251911000001' });
    await moveClock(server, '2026-03-31T01:00:00Z');
    const rows = recordRows(village, 1, 1, 1, 1, 1, 1);
    for (const [title, share] of Object.entries({ Flour: 200, Sugar: 100, Boxes: 11, Butter: 40 })) {
      const figures = { amount: euros(6 * share), costs: undefined, priceAlone: euros(share + 5) };
      const evidence = { uri: `file:${title}.pdf`, sha256: String(share).padStart(64, 'a') };
      await approve(
        'recordJointAction',
        flour(village, {
          title,
          happenedAt: '2026-03-30T09:00:00Z',
          comparedAt: '2026-03-29T09:00:00Z',
          settlement: 'BILLED',
          rows,
          evidence,
          ...figures,
        }),
      );
    }
    await step('Home says when the group’s figures come', async () => {
      const [early] = await signIn(server, village, [members[3]!.by]);
      expect(await read(await open(early))).toMatch(/group’s figures.*quarter ends on 31 Mar/);
    });
    await moveClock(server, '2026-04-29T06:00:00Z');
    const [member, treasurer, coordinator] = await signIn(server, village, [
      members[0]!.by,
      by.treasurer,
      by.coordinator,
    ]);
    const phone = await openPhoneLike(member as HttpPage, { permissions: ['clipboard-read', 'clipboard-write'] });
    async function open<Opened extends Pick<typeof member, 'goto'>>(page: Opened, path = '') {
      await caughtUp(server);
      await page.goto(`${server.url}/village${path}`);
      return page;
    }
    async function loadToPay(index: number) {
      await caughtUp(server);
      const { me } = await members[index]!.by.ask(
        '{ me { enterprises { amountsToPay { reference amount { amount } } } } }',
      );
      return me.enterprises[0].amountsToPay[0];
    }
    const countTasks = async () =>
      (await member.locator('nav a[href$="/tasks"]').first().textContent())?.replace(/\D/g, '');
    async function previewBankRows(lines: string) {
      const buffer = Buffer.from(`Date,Text,Amount\n${lines}`);
      await open(treasurer, '/money/bank');
      await treasurer
        .getByLabel(/^Choose a bank statement/)
        .setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer });
      await treasurer.getByRole('button', { name: 'Preview' }).click();
      await confirmColumns(treasurer);
    }
    const { reference } = await loadToPay(0);
    const { reference: otherReference } = await loadToPay(1);

    await step('Home with four bills is short, and says nothing twice', async () => {
      const home = await read(await open(phone));
      for (const words of ['351.00', 'Sugar', reference, 'DE89 3704']) expect(home.split(words)).toHaveLength(2);
      expect(home).toContain('Put this reference in your transfer');
      expect(home).toMatch(/split it.*You saved.*Your group/);
      expect(phone.viewportSize()?.width).toBe(360);
      expect(await phone.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(1_300);
      expect(await flawsOf(phone)).toEqual([]);
    });

    await step('Tasks has one payment', async () => {
      expect((await read(await open(member, '/tasks'))).match(/Pay [\d.]+/g)).toEqual(['Pay 351.00']);
      expect(await countTasks()).toBe('1');
    });

    await step('messages have the total, the account and one reference', async () => {
      const find = (quoted: string) =>
        [...receivers.mails, ...receivers.posts].findLast(({ text }) => text.includes(quoted));
      for (const quoted of [reference, otherReference]) {
        await receivers.until(() => find(quoted) !== undefined, 'the bills');
        const { text } = find(quoted)!;
        expect(text).toMatch(/351\.00\sEUR.*Account: DE89 3704 0044 0532 0130 00\./);
        expect(text.match(/Reference.*?:/g)).toEqual(['Reference (as message):']);
      }
    });

    await step('Copy and the QR code leave out a disputed bill', async () => {
      const { by: delegate, enterpriseId } = members[0]!;
      const { myObligations } = await delegate.ask('{ myObligations { id open { amount } } }');
      const { id: lineId } = myObligations.find((bill: { open: { amount: string } }) => bill.open.amount === '40.00');
      await delegate.does('openDispute', { enterpriseId, lineId, reason: 'WRONG_FIGURE', statement: 'Too much.' });
      await open(phone, '/money');
      for (const [name, text] of Object.entries({ Amount: '311.00', 'Account at': iban, Reference: reference })) {
        const button = phone.getByRole('button', { name: `Copy ${name}` });
        await button.click();
        await button.getByText('Copied').waitFor();
        expect(await phone.evaluate(() => navigator.clipboard.readText())).toBe(text);
      }
      expect(await read(phone)).toContain('I have paid 311.00');
      expect(await scan(phone)).toBe(`BCD\n002\n1\nSCT\n\nBäcker eG\n${iban}\nEUR311.00\n\n\n${reference}`);
    });

    await step('the bank import asks nothing about three bills, or about a part payment', async () => {
      await previewBankRows(
        `2026-04-28,H BEKELE ${reference.replace(' ', '')},311.00\n2026-04-28,A TOLA ${otherReference},25.00`,
      );
      expect(await treasurer.getByRole('checkbox', { name: /Presser 0.*3 bills/ }).isChecked()).toBe(true);
      await treasurer.getByRole('button', { name: /^Enter/ }).click();
      expect([await loadToPay(0), await loadToPay(1)].map(({ amount }) => amount.amount)).toEqual(['0.00', '326.00']);
      expect(await read(await open(phone))).not.toContain(reference);
      expect(await read(phone)).toContain('311.00 EUR has arrived');
      expect(await read(await open(member, '/tasks'))).not.toMatch(/Pay \d/);
      expect(await countTasks()).toBe('');
      const [partPayer] = await signIn(server, village, [members[1]!.by]);
      const icon = await lookAt(await open(partPayer), (shown) => shown.locator('.payment .notice svg').boundingBox());
      expect(icon?.width).toBeLessThan(30);
      await approvePayments(await open(coordinator, '/tasks'));
    });

    await step('the account and the statement speak to the member, and the download keeps its words', async () => {
      await (await open(phone, '/money')).getByText('Account history').first().click();
      expect(await read(phone)).toMatch(/You owe 40\.00 in all.*You paid/);
      expect(await read(await open(phone, `/print/statement/${members[0]!.enterpriseId}`))).toContain('You paid');
      expect(await (await phone.request.get(`${phone.url()}?download=csv`)).text()).toContain('Payment received');
    });

    await step('one payment is reported, dismissed and recorded as a whole, and the import finds it', async () => {
      const [payer] = await signIn(server, village, [members[2]!.by]);
      async function report(receipt?: typeof paper) {
        await (await open(payer, '/money')).getByRole('link', { name: /^I have paid 351/ }).click();
        if (receipt) await payer.getByLabel('Receipt or bank slip').setInputFiles(receipt);
        await send(payer, 'Tell the treasurer');
        expect(await read(payer)).toMatch(/you reported a payment of 351\.00.*You reported 351\.00 as paid/);
        await (await open(treasurer, '/tasks')).getByRole('link', { name: /Check a payment/ }).click();
      }
      await report();
      await send(treasurer, 'Tell the member', { 'Message to the member': 'Not here yet.' });
      await report(paper);
      await treasurer.getByLabel('Day on which the money came').fill('2026-04-29');
      await treasurer.getByRole('button', { name: /^Record 351/ }).click();
      expect(await read(await open(treasurer, '/tasks'))).not.toContain('Check a payment');
      const toPay = await loadToPay(2);
      expect(toPay.amount.amount).toBe('0.00');
      await previewBankRows(`2026-04-29,C DESTA ${toPay.reference},351.00`);
      expect(await read(treasurer)).toContain('Recorded already: Payment received, 351.00');
    });

    await step('a refusal is said once, and a part that was reported meanwhile stays apart', async () => {
      const { by: delegate } = members[4]!;
      const [payer] = await signIn(server, village, [delegate]);
      await (await open(payer, '/money')).getByRole('link', { name: /^I have paid 351/ }).click();
      async function reportOn(day: string) {
        await payer.locator('input[type=date]').fill(day);
        await payer.getByRole('button', { name: 'Tell the treasurer' }).click();
        return payer.getByRole('alert').first().innerText();
      }
      expect((await reportOn('2026-05-20')).match(/in the future/g)).toHaveLength(1);
      const { myObligations } = await delegate.ask('{ myObligations { id } }');
      const paid = {
        amount: euros(7),
        paidAt: '2026-04-29T05:00:00Z',
        through: 'BANK',
        reference: (await loadToPay(4)).reference,
      };
      await delegate.does('reportPayment', { ...paid, itemId: myObligations[0].id });
      expect(await reportOn('2026-04-29')).toContain('reported already');
      expect(await read(payer)).toContain('You reported 158.00 as paid');
      expect(await read(await open(treasurer, `/money/items/${myObligations[0].id}`))).toContain('Record 7.00');
    });
  });
});
