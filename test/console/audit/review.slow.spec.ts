import { parse } from 'papaparse';
import { sumBy } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found, giveRole, type Village } from '../../support/scenes/village';
import { download } from '../browser/browser';
import { signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let auditor: Page;

const paidAt = '2026-02-10T09:00:00Z';
const open = (path: string) => auditor.goto(`${server.url}/village/${path}`);
const text = async () => (await auditor.getByRole('main').innerText()).replace(/\s+/g, ' ');

async function approved(mutation: string, input: object): Promise<void> {
  const { treasurer, cashier } = village.by;
  await cashier.does('decide', verdict(await treasurer.does(mutation, input, proposals)));
  await caughtUp(server);
}

const pay = (party: object, direction: string, amount: number, reference: string, more: object = {}) =>
  approved('enterPayments', { payments: [{ party, direction, amount: birr(amount), paidAt, reference, ...more }] });

const transfer = (amount: number, from: string, to: string, reason: string) =>
  approved('enterTransfer', { amount: birr(amount), from, to, reason, evidence });

/** The sum of a column of the page's CSV file. */
async function sumOfColumn(heading: string): Promise<number> {
  const { text: file } = await download(auditor, 'CSV');
  const { data } = parse<Record<string, string>>(file.replace(/^\uFEFF/, ''), { header: true, skipEmptyLines: true });
  return sumBy(data, (row) => Number(row[heading]));
}

/**
 * A member reports that it paid an opening debt, and the officers dismiss the notice despite its receipt.
 * A payment with that debt's reference goes to the other member.
 */
async function dismissNotice(): Promise<void> {
  const { by, enterpriseId } = village.members[0]!;
  const lines = [{ kind: 'RECEIVABLE', party: { kind: 'MEMBER', id: enterpriseId }, amount: birr(640) }];
  await approved('proposeOpeningList', { datedAt: '2026-01-01T09:00:00Z', lines });
  const { myObligations } = await by.ask('{ myObligations { id paymentReference } }');
  const { id: itemId, paymentReference } = myObligations[0];
  const headers = {
    authorization: `Bearer ${await server.token('delegate0@village')}`,
    'content-type': 'application/pdf',
  };
  const receipt = await (
    await fetch(`${server.url}/evidence`, { method: 'POST', headers, body: '%PDF-1.7 slip' })
  ).json();
  await by.does('reportPayment', { itemId, amount: birr(410), paidAt, through: 'CASH', evidence: receipt });
  await approved('dismissPaymentNotice', { itemId, reason: 'Never handed over' });
  await pay({ kind: 'MEMBER', id: village.members[1]!.enterpriseId }, 'IN', 70, `Bill ${paymentReference}`);
}

/** In 2026, 1,300 come in and 1,000 go out. */
async function keepBooks(): Promise<void> {
  const [first, second] = village.members.map(({ enterpriseId: id }) => ({ kind: 'MEMBER', id }));
  const { supplierId } = village;
  await moveClock(server, '2026-02-11T09:00:00.000Z');
  await transfer(5_000, 'RESERVE', 'BANK', 'Opening');
  await transfer(900, 'LOAN', 'BANK', 'Loan');
  await transfer(700, 'BANK', 'EQUITY', 'Capital back');
  const bill = { account: 'expense:rent', amount: birr(300), paidAt, reason: 'Hall', evidence };
  await approved('enterIncomeOrExpense', { ...bill, isUnpaid: true, supplierId });
  await pay({ kind: 'SUPPLIER', id: supplierId }, 'OUT', 100, 'TX-4471');
  await pay({ kind: 'SUPPLIER', id: supplierId }, 'OUT', 200, 'TX-4472');
  await pay(first!, 'IN', 120, 'TRF FROM PRESSER 1 DUES');
  await pay(first!, 'IN', 110, 'TRF FROM PRESSER 0 DUES');
  await pay(second!, 'IN', 100, 'For the presser', { correctedFrom: '10.02.2026 | PRESSER 0 | 100.00' });
  await pay(second!, 'IN', 15, 'Withheld', { through: 'TAX' });
  await dismissNotice();
  await moveClock(server, '2027-01-20T09:00:00.000Z');
  await transfer(7_777, 'BANK', 'EQUITY', 'Next year');
}

beforeAll(async () => {
  server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  village = await found(server, 'village', 2);
  await keepBooks();
  const scope = { purpose: 'Annual audit', start: '2025-12-31T21:00:00Z', end: '2026-12-31T21:00:00Z' };
  const permit = { role: 'AUDITOR', scope, end: '2027-03-01T00:00:00Z' };
  [auditor] = await signIn(server, village, [await giveRole(server, village, 'year@audit', permit)]);
});
afterAll(() => server?.discard());

test('An auditor of one year gets a review that agrees with the cash book, and sees nothing of the next year', async () => {
  await step('sees that the review agrees with the cash book, and nothing of the next year', async () => {
    await open('audit/review?from=2026-01-01&until=2027-12-31');
    expect(await text()).toMatch(/In the cash book.*Village.*1,000\.00.*1,000\.00 Agrees/);
    expect(await text()).toMatch(/Capital back.*Approved by cashier.*700\.00.*No receiver is named/);
    expect(await text()).not.toMatch(/7,777|Next year/);
  });

  await step('sees the payments whose text names another member', async () => {
    await open('audit/review?show=marked');
    expect(await text()).toMatch(
      /PRESSER 1 DUES.*120\.00.*names another member.*For the presser.*names another member/,
    );
    expect(await text()).toMatch(/Bill \d{4} \d{4}.*70\.00.*names another member/);
    expect(await text()).toMatch(/DUES”\. It points to Presser 1\..*Bill [\d ]+”\. It points to Presser 0\./);
    expect(await text()).not.toContain('PRESSER 0 DUES');
  });

  await step('sees who dismissed a notice and why, and opens its receipt', async () => {
    await open('audit/review?show=dismissed_notice');
    expect(await text()).toMatch(/Never handed over.*by treasurer.*Approved by cashier.*410\.00.*despite a receipt/);
    const receipt = await auditor.getByRole('link', { name: 'Paper' }).first().getAttribute('href');
    expect((await auditor.goto(`${server.url}${receipt}`))?.status()).toBe(200);
  });

  await step('opens the counted payments of approved bills', async () => {
    await open('audit/review');
    expect(await text()).toMatch(/Payments of approved bills Routine.* 2 .*300\.00/);
    expect(await text()).not.toContain('TX-447');
    await auditor.getByRole('link', { name: 'Payments of approved bills' }).click();
    expect(await text()).toMatch(/TX-4472.*TX-4471/);
    expect(await text()).not.toContain('Capital back');
  });

  await step('finds the same money in and out in the report and in the files', async () => {
    await open('audit/report');
    expect(await text()).toMatch(/Money in 1,300\.00 ETB Money out 1,000\.00.*What left the books.*Agrees/);
    await open('audit/review');
    expect(await sumOfColumn('Money out (ETB)')).toBe(1_000);
    await open('money/payments');
    expect([await sumOfColumn('Money in'), await sumOfColumn('Money out')]).toEqual([1_300, 1_000]);
  });
});
