import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { eventually } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf, lookAt, withScript } from '../browser/browser';
import { choose, chooseMeaning, confirmColumns, editRow, send, signIn, type Page } from '../driver';

test('A treasurer uploads a bank statement, previews its rows, and enters them as payments and expenses', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const [treasurer, coordinator] = await signIn(server, village, [village.by.treasurer, village.by.coordinator]);

  const payments = (page: Page) => page.getByRole('table', { name: 'Rows as they will be saved' });

  const bring = async (name: string, text: string | Buffer, page = treasurer): Promise<void> => {
    await page.goto(`${server.url}/village/money/bank`);
    const buffer = Buffer.from(text);
    await page.getByLabel(/^Choose a bank statement/).setInputFiles({ name, mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(page);
  };

  await step('is uploaded as a file, and the preview shows how each row will be booked', async () => {
    const rows = ['18/12/2025;PRESSER 1;250,00', '19/12/2025;CHARGE;-3,50', '20/12/2025;PRESSER 0;many'];
    await bring('list.csv', Buffer.from(['Date;Libellé;Montant', ...rows].join('\r\n'), 'latin1'));
    await treasurer.locator('#rows-WRONG').getByText('This row has no clear amount').waitFor();
    expect(await treasurer.getByRole('button', { name: /^Enter/ }).count()).toBe(0);
    await treasurer.getByRole('button', { name: 'Leave out this row' }).click();
    expect(await payments(treasurer).locator('tbody tr').allInnerTexts()).toEqual([
      expect.stringMatching(/PRESSER 1[^]*250[^]*Presser 1\s+Pays open bills/),
      expect.stringMatching(/CHARGE[^]*−3\.50/),
    ]);
    expect(await flawsOf(treasurer)).toEqual([]);
  });

  await step('enters a row as a chosen member’s advance, and marks it as entered the next time', async () => {
    await lookAt(treasurer, async (shown) => {
      const another = shown.getByLabel('Another member').first();
      expect(await another.evaluate((field) => getComputedStyle(field).opacity)).toBe('1');
      // A narrower field cuts off its placeholder.
      expect((await another.boundingBox())!.width).toBeGreaterThan(200);
    });
    await treasurer.getByLabel('Another member').first().fill('Presser 0');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    expect(treasurer.url()).toMatch(/\/money$/);
    await bring('list.csv', 'Date;Text;Amount\n18/12/2025;PRESSER 1;250.00');
    await treasurer.getByText('1 recorded already').waitFor();
  });

  await step('makes the page ask which date is meant if its dates are ambiguous', async () => {
    const page = await withScript(treasurer);
    await bring('list.csv', 'Date,Text,Amount\n02/03/2026,PRESSER 1,+5.00', page);
    await page.getByLabel('The month').check();
    await page.locator('.pinned button').click();
    await page.getByText('1 unknown').waitFor();
    expect(await payments(page).innerText()).toContain('3 Feb');
  });

  await step('is read with the columns that the treasurer chooses, also the next time', async () => {
    const list = (amount: string) => `Siku;Nani;Toka;Ingia\n2025-12-21;PRESSER 1;;${amount}\n2025-12-22;FEE;3,50;`;
    await bring('list.csv', list('70,00'));
    await treasurer.getByText('The column “Amount” was not found').waitFor();
    await chooseMeaning(treasurer, 'C', 'Money paid out');
    await chooseMeaning(treasurer, 'D', 'Money received');
    await confirmColumns(treasurer);
    await treasurer.getByLabel('Another member').first().fill('Presser 1');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    await bring('list.csv', list('80,00'), coordinator);
    expect(await payments(coordinator).locator('td.num').allInnerTexts()).toEqual(['80.00', '−3.50']);
  });

  await step('enters a fee as an expense, and a corrected row without the list as its evidence', async () => {
    const rows = ['2025-12-27;SERVICE A;120.00;-3.34;116.66', '2025-12-28;SERVICE B;61.00;-1.00;60.00'];
    await bring('list.csv', ['Date;Name;Gross;Fee;Net', ...rows].join('\n'));
    for (const field of [0, 1]) await treasurer.getByLabel('Another member').nth(field).fill('Presser 0');
    await editRow(treasurer, 3);
    await treasurer.getByLabel('Cell A3').fill('2025-12-01');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    await treasurer.getByText('Nothing is imported yet').waitFor();
    await treasurer.getByLabel('Another member').first().fill('Presser 0');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    const entry = (text: string | RegExp) => coordinator.getByRole('row').filter({ hasText: text });
    const corrected = /Presser 0[^]*SERVICE B/;
    const entries = () => coordinator.goto(`${server.url}/village/money/confirm`).then(() => entry('SERVICE').count());
    await eventually(entries, (count) => count === 4);
    expect(await entry('−3.34').innerText()).toContain('Bank fees');
    expect(await entry(corrected).innerText()).toMatch(/The bank statement says\W+2025-12-28/);
    expect(await entry('250.00').innerText()).toMatch(/Rows left out of the bank statement\W+4/);
    const papers = ['120.00', corrected].map((amount) => entry(amount).getByRole('link', { name: /^View/ }).count());
    expect(await Promise.all(papers)).toEqual([1, 0]);
  });

  await step('makes a small page although it is long, and only the page that is shown is entered', async () => {
    const rows = Array.from({ length: 300 }, (_, row) => `2025-12-23;PAYER ${row} ${'-'.repeat(60)};${row + 1}.00`);
    await bring('list.csv', ['Date;Text;Amount', ...rows].join('\n'));
    expect(await payments(treasurer).locator('td.num').count()).toBe(50);
    expect(await treasurer.locator('input[name=file]').count()).toBe(0);
    expect((await treasurer.content()).length).toBeLessThan(500_000);
    await treasurer.getByLabel('Another member').first().fill('Presser 1');
    await treasurer.getByRole('button', { name: 'Next' }).click();
    await treasurer.getByText('51–100 of 300').waitFor();
    await treasurer.getByLabel('Another member').first().fill('Presser 1');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    await bring('list.csv', ['Date;Text;Amount', rows[0], rows[50]].join('\n'));
    expect(await payments(treasurer).locator('tbody tr').allInnerTexts()).toEqual([
      expect.stringMatching(/PAYER 0[^]*Or record as income/),
      expect.stringMatching(/PAYER 50[^]*Recorded already/),
    ]);
  });

  await step('comes without the style sheet, which only the first page after the sign-in contains', async () => {
    const [newcomer] = await signIn(server, village, [village.members[0]!.by]);
    const [, style] = /<style>(.+)<\/style>/.exec(await newcomer.content())!;
    const later = await treasurer.content();
    expect(later).not.toContain('<style>');
    const [, path] = /href="([^"]+\.css)" media="all"/.exec(later)!;
    expect(await (await fetch(server.url + path!)).text()).toBe(style);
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

  await step('is complemented by cash that was found, which a second person confirms', async () => {
    await treasurer.goto(`${server.url}/village/money/surplus`);
    await treasurer.getByLabel('Account', { exact: true }).selectOption('Cash');
    await send(treasurer, 'Record extra money', { Amount: '1,000', Reason: 'Found in the safe' });
    const entries = async () => {
      await coordinator.goto(`${server.url}/village/money/confirm`);
      return coordinator.getByText('Category: Extra money found').count();
    };
    expect(await eventually(entries, (count) => count > 0)).toBe(1);
    expect(await flawsOf(treasurer)).toEqual([]);
  });

  await step('is complemented by a transfer from cash to the bank, which a second person can reject', async () => {
    await treasurer.goto(`${server.url}/village/money/transfer`);
    await treasurer.locator('[name=from]').selectOption('CASH');
    await treasurer.locator('[name=to]').selectOption('BANK');
    await send(treasurer, 'Record a transfer', { Amount: '300', Reason: 'Slip 1' });
    const entry = coordinator.getByRole('row').filter({ hasText: '−300.00 in cash, +300.00 in the bank' });
    const entries = () => coordinator.goto(`${server.url}/village/money/confirm`).then(() => entry.count());
    expect(await eventually(entries, (count) => count > 0)).toBe(1);
    await choose(coordinator, 'Reject', coordinator.getByRole('row').filter({ hasText: '300.00' }));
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
