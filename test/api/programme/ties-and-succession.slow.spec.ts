import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { foundCompany, paysShares, registerCompany } from '../../support/scenes/company';
import { statutes } from '../../support/scenes/statutes';
import { demanded } from '../../support/scenes/tender';
import { appoint, birr, evidence, found, giveRole, guest, kg, type Village } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';

/** More cases of the UNIDO paper on cluster development, whose figures come out of what was recorded. */
describe('Established clusters', () => {
  let server: SpawnedServer;
  beforeEach(async () => {
    server = await SpawnedServer.here();
  });
  afterEach(() => server.discard());

  /** The agent hands over to a successor. */
  const handsOver = async (village: Village): Promise<Client> =>
    giveRole(server, village, 'successor', { role: 'CDA', predecessorId: await personOf(village.by.agent) });

  it('pass from an agent to a successor, and the agent loses access (Ecuador)', async () => {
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

  it('show more links in the members’ cooperation network after two more members buy together (Turkey)', async () => {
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
      'ties { partners { role supplier { name } } } months(start: "2026-02-02T00:00:00Z", end: "2026-02-20T00:00:00Z") { withoutAgent } independence { withoutAgent { k n } }';
    expect((await coordinator.ask(`{ cluster(id: "${clusterId}") { ${fields} } }`)).cluster).toEqual({
      ties: { partners: [{ role: 'SUPPLIER', supplier: { name: 'Seed Union' } }] },
      months: [{ withoutAgent: 1 }],
      independence: [{ withoutAgent: { k: 1, n: 2 } }],
    });
  });

  it('show a programme officer their consortia and their number of members in a quarter (Samara)', async () => {
    const village = await found(server, 'samara', 3);
    const { coordinator } = village.by;
    const day = '2026-06-01T00:00:00Z';
    await moveClock(server, day);
    const partner = await guest(server, village);
    const { enterpriseId } = partner;
    await coordinator.does('admitMember', { enterpriseId });
    await appoint(village, partner, { enterpriseId, scopes: ['PLEDGE'] });
    const founders = { ...village, members: [...village.members, partner] };
    const proposal = { title: 'Wiring', registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
    const proposed = await coordinator.does(
      'proposeConsortium',
      { clusterId: village.clusterId, ...proposal },
      'consortiumId',
    );
    await foundCompany(founders, proposed.consortiumId);
    await paysShares(founders, birr(20_000), day);
    await registerCompany(founders, proposed.consortiumId);
    await moveClock(server, '2026-07-02T00:00:00Z');
    const programme = await giveRole(server, village, 'ministry', { role: 'PROGRAMME' });
    // A firm that joined in the last month of a quarter is no member of that quarter yet.
    expect(
      await programme.ask(`{ quarterTotals(at: "${day}") { members } consortia(first: 9) { nodes { phase } } }`),
    ).toEqual({
      quarterTotals: { members: 3 },
      consortia: { nodes: [{ phase: 'REGISTERED' }] },
    });
  });
});
