import { caughtUp } from '../../harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../harness/client';
import { decide, foundCompany, paysShares, registerCompany } from '../../scenes/company';
import { SpawnedServer } from '../../harness/spawned-server';
import { statutes } from '../../scenes/statutes';
import { demanded } from '../../scenes/tender';
import { appoint, birr, evidence, found, giveRole, guest, kg, type Village } from '../../scenes/village';
import { personOf } from '../../scenes/workshop';

/** More cases of the UNIDO paper on cluster development, whose figures come out of what was recorded. */
describe('Clusters that grew', () => {
  let server: SpawnedServer;
  beforeAll(async () => {
    server = await SpawnedServer.here();
  });
  afterAll(() => server.discard());

  /** The agent hands over to a successor. */
  const handsOver = async (village: Village): Promise<Client> =>
    giveRole(server, village, 'successor', { role: 'CDA', predecessorId: await personOf(village.by.agent) });

  it('are looked after by the successor of an agent, who then reads nothing (Ecuador)', async () => {
    const village = await found(server, 'atuntaqui', 1);
    const { agent, treasurer } = village.by;
    const query = '{ clusters(first: 1) { nodes { name ties { members } } } participation { actions } }';
    const reads = async (who: Client) => (await who.send(query, {}, { atLeast: treasurer.token })).body.data;
    const all = { clusters: { nodes: [{ name: 'Pressers', ties: { members: 1 } }] }, participation: { actions: 0 } };
    expect(await reads(agent)).toEqual(all);
    expect(await reads(await handsOver(village))).toEqual(all);
    expect(await reads(agent)).toEqual({ clusters: null, participation: null });
    expect((await agent.ask('{ me { roles } }')).me.roles).toEqual([]);
  });

  it('are linked more closely when two more members buy together, also without the agent (Turkey)', async () => {
    const village = await found(server, 'adiyaman', 5);
    const { coordinator, agent, approver, inspector, treasurer } = village.by;
    const { clusterId, supplierId, members } = village;
    /** Members are bound to the only offer, which one of these people found. */
    const order = async (buyers: Village['members'], finder: Client): Promise<string> => {
      const purchaseId = await demanded({ ...village, members: buyers });
      const price = { tiers: [{ from: '1', unitPrice: birr(600) }], charges: [], expiresAt: '2026-03-01T00:00:00Z' };
      const offer = { purchaseId, supplierId, ...price, evidence };
      const { offerId } = await finder.does('recordOffer', offer, 'offerId');
      const award = { offerId, reason: 'It is the only one.' };
      await approver.does('decide', verdict(await coordinator.does('awardDirectly', award, proposals)));
      for (const [n, { by, enterpriseId }] of buyers.entries()) {
        const bound = { quantity: kg((n + 1) * 100), maximumLandedUnitPrice: birr(600), termsVersion: 1 };
        await by.does('makeCommitment', { purchaseId, enterpriseId, ...bound });
      }
      return purchaseId;
    };
    const ties = async () => {
      const query = 'query ($id: ID!) { cluster(id: $id) { ties { linked density withoutAgent withoutFirst } } }';
      return (await coordinator.ask(query, { id: clusterId }, treasurer.token)).cluster.ties;
    };
    const receive = async (purchaseId: string): Promise<object> => {
      await coordinator.does('confirmPurchase', { purchaseId });
      const { deliveryId } = await coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
      await inspector.does('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
      const lines = [{ kind: 'GOODS', amount: birr(360_000) }];
      await treasurer.does('recordInvoice', { purchaseId, supplierId, number: purchaseId, lines, evidence });
      return ties();
    };
    const first = await order(members.slice(0, 3), agent);
    const second = await order(members.slice(2), coordinator);
    await moveClock(server, '2026-02-11T00:00:00Z');
    expect(await ties()).toEqual({ linked: 0, density: '0', withoutAgent: 0, withoutFirst: 0 });
    expect(await receive(first)).toEqual({ linked: 3, density: '0.3', withoutAgent: 0, withoutFirst: 2 });
    const grown = { linked: 5, density: '0.6', withoutAgent: 3, withoutFirst: 2 };
    expect(await receive(second)).toEqual(grown);
    // The buyer's delegate becomes an agent only afterwards, so nothing in the second purchase was an agent's work.
    const { personId, login } = members[4]!;
    await treasurer.does(
      'decide',
      verdict(await coordinator.does('grantRole', { personId, role: 'CDA' }, proposals), 'FOR', undefined, login),
    );
    await handsOver(village);
    expect(await ties()).toEqual(grown);
    await caughtUp(server);
    const fields =
      'ties { partners { role supplier { name } } } months(start: "2026-02-02T00:00:00Z", end: "2026-02-20T00:00:00Z") { withoutAgent }';
    expect((await coordinator.ask(`{ cluster(id: "${clusterId}") { ${fields} } }`)).cluster).toEqual({
      ties: { partners: [{ role: 'SUPPLIER', supplier: { name: 'Seed Union' } }] },
      months: [{ withoutAgent: 1 }],
    });
  });

  const proposes = async ({ by, clusterId }: Village, title: string): Promise<string> => {
    const proposal = { clusterId, title, registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
    return (await by.coordinator.does('proposeConsortium', proposal, 'consortiumId'))['consortiumId'];
  };

  /** All members found a company and pay their shares on that day. Resolves to its id. */
  const foundsCompany = async (village: Village, title: string, paidAt: string): Promise<string> => {
    const id = await proposes(village, title);
    await foundCompany(village, id);
    await paysShares(village, birr(20_000), paidAt);
    await registerCompany(village, id);
    return id;
  };

  /** The ids of the enterprises whose name begins like this. */
  const named = async ({ by: { coordinator } }: Village, name: string): Promise<string[]> => {
    const query = `query ($after: String) {
      enterprises(first: 100, after: $after) { nodes { id name } pageInfo { hasNextPage endCursor } }
    }`;
    const ids: string[] = [];
    let after: string | undefined;
    do {
      const { enterprises } = await coordinator.ask(query, { after });
      for (const one of enterprises.nodes) if (one.name.startsWith(name)) ids.push(one.id);
      after = enterprises.pageInfo.hasNextPage ? enterprises.pageInfo.endCursor : undefined;
    } while (after);
    return ids;
  };

  it('lend the loan of a bank to five hundred members, who pay it back (Senegal)', async () => {
    const village = await found(server, 'medina', 3);
    const [chair, keeper] = village.members;
    const workshops = Array.from({ length: 500 }, (_, n) => ({ name: `Workshop ${n}`, person: `Shoemaker ${n}` }));
    await village.by.coordinator.does('registerEnterprises', { members: workshops, evidence });
    const shoemakers = (await named(village, 'Workshop')).map((id) => ({ kind: 'MEMBER', id }));
    const book = await foundsCompany(village, 'Shoemakers', '2026-01-05T08:00:00Z');
    const { supplierId: id } = village;
    const [startsAt, endsAt, dueAt] = ['2026-03-02T08:00:00Z', '2026-03-02T10:00:00Z', '2026-12-31T00:00:00Z'];
    const agenda = [
      { subject: 'ELECT', personId: chair!.personId, office: 'CHAIR' },
      { subject: 'ELECT', personId: keeper!.personId, office: 'TREASURER' },
      { subject: 'BORROW', supplierId: id, amount: birr(600_000_000), dueAt },
    ];
    await decide(server, village, { consortiumId: book, agenda, startsAt, endsAt });
    /** Two officers enter payments. Resolves to the money, what is owed to the company, and what it owes. */
    const pay = async (parties: readonly object[], direction: string, terms: object = {}): Promise<number[]> => {
      const paid = { direction, amount: birr(600_000_000 / parties.length), book, reference: 'Loan', paidAt: endsAt };
      for (let first = 0; first < parties.length; first += 50) {
        const payments = parties.slice(first, first + 50).map((party) => ({ party, ...paid, ...terms }));
        await keeper!.by.does('decide', verdict(await chair!.by.does('enterPayments', { payments }, proposals)));
      }
      const query = `{ balanceSheet(book: "${book}") { money { amount } receivables { amount } payables { amount } } }`;
      const { money, receivables, payables } = (await chair!.by.ask(query, {}, keeper!.by.token)).balanceSheet;
      return [money, receivables, payables].map(({ amount }: { amount: string }) => Number(amount));
    };
    const bank = [{ kind: 'SUPPLIER', id }];
    // The association still holds the shares of three members.
    expect(await pay(bank, 'IN')).toEqual([600_000_000, 60_000, 600_000_000]);
    const loan = { advanceFor: { kind: 'consortium', id: book }, dueAt };
    expect(await pay(shoemakers, 'OUT', loan)).toEqual([0, 600_060_000, 600_000_000]);
    expect(await pay(shoemakers, 'IN')).toEqual([600_000_000, 60_000, 600_000_000]);
    expect(await pay(bank, 'OUT')).toEqual([0, 60_000, 0]);
  });

  it('are an association of 17, a club of 43 over two associations, and three joint ventures (Samara)', async () => {
    const joined = async (name: string, others: number): Promise<Village> => {
      const village = await found(server, name, 3);
      const members = Array.from({ length: others }, (_, n) => ({ name: `Supplier ${n}`, person: `Director ${n}` }));
      await village.by.coordinator.does('registerEnterprises', { members, evidence });
      return village;
    };
    const villages = [await joined('samara', 14), await joined('slovenia', 23)];
    const day = '2026-06-01T00:00:00Z';
    await moveClock(server, day);
    for (const village of villages) {
      // Only members found a company, so a firm of the other association has to become one.
      const partner = await guest(server, village);
      const { enterpriseId } = partner;
      await village.by.coordinator.does('admitMember', { enterpriseId });
      await appoint(village, partner, { enterpriseId, scopes: ['PLEDGE'] });
      await foundsCompany({ ...village, members: [...village.members, partner] }, 'Wiring', day);
    }
    await proposes(villages[0]!, 'Seats');
    await moveClock(server, '2026-07-02T00:00:00Z');
    const query = `{ quarterTotals(at: "${day}") { members } consortia(first: 9) { nodes { phase } } }`;
    const visible = [];
    for (const village of villages)
      visible.push(await (await giveRole(server, village, 'ministry', { role: 'PROGRAMME' })).ask(query));
    // Who joined in the last month of a quarter is no member of that quarter yet.
    expect(visible.map(({ quarterTotals }) => quarterTotals.members)).toEqual([17, 43 - 17]);
    const phases = visible.flatMap(({ consortia }) => consortia.nodes.map(({ phase }: { phase: string }) => phase));
    expect(phases).toEqual(['REGISTERED', 'PROPOSED', 'REGISTERED']);
  });
});
