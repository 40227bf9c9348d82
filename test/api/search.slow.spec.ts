import { caughtUp } from '../support/harness/caught-up';
import { eventually, proposals, verdict, type Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { roles } from '../security/permissions/requests';
import { paid, villageWithThingsToFind } from '../support/scenes/things-to-find';
import { evidence, found, giveRole } from '../support/scenes/village';

const document = `query ($text: String!, $group: SearchGroup, $first: Int = 50, $after: String) {
  search(text: $text, group: $group, first: $first, after: $after) {
    totalCount
    pageInfo { hasNextPage endCursor }
    nodes { group subject {
      id
      ... on Party { name }
      ... on JointAction { title }
      ... on MemberInvoice { total { amount } }
      ... on AccountItem { reference originalAmount { amount } }
    } }
  }
}`;

interface Hit {
  readonly group: string;
  readonly subject: Partial<
    Record<'name' | 'title' | 'reference', string> & Record<'total' | 'originalAmount', { amount: string }>
  >;
}

const describeHit = ({ group, subject: { name, title, reference, total, originalAmount } }: Hit): string =>
  `${group} ${name ?? title ?? reference ?? (total ?? originalAmount)?.amount}`;

/** It also checks that the count includes nothing but the hits. */
async function finds(reader: Client, text: string, group?: string): Promise<string[]> {
  const { search } = await reader.ask(document, { text, group });
  expect(search).toMatchObject({ totalCount: search.nodes.length, pageInfo: { hasNextPage: false } });
  return search.nodes.map(describeHit);
}

const firstPayment = 'PAYMENTS QK7-Harvest';
const secondPayment = 'PAYMENTS ZZ9-Harvest';
const fair = 'JOINT_ACTIONS Harvest fair';
const round = 'JOINT_ACTIONS MILL-1';

test('The search finds entries by name, number, reference and amount, and only those that the viewer may see', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { village, roundId, campaignId } = await villageWithThingsToFind(server);
  const { coordinator, treasurer, cashier } = village.by;
  const owner = village.members[0]!;
  const rival = village.members[1]!;
  const idle = village.members[2]!;
  const end = '2027-12-01T00:00:00Z';
  const auditor = (name: string, scope: object) =>
    giveRole(server, village, name, { role: 'AUDITOR', end, scope: { purpose: 'Grant', ...scope } });

  await step('finds each kind by name, number, reference and amount, in all years', async () => {
    expect(await finds(treasurer, 'societe ndia')).toEqual(['MEMBERS Société N’Diaye']);
    expect(await finds(treasurer, 'M001', 'MEMBERS')).toEqual(['MEMBERS Société N’Diaye']);
    expect(await finds(treasurer, 'M-1', 'MEMBERS')).toEqual(['MEMBERS Société N’Diaye']);
    expect(await finds(treasurer, 'UNION')).toEqual(['SUPPLIERS Seed Union', 'SUPPLIER_INVOICES 530.00']);
    expect(await finds(treasurer, 'harvest')).toEqual([fair, secondPayment, firstPayment]);
    expect(await finds(treasurer, '4471')).toEqual([round, 'SUPPLIER_INVOICES 530.00']);
    expect(await finds(treasurer, '371')).toEqual(['MEMBER_INVOICES 371.00', 'OTHER_ITEMS 371.00']);
    expect(await finds(treasurer, '000002')).toEqual(['MEMBER_INVOICES 159.00']);
    expect(await finds(treasurer, 'storeroom')).toEqual(['PAYMENTS 553.00']);
    for (const amount of ['9,360', '9360.00', '9 360,00'])
      expect(await finds(treasurer, amount)).toEqual([secondPayment, firstPayment]);
    expect(await finds(treasurer, 'qk7 9,360')).toEqual([firstPayment]);
    const [{ paymentReference }] = (await owner.by.ask('{ memberInvoices(first: 1) { nodes { paymentReference } } }'))
      .memberInvoices.nodes;
    expect(await finds(treasurer, paymentReference)).toEqual(['MEMBER_INVOICES 371.00', 'OTHER_ITEMS 371.00']);
  });

  await step('is paged, finds nothing for signs alone, and refuses a long text', async () => {
    const { search: first } = await treasurer.ask(document, { text: 'harvest', first: 2 });
    const { search: rest } = await treasurer.ask(document, { text: 'harvest', after: first.pageInfo.endCursor });
    expect([...first.nodes, ...rest.nodes].map(describeHit)).toEqual([fair, secondPayment, firstPayment]);
    for (const text of ['', ' ', '%', '_*"']) expect(await finds(treasurer, text)).toEqual([]);
    await expect(finds(treasurer, 'a'.repeat(101))).rejects.toThrow('100 characters at most');
  });

  await step('gives a member its own bills and payments, and no trace of a competitor’s', async () => {
    expect(await finds(owner.by, '9,360')).toEqual([firstPayment]);
    expect(await finds(rival.by, 'harvest')).toEqual([fair, secondPayment]);
    expect(await finds(rival.by, 'presser', 'MEMBER_INVOICES')).toEqual(['MEMBER_INVOICES 159.00']);
    for (const text of ['371', '000001', 'qk7', '4471', '530', 'union', 'storeroom', 'delegate'])
      expect(await finds(rival.by, text)).toEqual([]);
    const answerTo = (text: string) => idle.by.ask(document, { text, first: 1 });
    expect(await answerTo('9360')).toEqual(await answerTo('9361'));
  });

  await step('gives each role what its lists give it', async () => {
    const seesBooks = ['COORDINATOR', 'TREASURER', 'AUDITOR'];
    for (const role of roles) {
      const reader = await (role === 'AUDITOR' ? auditor(role, {}) : giveRole(server, village, role, { role }));
      const { data } = (await reader.send('{ suppliers(first: 1) { nodes { id } } }')).body;
      expect({
        role,
        harvest: await finds(reader, 'harvest'),
        invoices: await finds(reader, '371', 'MEMBER_INVOICES'),
        suppliers: await finds(reader, 'union', 'SUPPLIERS'),
      }).toEqual({
        role,
        harvest: seesBooks.includes(role) ? [fair, secondPayment, firstPayment] : [fair],
        invoices: seesBooks.includes(role) ? ['MEMBER_INVOICES 371.00'] : [],
        suppliers: data.suppliers ? ['SUPPLIERS Seed Union'] : [],
      });
    }
  });

  await step('keeps a limited coordinator to their joint actions', async () => {
    const limited = await giveRole(server, village, 'of the fair', { role: 'COORDINATOR', actionIds: [campaignId] });
    for (const text of ['9360', '371', '4471']) expect(await finds(limited, text)).toEqual([]);
  });

  await step('keeps an auditor within the permit', async () => {
    const ofYear = await auditor('of 2026', { start: '2026-01-01T00:00:00Z', end: '2027-01-01T00:00:00Z' });
    expect(await finds(ofYear, 'harvest')).toEqual([firstPayment]);
    const ofRound = await auditor('of the round', { actions: [roundId] });
    expect(await finds(ofRound, 'harvest')).toEqual([]);
    expect(await finds(ofRound, 'mill')).toEqual([round]);
    expect(await finds(ofRound, '371')).toEqual(['MEMBER_INVOICES 371.00']);
  });

  await step('finds nothing of another association', async () => {
    const neighbours = await found(server, 'other', 0, ['coordinator', 'treasurer']);
    for (const text of ['harvest', '9360', 'ndiaye', 'presser'])
      expect(await finds(neighbours.by.treasurer, text)).toEqual([]);
  });

  await step('finds a bill by what is left of it after a correction, and by its first amount', async () => {
    const members = [{ enterpriseId: rival.enterpriseId, lines: [{ article: 'S1', quantity: '20' }] }];
    const others = [{ enterpriseId: owner.enterpriseId, lines: [{ article: 'S1', quantity: '80' }] }];
    await coordinator.does('recordRoundHandOut', { roundId, members: [...members, ...others], evidence });
    await treasurer.does('billRound', { roundId });
    await caughtUp(server);
    const bills = `{ accountItems(first: 1, partyId: "${rival.enterpriseId}") { nodes { amount { amount } } } }`;
    const askLeft = async (): Promise<string> => (await rival.by.ask(bills)).accountItems.nodes[0].amount.amount;
    const left = await eventually(askLeft, (amount) => amount !== '159.00', 30_000);
    expect(await finds(rival.by, left)).toEqual(['OTHER_ITEMS 159.00']);
    expect(await finds(rival.by, '159', 'OTHER_ITEMS')).toEqual(['OTHER_ITEMS 159.00']);
    expect(await finds(rival.by, 'presser', 'MEMBER_INVOICES')).toHaveLength(2);
  });

  await step('finds a new payment at once, and neither its reference nor its payer after an erasure', async () => {
    const entered = await paid(village, 2, '77', 'Tigist Alemu', '2027-01-25');
    expect(await finds(treasurer, 'tigist')).toEqual(['PAYMENTS Tigist Alemu']);
    await cashier.does('decide', verdict(entered, 'AGAINST', 'Not on the statement'));
    expect(await finds(treasurer, 'not on the statement')).toEqual(['PAYMENTS Tigist Alemu']);
    await coordinator.doesApproved('endMembership', { enterpriseId: idle.enterpriseId, reason: 'Closed down.' });
    expect(await finds(idle.by, 'harvest')).toEqual([]);
    expect(await finds(idle.by, 'tigist')).toEqual(['PAYMENTS Tigist Alemu']);
    for (const id of [idle.enterpriseId, idle.personId])
      await coordinator.does('eraseEntry', { id, reason: 'NO_LONGER_NEEDED' }, proposals);
    await caughtUp(server);
    expect(await finds(treasurer, 'tigist')).toEqual([]);
    expect(await finds(treasurer, 'presser2')).toEqual([]);
    expect(await finds(treasurer, '77', 'PAYMENTS')).toEqual(['PAYMENTS 77.00']);
  });
});
