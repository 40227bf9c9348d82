import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { eventually } from '../../harness/client';
import { SpawnedServer } from '../../harness/spawned-server';
import { afterTest, step } from '../../harness/story';
import { found } from '../../scenes/village';
import { flawsOf, lookAt, withScript } from '../browser/browser';
import { send, signIn, type Page } from '../driver';

test('A bank’s list in the console', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [treasurer, coordinator] = await signIn(server, village, [village.by.treasurer, village.by.coordinator]);

  const payments = (page: Page) => page.getByRole('table', { name: 'Bank payments' });

  const bring = async (name: string, text: string | Buffer, page = treasurer): Promise<void> => {
    await page.goto(`${server.url}/village/money/bank`);
    const buffer = Buffer.from(text);
    await page.getByLabel(/^Choose the bank’s list/).setInputFiles({ name, mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: /^Match/ }).click();
  };

  await step('is uploaded as a file, and the preview shows how each row will be booked', async () => {
    const rows = ['18/12/2025;PRESSER 1;250,00', '19/12/2025;CHARGE;-3,50', '20/12/2025;PRESSER 0;many'];
    await bring('list.csv', Buffer.from(['Date;Libellé;Montant', ...rows].join('\r\n'), 'latin1'));
    await treasurer.getByText('1 not read').waitFor();
    expect(await payments(treasurer).locator('tbody').allInnerTexts()).toEqual([
      expect.stringMatching(/^1 unknown[^]*PRESSER 1[^]*250[^]*Presser 1\s+advance payment/),
      expect.stringMatching(/^1 paid out[^]*CHARGE[^]*−3\.50/),
      expect.stringMatching(/^1 not read[^]*PRESSER 0 many[^]*no clear amount/),
    ]);
    expect(await flawsOf(treasurer)).toEqual([]);
  });

  await step('enters a row as a chosen member’s advance, and marks it as entered the next time', async () => {
    await lookAt(treasurer, async (shown) => {
      const another = shown.getByLabel('Another member').first();
      expect(await another.evaluate((field) => getComputedStyle(field).opacity)).toBe('1');
    });
    await treasurer.getByLabel('Another member').first().fill('Presser 0');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    expect(treasurer.url()).toMatch(/\/money$/);
    await bring('list.csv', 'Date;Text;Amount\n18/12/2025;PRESSER 1;250.00');
    await treasurer.getByText('1 entered already').waitFor();
  });

  await step('makes the page ask which date is meant if its dates are ambiguous', async () => {
    const page = await withScript(treasurer);
    await bring('list.csv', 'Date,Text,Amount\n02/03/2026,PRESSER 1,5.00', page);
    await page.getByRole('button', { name: '3 February' }).click();
    await page.getByText('1 unknown').waitFor();
    expect(await payments(page).locator('td').first().innerText()).toBe('3 February');
  });

  await step('is read with the columns that the treasurer chooses, also the next time', async () => {
    const list = (amount: string) => `Siku;Nani;Toka;Ingia\n2025-12-21;PRESSER 1;;${amount}\n2025-12-22;FEE;3,50;`;
    await bring('list.csv', list('70,00'));
    await treasurer.getByText('The columns are not clear').waitFor();
    await treasurer.getByLabel('Column C: Toka contains').selectOption('Money paid out');
    await treasurer.getByLabel('Column D: Ingia contains').selectOption('Money received');
    await treasurer.getByRole('button', { name: 'Update preview' }).first().click();
    await treasurer.getByText('1 paid out').waitFor();
    await bring('list.csv', list('80,00'));
    expect(await payments(treasurer).locator('.num').allInnerTexts()).toEqual(['80.00', '−3.50']);
  });

  await step('is shown 200 rows at a time, and only the page that is shown is entered', async () => {
    const rows = Array.from({ length: 450 }, (_, row) => `2025-12-23;PAYER ${row};${row + 1}.00`);
    await bring('list.csv', ['Date;Text;Amount', ...rows].join('\n'));
    expect(await payments(treasurer).locator('.num').count()).toBe(200);
    await treasurer.getByLabel('Another member').first().fill('Presser 1');
    for (const range of ['201–400 of 450', '401–450 of 450']) {
      await treasurer.getByRole('button', { name: 'Next' }).click();
      await treasurer.getByText(range).waitFor();
    }
    await treasurer.getByLabel('Another member').first().fill('Presser 1');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    await bring('list.csv', ['Date;Text;Amount', rows[0], rows[400]].join('\n'));
    expect(await payments(treasurer).locator('tbody').allInnerTexts()).toEqual([
      expect.stringMatching(/^1 unknown[^]*PAYER 0/),
      expect.stringMatching(/^1 entered already[^]*PAYER 400/),
    ]);
  });

  await step('is refused with 401 before its body is read if nobody is signed in', async () => {
    const length = { 'content-length': 100 * 2 ** 20, 'content-type': 'multipart/form-data; boundary=x' };
    const sent = request(`${server.url}/village/money/bank`, {
      method: 'POST',
      headers: { origin: server.url, ...length },
    });
    sent.flushHeaders();
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    sent.destroy();
    expect(answer.statusCode).toBe(401);
  });

  await step('is complemented by an opening cash balance, which a second person confirms', async () => {
    await treasurer.goto(`${server.url}/village/money/surplus`);
    await treasurer.getByLabel('Account', { exact: true }).selectOption('Cash');
    await send(treasurer, 'Record extra money', { Amount: '1,000', Reason: 'Opening balance' });
    const entries = async () => {
      await coordinator.goto(`${server.url}/village/money/confirm`);
      return coordinator.getByText('+1,000.00 in the reserve, +1,000.00 in cash').count();
    };
    expect(await eventually(entries, (count) => count > 0)).toBe(1);
    expect(await flawsOf(treasurer)).toEqual([]);
  });

  await step('is complemented by a transfer from cash to the bank, which a second person can reject', async () => {
    await treasurer.goto(`${server.url}/village/money/transfer`);
    await send(treasurer, 'Record a transfer', { Amount: '300', Reason: 'Slip 1' });
    const entry = coordinator.getByRole('row').filter({ hasText: '−300.00 in cash, +300.00 in the bank' });
    const entries = () => coordinator.goto(`${server.url}/village/money/confirm`).then(() => entry.count());
    expect(await eventually(entries, (count) => count > 0)).toBe(1);
    await coordinator.getByText('Reject an entry').click();
    const choice = await coordinator.locator('option', { hasText: '300.00' }).innerText();
    await coordinator.getByLabel('Entry').selectOption({ label: choice });
    await send(coordinator, 'Reject request', { Why: 'It is still here.' });
    const refusal = treasurer.getByRole('row').filter({ hasText: /It is still here[^]*Rejected/ });
    const refusals = () => treasurer.goto(`${server.url}/village/money/payments`).then(() => refusal.count());
    expect(await eventually(refusals, (count) => count > 0)).toBe(1);
  });

  await step('is refused with a reason if the file is a PDF', async () => {
    await bring('list.pdf', '%PDF-1.7 a paper');
    await treasurer.getByText('This kind of file cannot be read.').waitFor();
  });
});
