// One transfer can pay for several members.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, found, type Village } from '../../support/scenes/village';
import { flawsOf } from '../browser/browser';
import { confirmColumns, editRow, signIn, type Page } from '../driver';

let server: SpawnedServer;
let village: Village;
let page: Page;
let ids: string[];
let references: string[];
let billReferences: string[];

const ask = (query: string, variables = {}) => village.by.treasurer.ask(query, variables);

async function doWithApproval(mutation: string, input: object) {
  const { treasurer, coordinator } = village.by;
  const proposed = await treasurer.does(mutation, input, 'proposals { id evidence { sha256 } }');
  await coordinator.does('decide', verdict(proposed));
  return proposed['proposals'];
}

async function readMembers() {
  const fields = 'amountsToPay { reference } bills { paymentReference open { amount } }';
  return Promise.all(
    ids.map(async (id) => (await ask(`{ node(id: "${id}") { ... on Enterprise { ${fields} } } }`)).node),
  );
}

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  await moveClock(server, '2026-02-02T08:00:00Z');
  ids = village.members.map(({ enterpriseId }) => enterpriseId);
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
  const dues = { title: 'Dues', account: 'revenue:dues', amount: birr(120), dueAt: '2026-06-30T00:00:00Z' };
  await village.by.coordinator.does(
    'decide',
    verdict(await village.by.treasurer.does('proposeCharges', { ...dues, ...period, memberIds: ids }, proposals)),
  );
  await moveClock(server, '2026-05-28T08:00:00Z');
  await caughtUp(server);
  const members = await readMembers();
  references = members.map(({ amountsToPay }) => amountsToPay[0].reference);
  billReferences = members.map(({ bills }) => bills[0].paymentReference);
  [page] = await signIn(server, village, [village.by.treasurer]);
}, 120_000);
afterAll(() => server.discard());

const writeList = (day: string, text: string) => `Date;Text;Amount\n2026-${day};${text};+240.00`;

async function readRow(text: string) {
  const parts = 'parts { party { id } amount { amount } items { id } } recordedParts { id party { id } }';
  const fields = `certainty doubts reference rest { amount } ${parts}`;
  return (await ask(`query ($text: String) { bankRows(text: $text) { ${fields} } }`, { text })).bankRows[0];
}

const toPayment = (member: number, day: string, reference: string) => ({
  party: { kind: 'MEMBER', id: ids[member] },
  direction: 'IN',
  amount: birr(120),
  paidAt: `2026-${day}T09:00:00Z`,
  reference,
});

const toPart = (member: number) => ({ party: { id: ids[member] }, amount: { amount: '120.00' } });

test('A program splits a row, and is offered only its rest after one part is reversed', async () => {
  const list = writeList('02-16', `Presser 0 dues ${references[0]} and ${billReferences[1]}`);
  const { reference, ...row } = await readRow(list);
  expect(row).toMatchObject({ certainty: 'CHOOSE', rest: { amount: '240.00' } });
  expect(row.parts).toMatchObject([
    { ...toPart(0), items: [] },
    { ...toPart(1), items: [{}] },
  ]);

  await step('has the list as the evidence of its parts, and of no more', async () => {
    const payments = [0, 1, 1].map((member) => toPayment(member, '02-16', reference));
    const input = { payments, bankList: list };
    const answer = await village.by.treasurer.does('enterPayments', input, 'proposals { id evidence { sha256 } }');
    const listed = answer['proposals'].filter(({ evidence }: { evidence: unknown }) => evidence);
    const unlisted = answer['proposals'].filter(({ evidence }: { evidence: unknown }) => !evidence);
    expect([listed.length, unlisted.length]).toEqual([2, 1]);
    await village.by.coordinator.does('decide', verdict({ proposals: listed }));
    await village.by.coordinator.does('decide', verdict({ proposals: unlisted }, 'AGAINST', 'Entered twice.'));
    expect(await readRow(list)).toMatchObject({ certainty: 'ENTERED', rest: { amount: '0.00' }, parts: [] });
  });

  for (const date of [{ datedAt: '2026-02-16T09:00:00Z' }, {}])
    await step(`has a rest after a reversal with ${JSON.stringify(date)}, until that is entered`, async () => {
      const { recordedParts } = await readRow(list);
      const { id: itemId } = recordedParts.find(({ party }: { party: { id: string } }) => party.id === ids[1]);
      await doWithApproval('reverseItem', { itemId, reason: 'A mistake.', ...date });
      const rest = { rest: { amount: '120.00' }, parts: [toPart(1)], doubts: ['PARTLY_ENTERED'] };
      expect(await readRow(list)).toMatchObject({ certainty: 'CHOOSE', ...rest });
      await doWithApproval('enterPayments', { payments: [toPayment(1, '02-16', reference)], bankList: list });
      expect(await readRow(list)).toMatchObject({ certainty: 'ENTERED' });
    });

  await step('stays recorded if the bank returns one part', async () => {
    const [{ id: itemId }] = (await readRow(list)).recordedParts;
    await doWithApproval('reverseItem', { itemId, reason: 'It bounced.', isReturned: true });
    expect(await readRow(list)).toMatchObject({ certainty: 'ENTERED' });
  });
});

test('A row that was entered as two typed payments is not offered again', async () => {
  await doWithApproval('enterPayments', { payments: [0, 1].map((member) => toPayment(member, '03-17', 'By hand')) });
  expect(await readRow(writeList('03-16', `${references[0]} ${references[1]}`))).toMatchObject({
    certainty: 'ENTERED',
  });
});

test('A reference in a further column names its member, and is entered with the row', async () => {
  const list = `Date;Text;Amount;Transaction ID;Viite\n2026-03-30;Standing order;+240.00;TX-1;${references[0]!.replace(' ', '')}`;
  const [row] = (await ask('query ($list: String) { bankRows(text: $list) { reference party { id } } }', { list }))
    .bankRows;
  expect(row).toEqual({ party: { id: ids[0] }, reference: `Standing order TX-1 (${references[0]})` });
});

const press = (name: string | RegExp) => page.getByRole('button', { name }).click();
const readPage = async () => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');

async function preview(list: string): Promise<string> {
  await caughtUp(server);
  await page.goto(`${server.url}/village/money/bank`);
  await page.getByLabel(/^Or paste/).fill(list);
  await press('Preview');
  await confirmColumns(page);
  return readPage();
}

test('The bills that a waiting split pays offer no second payment', async () => {
  await preview(writeList('04-02', `Dues ${references[2]} ${references[3]}`));
  await press('Split between members');
  for (const line of [1, 2]) await page.getByLabel(`Amount ${line}`).fill(line === 1 ? '100' : '140');
  await press(/^Enter/);
  await caughtUp(server);
  await page.goto(`${server.url}/village/money/receive`);
  for (const name of ['Presser 2', 'Presser 3']) {
    const row = await page.getByRole('row').filter({ hasText: name }).innerText();
    expect(row).toContain('Waiting for approval');
    expect(row).not.toContain('Record payment');
  }
  const waiting = await village.by.coordinator.ask('{ proposals { id } }');
  await village.by.coordinator.does('decide', verdict(waiting, 'AGAINST', 'A mistake.'));
});

test('A treasurer takes the suggested parts of a row, and later enters the rest', async () => {
  const list = writeList('04-16', `Dues ${references[2]} ${references[3]}`);
  await preview(list);
  await page.getByLabel(/Presser 2 120.00, Presser 3 120.00/).check();
  await press(/^Enter/);
  expect(await preview(list)).toMatch(/No new rows.*1 recorded already.*Presser 2.*Presser 3/);
  expect(await readPage()).not.toContain('will be saved');

  const { proposals: waiting } = await village.by.coordinator.ask('{ proposals { id } }');
  await village.by.coordinator.does('decide', verdict({ proposals: waiting.slice(1) }, 'AGAINST', 'A mistake.'));
  expect(await preview(list)).toMatch(/Recorded already: .*Left to enter: 120.00/);
  await page.getByLabel(/The rest of this payment/).check();
  await press(/^Enter/);
  expect(await readRow(list)).toMatchObject({ certainty: 'ENTERED', recordedParts: [{}, {}] });
});

test('A treasurer splits a row between members that it does not name', async () => {
  const list = writeList('05-16', 'Cash deposit');
  const typePart = async (line: number, name: string, amount: string) => {
    await page.getByLabel(`Member ${line}`).fill(name);
    await page.getByLabel(`Amount ${line}`).fill(amount);
  };
  await preview(list);
  await editRow(page, 2);
  await press('Split between members');
  expect(await readPage()).not.toContain('Choose what 1 payment');
  await typePart(1, 'Presser 0', '100');
  await typePart(2, 'Presser 1', '90.50');
  await press(/^Enter/);
  expect(await readPage()).toMatch(/The parts of “Cash deposit” add up to 190.50 ETB, but the payment is 240.00 ETB/);
  await press('Add a member');
  expect(await flawsOf(page)).toEqual([]);
  await typePart(3, 'Nobody', '49.50');
  await press(/^Enter/);
  expect(await readPage()).toContain('A part of “Cash deposit” is not complete');
  expect(await readRow(list)).toMatchObject({ rest: { amount: '240.00' } });
  await typePart(3, 'Presser 2', '49.50');
  await press(/^Enter/);
  expect(await preview(list)).toMatch(/100.*Presser 0.*90.50.*Presser 1.*49.50.*Presser 2/);
  const ownItems = `{ accountItems(first: 50, partyId: "${ids[1]}") { nodes { reference } } }`;
  expect(JSON.stringify(await ask(ownItems))).toContain('Cash deposit');
  expect(JSON.stringify(await village.members[1]!.by.ask(ownItems))).not.toContain('Cash deposit');
});
