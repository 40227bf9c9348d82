import type { Page as Phone } from 'playwright-core';
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { Cafes } from '../../support/scenes/cafes';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { choose, paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill, rowOf } from '../records/record-form';
import { read, submit } from './sugar';

const iban = 'DE02 1203 0000 0000 2020 51';
const textOf = (page: Page) => page.getByRole('main').innerText();

let cafes: Cafes;
let home: string;
let payer: Page;
let birch: Page;
let cedar: Page;
let treasurer: Page;

beforeAll(async () => {
  cafes = await Cafes.found(await SpawnedServer.here());
  await cafes.approved('changeRules', { splitsAtOnce: true });
  const { by, members } = cafes.village;
  const people = [...members.slice(2, 5).map((member) => member.by), by.treasurer];
  [payer, birch, cedar, treasurer] = (await signIn(cafes.server, cafes.village, people)) as [Page, Page, Page, Page];
  home = `${cafes.server.url}/village`;
});
afterAll(() => cafes.server.discard());

async function fillInSplit(page: Page, title: string, paid: string, fields = {}): Promise<void> {
  await read(page, `${home}/splits/new`);
  await fill(page, { 'What did you buy': title, 'I paid': paid, ...fields });
  for (const name of ['Presser 3', 'Presser 4']) await page.getByRole('checkbox', { name }).check();
}

async function refusalOf(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Split it' }).click();
  return textOf(page);
}

describeInBrowser('A member paid for three, under the rule that needs no officer', () => {
  it('is repaid after two forms and two hand-overs', async () => {
    const effort = new Effort();
    const watch = async (name: string, page: Page): Promise<Phone> =>
      effort.watch(name, await openPhoneLike(page as HttpPage));
    const phone = await watch('payer', payer!);
    await fillInSplit(phone, 'Boxes', '120', { 'Pay me at': iban });
    await phone.getByLabel('Receipt').first().setInputFiles(paper);
    await phone.getByLabel('Show the receipt').check();
    await submit(phone, 'Split it');

    for (const debtor of [await watch('members', birch!), await watch('members', cedar)]) {
      expect(await read(debtor, home)).toMatch(/Presser 2 paid for this[^]*The total is 120\.00/);
      const receipt = await debtor.getByRole('link', { name: 'See the receipt' }).getAttribute('href');
      expect(await (await fetch(new URL(receipt!, home))).text()).toBe(paper.buffer.toString());
      await submit(debtor, 'Confirm 40.00');
      expect(await textOf(debtor)).toMatch(/You owe Presser 2\s+40\.00[^]*Copy[^]*DE02 1203[^]*Copy[^]*QR code/);
      expect(await flawsOf(debtor)).toEqual([]);
    }

    await read(phone, phone.url());
    for (const name of ['Presser 3', 'Presser 4']) await phone.getByLabel(`${name} paid me`).check();
    await submit(phone, 'Mark as repaid');
    expect(await textOf(phone)).toContain('owed nothing more');
    expect(effort.count()).toEqual({ forms: 2, handOvers: 2 });
  });
});

test('A split has an extra, an objection, a reminder, a refund and a check, and its rest is given up', async () => {
  await fillInSplit(payer!, 'Tape', '100');
  await payer!.getByText('Unequal shares').click();
  await fill(rowOf(payer!, 'Presser 3'), { Extra: '110' });
  expect(await refusalOf(payer!)).toContain('don’t fit what you paid');
  expect(await rowOf(payer!, 'Presser 3').getByLabel('Extra').getAttribute('aria-invalid')).toBe('true');
  await fill(rowOf(payer!, 'Presser 3'), { Extra: '10' });
  await submit(payer!, 'Split it');
  const split = payer!.url().replace(/[?#].*/, '');
  expect(await read(birch!, home)).not.toContain('The total');
  expect(await textOf(birch!)).toContain('Extra on top of the share: Presser 3 10.00');
  await submit(birch!, 'Confirm 40.00');
  await read(cedar!, split);
  await cedar!.getByRole('link', { name: 'Object' }).click();
  await fill(cedar!, { 'What is wrong': 'I took no tape.' });
  await submit(cedar!, 'Object');
  expect(await textOf(cedar!)).toContain('The member that paid is told');
  expect(await read(payer!, home)).toContain('Presser 4 objects');
  expect(await read(payer!, split)).toMatch(/Presser 4 objects\.\s+.?I took no tape/);

  await payer!.getByText('Remind Presser 3').click();
  await submit(payer!, 'Send a reminder');
  await read(payer!, split);
  await payer!.getByText('Remind Presser 3').click();
  expect(await textOf(payer!)).toContain('You can send another from 12 January');

  await read(payer!, split);
  await choose(payer!, 'Enter a refund');
  await fill(payer!, { 'Refund from': '25' });
  await submit(payer!, 'Save');
  expect(await read(birch!, `${home}/money`)).toMatch(/You owe Presser 2\s+30\.00/);
  expect(await read(birch!, split)).toMatch(
    /share: Presser 3 10\.00\s+Taken off for the shop’s refund: Presser 3 10\.00/,
  );
  // The whole refund would reveal the total, and so the other shares.
  const ofCedar = await read(cedar!, split);
  expect(ofCedar).toContain('refund: Presser 4 7.50');
  expect(ofCedar).not.toMatch(/Extra|Presser 3|25\.00/);

  const adjustments = /share: Presser 3 10\.00\s+.*refund: Presser 2 7\.50 · Presser 3 10\.00 · Presser 4 7\.50/;
  expect(await read(treasurer!, split)).toMatch(adjustments);
  await read(treasurer!, home);
  await treasurer!.getByRole('link', { name: /^Check \d split/ }).click();
  expect(await textOf(treasurer!)).toMatch(/Tape · 75\.00[^]*Presser 3 30\.00 · Presser 4 22\.50 \(not confirmed\)/);
  expect(await textOf(treasurer!)).toMatch(adjustments);
  await submit(treasurer!, 'Count the ticked');
  expect(await read(treasurer!, split)).toContain('Checked by');

  await read(payer!, split);
  await choose(
    payer!,
    'Give up the debt',
    payer!.getByRole('row', { includeHidden: true }).filter({ hasText: 'Presser 3' }).first(),
  );
  await submit(payer!, 'Give up the debt');
  expect(await read(birch!, split)).toMatch(/You owe Presser 2 nothing more[^]*30\.00 EUR given up/);
});

test('The form names a refund, a wrong account and a member that refuses', async () => {
  await fillInSplit(payer!, 'Jars', '-30');
  expect(await refusalOf(payer!)).toContain('Is this a refund from the shop?');
  await fill(payer!, { 'I paid': '30', 'Pay me at': iban.replace('51', '15') });
  expect(await refusalOf(payer!)).toContain('This is not a valid IBAN');
  await fill(payer!, { 'Pay me at': '+49 170 1234567' });
  await submit(payer!, 'Split it');

  await read(cedar!, payer!.url());
  await choose(cedar!, 'Refuse further splits from Presser 2');
  await submit(cedar!, 'Refuse further splits');
  await choose(payer!, 'Withdraw');
  await fill(payer!, { Why: 'Typed twice.' });
  await submit(payer!, 'Withdraw');
  await caughtUp(cafes.server);
  await fillInSplit(payer!, 'Lids', '30');
  expect(await refusalOf(payer!)).toContain('This member takes no splits from you');
});
