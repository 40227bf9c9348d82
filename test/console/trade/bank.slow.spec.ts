import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, found, type Village } from '../../support/scenes/village';
import { flawsOf, withScript } from '../browser/browser';
import { choose, confirmColumns, send, signIn, type Page } from '../driver';
import { expectHledgerAgrees } from './hledger';

let server: SpawnedServer;
let village: Village;
let treasurer: Page;
let coordinator: Page;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  await moveClock(server, '2026-02-02T08:00:00Z');
  [treasurer, coordinator] = await signIn(server, village, [village.by.treasurer, village.by.coordinator]);
});
afterAll(() => server.discard());

const read = async (page = treasurer) => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
const press = (name: string | RegExp, page = treasurer) => page.getByRole('button', { name }).first().click();
const select = (field: RegExp, label: string, page = treasurer) =>
  page.getByLabel(field).first().selectOption({ label });

async function open(path: string, page = treasurer): Promise<string> {
  await caughtUp(server);
  await page.goto(`${server.url}/village/${path}`);
  return read(page);
}

/** Resolves to what the approver was shown. */
async function approveEntries(): Promise<string> {
  const shown = await open('money/confirm', coordinator);
  for (const tick of await coordinator.getByRole('checkbox').all()) await tick.check();
  await send(coordinator, 'Approve selected');
  return shown;
}

const main = 'Main bank account';
const statements = {
  [main]: '2026-01-16,STANDING ORDER,-600.00,400.00\n2026-01-30,ACCOUNT FEE,-5.00,395.00',
  Savings: '2026-01-19,CREDIT,600.00,800.00\n2026-01-29,INTEREST,3.00,803.00\n2026-01-30,ACCOUNT FEE,-5.00,798.00',
};

async function preview(account: keyof typeof statements, rows = statements[account]): Promise<string> {
  await open('money/bank');
  await select(/^Account/, account);
  await treasurer.getByLabel(/^Or paste/).fill(`Date,Text,Amount,Balance\n${rows}`);
  await press('Preview');
  await confirmColumns(treasurer);
  return read();
}

async function addSavingsAccount(): Promise<void> {
  expect(await open('money')).not.toContain(main);
  await choose(treasurer, 'Add a bank account');
  await send(treasurer, 'Add a bank account', { Name: 'Savigns' });
  await choose(treasurer, 'Edit', treasurer.getByRole('row').filter({ hasText: 'Savigns' }));
  await send(treasurer, 'Save', { Name: 'Savings' });
  await open('money/opening');
  await send(treasurer, 'Preview', { 'Balances at the end of': '2025-12-31', [main]: '1000', Savings: '200' });
  await send(treasurer, 'Send for approval');
  expect(await open('tasks', coordinator)).toMatch(/200.00 ETB Savings/);
  await press(/^Approve/, coordinator);
}

async function importBothStatements(): Promise<void> {
  await preview(main);
  await select(/^Or record as an expense/, 'Transfer from or to Savings');
  await treasurer
    .getByLabel(/^Or record as an expense/)
    .last()
    .selectOption({ label: 'Bank fees' });
  await press(/^Enter/);
  expect((await preview('Savings')).match(/Recorded already: \w+/g)).toEqual(['Recorded already: Transfer']);
  await select(/^Or record as income/, 'Interest received');
  await press(/^Enter/);
  const shown = await approveEntries();
  expect(shown).toContain('−600.00 Main bank account, +600.00 Savings');
  expect(shown).toMatch(/Bank account:? Savings/);
}

async function moveCashAndCorrectIt(): Promise<void> {
  await open('money/transfer');
  const phone = await withScript(treasurer);
  await select(/^From/, 'Savings', phone);
  await select(/^To/, 'Cash', phone);
  await phone.getByLabel(/^Amount/).fill('50');
  await phone.getByLabel(/^Reason/).fill('Small change');
  await press('Record a transfer', phone);
  await phone.locator('#done').waitFor();
  await approveEntries();
  expect(await open('money?show=CASH')).toMatch(/Money in 0\S* Money out 0\S* Transfers between own accounts 50/);
  expect(await flawsOf(treasurer)).toEqual([]);
  await choose(treasurer, 'Correct', treasurer.getByRole('row').filter({ hasText: 'from Savings to Cash' }));
  await select(/^From/, main);
  await send(treasurer, 'Save the correction');
  await approveEntries();
}

test('A treasurer moves 600 to a savings account, and both statements agree with the books', async () => {
  await addSavingsAccount();
  await importBothStatements();
  for (const account of [main, 'Savings'] as const) expect(await preview(account)).toContain('have the same balance');
  expect(await open('money')).toMatch(/Main bank account 395\S* Savings 798.*Money in 3\S* Money out 10/);
  await choose(treasurer, 'Bank accounts');
  expect(await read()).toMatch(/Balance.*Savings 798\.00/);
  await treasurer.getByRole('link', { name: 'Savings', exact: true }).click();
  expect(await read()).toMatch(/Money in 3\S* Money out 5\S* Transfers between own accounts 600.*800\.00.*798\.00/);
  await moveCashAndCorrectIt();
  expect(await open('money/statement?year=2026-12-31')).toMatch(
    /1,143\.00.*Main bank account 345\.00.*Savings 798\.00/,
  );
  expect(await expectHledgerAgrees(server, village)).toMatchObject({ money: 1193_00 });
  await expectSoundLog(server, village.association);
});

test('The approver is warned of a transfer that was entered from both sides', async () => {
  const { by } = village;
  const transfer = { from: 'BANK', to: 'MOBILE', amount: birr(70), reason: 'For the phone' };
  for (const day of ['10', '12', '20'])
    await by.treasurer.does('enterTransfer', { ...transfer, datedAt: `2026-01-${day}T08:00:00Z` }, proposals);
  const answer = await by.coordinator.ask('{ proposals(kinds: [PAYMENT]) { doubts { repeats { datedAt } } } }');
  expect(JSON.stringify(answer).match(/2026-01-\d+/g)).toEqual(['2026-01-10']);
});

test('Treasurer and approver are warned of a statement that is imported again into the wrong account', async () => {
  const longerStatement = `${statements.Savings}\n2026-02-01,DEPOSIT,7.00,805.00`;
  for (const rows of [longerStatement, statements.Savings])
    expect(await preview(main, rows)).toMatch(/May be recorded already: Income, 3\.00/);
  expect(await treasurer.getByLabel(/^Interest received/).isChecked()).toBe(false);
  await treasurer.getByLabel(/^Interest received/).check();
  await press(/^Enter/);
  await caughtUp(server);
  const answer = await village.by.coordinator.ask('{ proposals { doubts { repeats { reference } } } }');
  expect(JSON.stringify(answer)).toContain('INTEREST');
});

test('Two members pay the same amount on one day without a name, and each is credited once', async () => {
  const { by } = village;
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2026-12-31T00:00:00Z' };
  const dues = { title: 'Dues', ...period, dueAt: '2026-03-01T00:00:00Z', rates: [{ amount: birr(30) }] };
  await by.coordinator.does('decide', verdict(await by.treasurer.does('proposeDues', dues, proposals)));
  const flour = '2026-01-25,Flour,+30.00,';
  const both = `${flour}\n${flour}`;
  const listCredited = async (rows: string) =>
    (await preview(main, rows)).match(/(?<=Recorded already: [^:]*Flour, )Presser \d/g)?.sort();
  async function enterFor(member: RegExp): Promise<void> {
    expect(await treasurer.locator('input[name^="each.payments"][checked]').count()).toBe(0);
    await treasurer.getByLabel(member).first().check();
    await press(/^Enter/);
    await approveEntries();
  }

  await preview(main, flour);
  await enterFor(/^Presser 0/);
  expect(await listCredited(flour)).toEqual(['Presser 0']);
  await press('This is another payment');
  expect(await read()).toContain('May be recorded already');
  await enterFor(/^Presser 1/);
  expect(await listCredited(both)).toEqual(['Presser 0', 'Presser 1']);

  await treasurer
    .getByRole('link', { name: /Flour, Presser 1/ })
    .first()
    .click();
  await treasurer.goto(`${treasurer.url()}?form=reverseItem`);
  await treasurer.getByLabel(/^It was a mistake/).check();
  await treasurer.locator('[name=reason]').fill('Entered by mistake');
  await press(/^Withdraw/);
  await approveEntries();
  expect(await listCredited(both)).toEqual(['Presser 0']);
  await enterFor(/^Presser 1/);
  expect(await listCredited(both)).toEqual(['Presser 0', 'Presser 1']);
  await caughtUp(server);
  expect(
    (await by.treasurer.ask('{ accountItems(first: 10, open: true) { nodes { id } } }')).accountItems.nodes,
  ).toEqual([]);
});

test('A text that was entered for a member before proposes that member, but does not tick it', async () => {
  const { by } = village;
  const period = { periodStartsAt: '2027-01-01T00:00:00Z', periodEndsAt: '2027-12-31T00:00:00Z' };
  const levy = { title: 'Levy', ...period, dueAt: '2026-03-01T00:00:00Z', rates: [{ amount: birr(80) }] };
  await by.coordinator.does('decide', verdict(await by.treasurer.does('proposeDues', levy, proposals)));
  await preview(main, '2026-01-26,Salt,+15.00,');
  await treasurer.getByLabel('Another member').fill('Presser 0');
  await press(/^Enter/);
  await approveEntries();
  expect(await preview(main, '2026-01-27,Salt,+65.00,')).toContain('Check whose payment this is');
  expect(await treasurer.getByLabel(/^Presser 0/).isChecked()).toBe(false);
});
