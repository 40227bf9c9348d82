// What the second person finds and can open, in the association's book and in a consortium's.
import { eventually, proposals, type Client } from '../../support/harness/client';
import { decide, foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, found, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let village: Village;
let book: string;
const endsAt = '2026-02-02T10:00:00Z';

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'medina', 3);
  const { clusterId, members, by } = village;
  const proposal = { clusterId, title: 'Shoes', registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
  ({ consortiumId: book } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId'));
  await foundCompany(village, book);
  await paysShares(village, birr(20_000));
  await registerCompany(village, book);
  const agenda = ['CHAIR', 'TREASURER'].map((office, place) => {
    return { subject: 'ELECT', personId: members[place]!.personId, office };
  });
  await decide(server, village, { consortiumId: book, agenda, startsAt: '2026-02-02T08:00:00Z', endsAt });
});
afterAll(() => server?.discard());

/** Enters a payment of the third member, and returns the id of its proposal. */
async function entered(by: Client, more: object, inBook = {}): Promise<string> {
  const party = { kind: 'MEMBER', id: village.members[2]!.enterpriseId };
  const payments = [{ party, direction: 'IN', amount: birr(70), reference: 'Row 1', paidAt: endsAt, ...inBook }];
  return (await by.does('enterPayments', { payments, ...more }, proposals)).proposals[0].id;
}

async function evidenceFor(reader: Client, id: string) {
  const query = 'query ($id: ID!) { node(id: $id) { ... on Proposal { evidence { path sha256 } } } }';
  const { node } = await eventually(
    () => reader.ask(query, { id }),
    (answer) => answer.node !== null,
  );
  return node.evidence;
}

test('An uploaded bank statement counts as evidence only for payments that match one of its rows', async () => {
  await step('opens for the treasurer who approves its rows, and not for an officer who keeps no books', async () => {
    const { treasurer, cashier, verifier } = village.by;
    const id = await entered(treasurer, { bankList: '02.02.2026;Presser 2;70.00' });
    expect((await evidenceFor(cashier, id)).path).toEqual(expect.any(String));
    expect(await verifier.ask(`{ node(id: "${id}") { id } }`)).toEqual({ node: null });
  });

  await step('is evidence only of a payment that it has', async () => {
    const { treasurer, cashier } = village.by;
    const isEvidence = async (more: object) => (await evidenceFor(cashier, await entered(treasurer, more))) !== null;
    const lists = {
      x: false,
      '02.02.2026;Presser 2;71.00': false,
      '25.01.2026;Presser 2;70.00': false,
      '02.02.2026;Presser 2;-70.00\n02.02.2026;Deposit;5.00': false,
      '02.02.2026;Presser 1;70.00': false,
      '02.02.2026;Deposit;70.00': true,
      'Date;Text;Amount\n02/02/2026;Presser 2;70.00\n02/03/2026;Deposit;5.00': true,
    };
    for (const [bankList, expected] of Object.entries(lists))
      expect([bankList, await isEvidence({ bankList })]).toEqual([bankList, expected]);
    expect(await isEvidence({ bankFile: Buffer.from('x').toString('base64') })).toBe(false);
    const choices = { cells: [{ cell: 'C2', text: '70.00' }] };
    expect(await isEvidence({ bankList: 'Date;Text;Amount\n02.02.2026;Presser 2;1.00', choices })).toBe(false);
  });

  await step('serves one payment with each row', async () => {
    const { treasurer, cashier } = village.by;
    const payments = village.members.slice(1).map(({ enterpriseId: id }) => {
      return { party: { kind: 'MEMBER', id }, direction: 'IN', amount: birr(70), reference: 'Row 1', paidAt: endsAt };
    });
    const answer = await treasurer.does('enterPayments', { payments, bankList: '02.02.2026;Deposit;70.00' }, proposals);
    const papers = await Promise.all(answer.proposals.map(({ id }: { id: string }) => evidenceFor(cashier, id)));
    expect(papers.map(Boolean).sort()).toEqual([false, true]);
  });

  await step('is no evidence of a corrected row, and the approver sees what was corrected or left out', async () => {
    const { treasurer, cashier } = village.by;
    const list = { bankList: '02.02.2026;Presser 2;70.00\n02.02.2026;Rent;-9.00', leftOutRows: '2' };
    const party = { kind: 'MEMBER', id: village.members[2]!.enterpriseId };
    const row = { party, direction: 'IN', amount: birr(70), reference: 'Row 1', paidAt: endsAt };
    const payments = [
      { ...row, correctedFrom: '09.02.2026 Presser 2 70.00' },
      { ...row, reference: 'Row 3' },
    ];
    const id = await entered(treasurer, { ...list, payments });
    expect(await evidenceFor(cashier, id)).toBeNull();
    const query = 'query ($id: ID!) { node(id: $id) { ... on Proposal { changes { field after { text } } } } }';
    expect((await cashier.ask(query, { id })).node.changes).toEqual(
      expect.arrayContaining([
        { field: 'correctedFrom', after: [{ text: '09.02.2026 Presser 2 70.00' }] },
        { field: 'leftOutRows', after: [{ text: '2' }] },
      ]),
    );
  });

  await step(
    'opens for the second officer of the consortium that it belongs to, and not for the member who paid',
    async () => {
      const [chair, treasurer, payer] = village.members.map(({ by }) => by);
      const id = await entered(chair!, { bankList: '02.02.2026;Shoes;70.00' }, { book });
      expect((await evidenceFor(treasurer!, id)).path).toEqual(expect.any(String));
      expect((await evidenceFor(payer!, id)).path).toBeNull();
    },
  );

  await step('stays closed to a consortium’s officer who cites its hash, if it is the association’s', async () => {
    const { treasurer } = village.by;
    const { sha256 } = await evidenceFor(treasurer, await entered(treasurer, { bankList: '02.02.2026;All;70.00' }));
    const chair = village.members[0]!.by;
    const cited = entered(chair, { evidence: { uri: `evidence:${sha256}`, sha256 } }, { book });
    await expect(cited).rejects.toThrow('NOT_PERMITTED');
  });

  await step('An officer asks for the proposals of one kind, so that others don’t fill the list', async () => {
    const { treasurer, cashier } = village.by;
    await entered(treasurer, {});
    const list = { datedAt: endsAt, lines: [{ kind: 'CASH', amount: birr(5) }] };
    const { proposals: opening } = await treasurer.does('proposeOpeningList', list, proposals);
    const { all, lists } = await eventually(
      () => cashier.ask('{ all: proposals { id } lists: proposals(kinds: [OPENING_LIST]) { id } }'),
      (answer) => answer.lists.length > 0,
    );
    expect([lists, all.length > 1]).toEqual([opening, true]);
  });
});
