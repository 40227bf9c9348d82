import { eventually, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { eightWorkshops } from '../../support/scenes/eight-workshops';
import { openTask, paper, send, signIn, type Page } from '../driver';
import { voteForAll } from './vote';

const textOf = (page: Page): Promise<string> => page.getByRole('main').innerText();

test('An export company whose two officers are members goes through a year, from its founding to a dividend', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { village, delegates } = await eightWorkshops(server);
  let pages = await signIn(server, village, delegates);
  let [ana, bruno, joiner] = pages as [Page, Page, Page];
  const home = `${server.url}/joiners`;
  let address = '';
  const book = (path = '') => `${address.replace('/consortia/', '/money/')}/${path}`;

  const shows = (page: Page, at: string, expected: RegExp) =>
    eventually(
      () => page.goto(at).then(() => textOf(page)),
      (text) => expected.test(text),
    );
  async function approveAll(page: Page): Promise<void> {
    await page.goto(`${home}/money/confirm`);
    for (const box of await page.getByRole('checkbox').all()) await box.check();
    await send(page, 'Approve selected');
  }
  async function recordPayment(page: Page, list: string, name: string): Promise<void> {
    await page.goto(book(list));
    await page.getByRole('row').filter({ hasText: name }).getByRole('link', { name: 'Record payment' }).click();
    await page.getByRole('link', { name: 'In the books of Export Ltd' }).waitFor();
    await page.locator('input[name="payments.0.evidence"]').setInputFiles(paper);
    await send(page, 'Record payment');
  }
  async function recordEntry(category: string, amount: string, hasStatement = true): Promise<void> {
    await bruno.goto(book('entry'));
    expect(await textOf(bruno)).toMatch(/For the consortium’s own income[^]*In the books of Export Ltd/);
    await bruno.getByLabel('Category').selectOption(category);
    if (hasStatement) await bruno.getByLabel('Receipt or invoice').setInputFiles(paper);
    await send(bruno, 'Record income or an expense', {
      Amount: amount,
      'What it was for': `Entry of ${amount}`,
      Voucher: amount,
    });
    await approveAll(ana);
  }
  async function addToAgenda(label: string, fields: Record<string, string> = {}): Promise<void> {
    await ana.getByRole('checkbox', { name: label }).check();
    const group = ana.getByRole('group', { name: label });
    for (const [name, value] of Object.entries(fields)) await group.getByLabel(name).first().fill(value);
  }
  /** Five of the eight members vote for every item. */
  async function holdMeeting(day: string): Promise<void> {
    await send(ana, 'Call meeting', { Begins: `${day}T10:00`, Ends: `${day}T18:00` });
    await moveClock(server, `${day}T12:00:00Z`);
    for (const page of pages.slice(0, 5)) {
      await openTask(page, 'Vote');
      await voteForAll(page);
    }
    await moveClock(server, `${day}T20:00:00Z`);
    await shows(joiner, joiner.url(), /Passed/);
  }

  await step('is founded with a proposed limit for its officers, and gets its capital', async () => {
    await ana.goto(`${home}/consortia/new`);
    expect(await ana.getByLabel('Officers may spend up to (EUR)').inputValue()).toBe('1000');
    await send(ana, 'Propose consortium', { Name: 'Export Ltd', 'Price of a share': '2000' });
    address = ana.url();
    expect((await textOf(ana)).match(/Officers’ limit for [^]{5,50}?1,000 EUR/g)).toHaveLength(4);
    expect(await textOf(ana)).not.toContain('Officers decide alone');
    for (const [place, page] of pages.entries()) {
      await page.goto(address);
      await send(page, `Sign the statutes for Workshop ${place + 1}`);
    }
    await ana.goto(address);
    await send(ana, 'Found consortium');
    for (const number of [1, 2, 3, 4, 5, 6, 7, 8]) await recordPayment(bruno, 'receive', `Workshop ${number}`);
    await approveAll(ana);
    await ana.goto(address);
    await send(ana, 'Record registration', { 'Registration number': 'PT-77' });
    await shows(joiner, address, /allow 1,000.00 EUR for each expense[^]*Bank\s+16,000.00 EUR/);
  });

  await step('elects its officers, and approves a budget and a bill', async () => {
    await ana.goto(`${address}/call`);
    for (const [office, name] of [
      ['chair', 'Ana'],
      ['treasurer', 'Bruno'],
    ] as const) {
      const candidates = ana.locator('details', { hasText: `Candidates for ${office}` });
      await candidates.locator('summary').click();
      await candidates.getByLabel(name).check();
    }
    await addToAgenda('Approve the year’s budget', { Amount: '5000' });
    await addToAgenda('Approve other spending', { Amount: '1500', 'Who is paid': 'Milan Fair' });
    await expect(send(ana, 'Call meeting')).rejects.toThrow('Say what the money is for');
    await addToAgenda('Approve other spending', { 'What it is for': 'A stand' });
    await holdMeeting('2026-01-20');
    expect(await textOf(joiner)).toMatch(
      /budget of 5,000.00 EUR until .*31.*2026[^]*1,500.00 EUR to Milan Fair for “A stand”/,
    );
  });

  await step('pays a bank fee and the bill, and counts only the fee against the budget', async () => {
    await recordEntry('expense:bank_fees', '5', false);
    await recordPayment(bruno, 'pay', 'Milan Fair: A stand');
    await approveAll(ana);
    await shows(joiner, address, /Left to spend\s+4,995.00 EUR[^]*Bank\s+14,495.00 EUR\s+Net assets/);
  });

  await step('records what the bank took beyond the budget only with the statement', async () => {
    await recordEntry('expense:rent', '4000', false);
    await expect(recordEntry('expense:interest', '1200', false)).rejects.toThrow(
      /at most 1,?000.00 EUR[^]*bank statement/,
    );
    await recordEntry('expense:interest', '1200');
    await recordEntry('revenue:services', '9105');
    await shows(joiner, address, /Entry of 1200[^]*200.00[^]*For the next meeting[^]*Profit\s+2,400.00 EUR/);
  });

  await step('closes its year', async () => {
    await moveClock(server, '2027-01-10T09:00:00Z');
    pages = await signIn(server, village, delegates);
    [ana, bruno, joiner] = pages as [Page, Page, Page];
    await bruno.goto(book('statement'));
    await bruno.getByRole('link', { name: '2026 has ended' }).click();
    await bruno.getByRole('checkbox').first().check();
    await send(bruno, 'Close 2026', { 'Cash counted': '0' });
    await ana.goto(book('statement'));
    await ana.getByRole('link', { name: 'The closing of 2026 is waiting' }).click();
    await ana
      .getByRole('button', { name: /^Approve|^Close/ })
      .first()
      .click();
    await shows(ana, book('statement?year=2026-12-31'), /Closed on/);
    await shows(
      joiner,
      address,
      /Results of 2026\s+Income\s+9,105.00 EUR\s+Costs\s+6,705.00 EUR[^]*a meeting approves a budget/,
    );
  });

  await step('approves the accounts, the excess and a dividend', async () => {
    await ana.goto(`${address}/call`);
    expect(await textOf(ana)).toContain('Officers spent 200.00 EUR above their limit');
    await addToAgenda('Approve the accounts');
    await addToAgenda('Pay a dividend', { Amount: '2400' });
    await holdMeeting('2027-01-20');
    await shows(joiner, address, /You will receive 300.00 EUR[^]*Spending above the limit\s+Approved/);
  });

  await step('shows a member what it is owed, and an officer the way to the books', async () => {
    await shows(joiner, `${home}/money`, /Export Ltd owes you 300.00 EUR/);
    expect(await textOf(joiner)).not.toContain('The books of');
    await joiner.getByRole('link', { name: 'Statement of account with Export Ltd' }).click();
    await joiner.getByRole('cell', { name: '300' }).first().waitFor();
    await bruno.goto(`${home}/money`);
    await bruno.getByRole('group', { name: 'Acting as' }).getByRole('link', { name: 'Workshop 2' }).click();
    await bruno.getByRole('link', { name: 'The books of Export Ltd' }).click();
    await bruno.getByRole('link', { name: 'In the books of Export Ltd' }).waitFor();
  });

  await step('pays the dividend, also to the workshops of its officers', async () => {
    for (const number of [1, 3, 4, 5, 6, 7, 8]) await recordPayment(bruno, 'pay', `Workshop ${number}`);
    await recordPayment(ana, 'pay', 'Workshop 2');
    for (const page of [ana, joiner]) await approveAll(page);
    await shows(bruno, address, /Bank\s+16,000.00 EUR\s+Net assets\s+16,000.00 EUR/);
  });
});
