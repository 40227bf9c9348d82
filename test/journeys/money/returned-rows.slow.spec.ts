// A statement is imported again after the bank has returned a payment, or long after a transfer for two members.
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, found, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  await moveClock(server, '2026-02-02T08:00:00Z');
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
  const dues = { title: 'Dues', account: 'revenue:dues', amount: birr(120), dueAt: '2026-06-30T00:00:00Z' };
  await doWithApproval('proposeCharges', { ...dues, ...period, memberIds: [2, 3].map(idOf) });
  await moveClock(server, '2026-05-28T08:00:00Z');
}, 120_000);
afterAll(() => server.discard());

const idOf = (member: number) => village.members[member]!.enterpriseId;
const toTime = (day: string) => `2026-${day}T09:00:00Z`;

/** @returns the id of the first item that was entered */
async function doWithApproval(mutation: string, input: object): Promise<string> {
  const proposed = await village.by.treasurer.does(mutation, input, proposals);
  await village.by.coordinator.does('decide', verdict(proposed));
  return proposed['proposals'][0].id.replace('proposal_', '');
}

function pay(member: number, amount: number, day: string, reference: string) {
  const party = { kind: 'MEMBER', id: idOf(member) };
  const payment = { party, direction: 'IN', amount: birr(amount), paidAt: toTime(day), reference };
  return doWithApproval('enterPayments', { payments: [payment] });
}

const reverse = (itemId: string, day: string, isReturned: boolean) =>
  doWithApproval('reverseItem', { itemId, reason: 'No funds', datedAt: toTime(day), isReturned });

async function read(...lines: readonly string[]) {
  const text = ['Date;Text;Amount', ...lines.map((line) => `2026-${line}`)].join('\n');
  const fields = 'certainty effect { credit { amount } } returns { id } parts { amount { amount } }';
  return (await village.by.treasurer.ask(`query ($text: String) { bankRows(text: $text) { ${fields} } }`, { text }))
    .bankRows;
}

const entered = { certainty: 'ENTERED' };

test('A payment that the bank returned on its own day is not offered again', async () => {
  await reverse(await pay(0, 50, '02-16', 'Presser 0'), '02-16', true);
  expect(await read('02-16;Presser 0;+50.00', '02-16;Unpaid Presser 0;-50.00')).toMatchObject([entered, entered]);
});

test('A reversal that was withdrawn for its wrong cause does not hide the member’s next payment', async () => {
  const paymentId = await pay(0, 60, '03-10', 'Presser 0');
  await reverse(await reverse(paymentId, '03-12', false), '03-12', false);
  await reverse(paymentId, '03-12', true);
  const rows = await read('03-10;Presser 0;+60.00', '03-12;Unpaid Presser 0;-60.00', '03-14;Presser 0 again;+60.00');
  expect(rows).toMatchObject([entered, entered, { certainty: 'UNKNOWN' }]);
});

test('The return of a split transfer leads to each part, and is then recorded', async () => {
  const partIds = [await pay(0, 100, '04-10', 'Cheque 7'), await pay(1, 140, '04-10', 'Cheque 7')];
  const readReturn = async () => (await read('04-13;Interest;+1.00', '04-14;Unpaid item;-240.00'))[1];
  for (const id of partIds) {
    expect(await readReturn()).toMatchObject({ returns: { id } });
    await reverse(id, '04-14', true);
  }
  expect(await readReturn()).toMatchObject({ ...entered, returns: null });
});

test('The suggested parts follow the bills that were open on the row’s day', async () => {
  await pay(2, 120, '05-27', 'Cash');
  const part = { amount: { amount: '120.00' } };
  expect(await read('05-13;Presser 2 and Presser 3;+240.00')).toMatchObject([{ parts: [part, part] }]);
});

test('The effects of only the first 100 payments of a member are worked out', async () => {
  const query = `{ node(id: "${idOf(3)}") { ... on Enterprise { amountsToPay { reference } } } }`;
  const [{ reference }] = (await village.by.treasurer.ask(query)).node.amountsToPay;
  const lines = Array.from({ length: 1_000 }, (_, index) => `05-20;Paid ${reference};+${index + 1}.37`);
  const rows: { effect: unknown }[] = await read(...lines);
  expect(rows.findIndex(({ effect }) => !effect)).toBe(100);
});
