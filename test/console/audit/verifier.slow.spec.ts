// An auditor answers a question with only an archive and the offline verifier, in a real browser without a connection.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { villageOfThreeYears } from '../../support/scenes/three-years';
import { birr } from '../../support/scenes/village';
import { browser, describeInBrowser } from '../browser/browser';
import { newPhone } from '../browser/chromium';
import { axeFaultsOf } from '../browser/faults';
import { removeNewerFeatures } from '../browser/newer-features';

const receipt = '%PDF-1.7 Rent for January';

/** Plays three years, and enters a last payment with an uploaded receipt. */
async function saveArchive(file: string): Promise<string> {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { coordinator, treasurer, cashier } = (await villageOfThreeYears(server)).by;
  const authorization = `Bearer ${await server.token('treasurer@village')}`;
  const headers = { authorization, 'jointly-association': 'village' };
  const upload = { method: 'POST', body: receipt, headers: { ...headers, 'content-type': 'application/pdf' } };
  const evidence: unknown = await (await fetch(`${server.url}/evidence`, upload)).json();
  const rent = { account: 'expense:rent', through: 'BANK', paidAt: '2028-01-10T08:00:00Z', reason: 'Rent' };
  const payment = { ...rent, amount: birr('1.23'), reference: 'January', evidence };
  await cashier.does('decide', verdict(await treasurer.does('enterIncomeOrExpense', payment, proposals)));
  await coordinator.doesApproved('allowArchive', {});
  await caughtUp(server);
  const archive = await fetch(`${server.url}/association-archive`, { headers });
  writeFileSync(file, Buffer.from(await archive.arrayBuffer()));
  return (await coordinator.ask('{ archive { passphrase } }')).archive.passphrase;
}

async function openVerifier(folder: string, locale: string): Promise<Page> {
  const html = readFileSync('dist/apps/verifier/jointly-verifier.html', 'utf8');
  const asInOldestBrowsers = `$&"use strict";${removeNewerFeatures};delete Intl.Locale.prototype.getTextInfo;`;
  writeFileSync(join(folder, 'verifier.html'), html.replace(/<script id="worker".*?>/, asInOldestBrowsers));
  const page = await newPhone(await browser(), { offline: true, locale });
  await page.goto(pathToFileURL(join(folder, 'verifier.html')).href);
  await page.locator('#log').setInputFiles(join(folder, 'village.age'));
  return page;
}

async function verify(page: Page, passphrase: string): Promise<string> {
  await page.locator('#passphrase').fill(passphrase);
  await page.locator('#submit').click();
  await page.locator('#result h2').waitFor();
  return page.locator('#result').innerText();
}

/** Presses a link or a button, and returns the text of the view that it leads to, which has to be accessible. */
async function press(page: Page, name: string | RegExp): Promise<string> {
  const formerHeading = await page.locator('#result h2').elementHandle();
  await page.getByRole('link', { name }).or(page.getByRole('button', { name })).first().click();
  await page.waitForFunction((heading) => !heading?.isConnected, formerHeading);
  expect(await axeFaultsOf(page)).toEqual([]);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
  return page.locator('#result').innerText();
}

async function save(page: Page, name: string, index = 0): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText(name).nth(index).click()]);
  return readFileSync(await download.path(), 'utf8');
}

describeInBrowser('The offline verifier', () => {
  it('opens an archive, and shows why a member’s trust fell', async () => {
    const folder = freshDirectory();
    afterTest(() => rmSync(folder, { recursive: true }));
    const passphrase = await saveArchive(join(folder, 'village.age'));
    const page = await openVerifier(folder, 'en');

    await step('A wrong passphrase is named, and the right one leads to the verdict', async () => {
      expect(await verify(page, 'AAAA')).toContain('This passphrase does not open “village.age”');
      expect(await verify(page, passphrase.toLowerCase())).toMatch(/^\d+ papers are missing[^]*key in the archive/);
      await page.getByText('The missing papers').click();
      expect(await page.locator('#result').innerText()).toContain('The paper is kept elsewhere: file:paper.pdf');
    });

    await step('Two days show the bill that was not paid, with its entries', async () => {
      expect(await press(page, /^See savings/)).toMatch(/Presser 0[^]*Presser 1[^]*Sugar/);
      await press(page, 'Presser 1');
      expect(await press(page, 'Over time')).toContain('2027-11-30');
      await press(page, 'Two days');
      await page.getByLabel('First day').fill('2027-10-31');
      await page.getByLabel('Second day').fill('2027-12-31');
      expect(await press(page, 'Show')).toMatch(/Why the reliability changed[^]*Bill, Sugar[^]*60\.00[^]*Unpaid/);
      expect(await save(page, 'Save as CSV', 1)).toMatch(/^\uFEFFCommitment,.*\r\n"Bill, Sugar",60\.00,.*#\d+\r\n/);
      await page.locator('th summary').first().click();
      expect(await press(page, /^Entry \d/)).toMatch(/bill of 60\.00 ETB to Presser 1 for “Sugar”, due 2027-12-0\d \d/);
    });

    await step('The browser’s Back button returns to the comparison', async () => {
      await page.goBack();
      await page.getByText('Why the reliability changed').waitFor();
      expect(await page.getByLabel('First day').inputValue()).toBe('2027-10-31');
    });

    await step('An entry names who approved it, and has its receipt', async () => {
      const [, count] = /(\d+) entries of village/.exec(await press(page, 'Back to the verdict'))!;
      await press(page, /^See savings/);
      await press(page, 'An entry');
      // Three entries about allowing the archive follow the payment.
      await page.getByLabel('Entry number').fill(`${Number(count) - 3}`);
      expect(await press(page, 'Show')).toMatch(/1\.23 ETB[^]*Entered by \w+[^]*Approved by \w+[^]*Open the paper/);
      expect(await save(page, 'Save the paper')).toBe(receipt);
    });

    await step('A French reader gets French words, and tables that a French spreadsheet reads', async () => {
      const french = await openVerifier(folder, 'fr-SN');
      await verify(french, passphrase);
      expect(await press(french, /^Voir les économies/)).toMatch(/Membres[^]*Presser 0[^]*\d,00/);
      expect(await save(french, 'Enregistrer en CSV', 1)).toMatch(/Fiabilité[^]*\r\nPresser 0;\d+,00;/);
    });
  });
});
