import { moveClock, proposals, verdict, type Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { birr, evidence, found, giveRole, type Village } from '../support/scenes/village';

describe('The GraphQL query `results`', () => {
  let server: SpawnedServer;
  let village: Village;
  let ownFair: string;
  let otherFair: string;

  /** All three members pay 300 for a stand. */
  async function holdFair(clusterId: string, alone: number): Promise<string> {
    const { coordinator, approver, treasurer } = village.by;
    const opening = { clusterId, title: 'Fair', purpose: 'To find buyers.', salesRule: 'Ordered at the fair.' };
    const { campaignId } = await coordinator.does('openCampaign', opening, 'campaignId');
    const budget = {
      campaignId,
      lines: [{ name: 'Stands', amount: birr(900), alone: birr(alone) }],
      assetIds: [],
      evidence,
    };
    await approver.does('decide', verdict(await coordinator.does('proposeCampaignBudget', budget, proposals)));
    const actionId = campaignId;
    await coordinator.does('openFunding', { actionId, target: birr(900), closesAt: '2026-12-01T00:00:00Z' });
    for (const { by, enterpriseId } of village.members)
      await by.does('pledge', { actionId, enterpriseId, amount: birr(300) });
    await coordinator.does('closeFunding', { actionId });
    await treasurer.does('recordCampaignCost', { campaignId, line: 'Stands', amount: birr(900), evidence });
    await coordinator.does('endCampaign', {
      campaignId,
      enterpriseIds: village.members.map(({ enterpriseId }) => enterpriseId),
    });
    return campaignId;
  }

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 3);
    const cluster = { name: 'Tanners', sector: 'Leather', territory: 'Modjo', stage: 'UNDERPERFORMING' };
    const { clusterId } = await village.by.coordinator.does('createCluster', cluster, 'clusterId');
    ownFair = await holdFair(village.clusterId, 400);
    await moveClock(server, '2026-03-10T08:00:00Z');
    otherFair = await holdFair(clusterId, 1_300);
  });
  afterAll(() => server.discard());

  /** The saving, or why there is no answer. */
  async function saved(args: string, by: Client = village.by.coordinator): Promise<string> {
    const query = `{ results${args && `(${args})`} { total { saved { amount } } savings { saving { amount } } } }`;
    const { body } = await by.inTurn(query, {}, { atLeast: village.by.coordinator.token });
    const found = body.data?.results;
    if (!found) return body.errors?.[0].extensions.code ?? body.extensions.withheld[0].reason;
    // The figures by basis are filtered in the same way.
    expect(found.savings[0]?.saving.amount ?? '0.00').toBe(found.total.saved.amount);
    return found.total.saved.amount;
  }

  it('covers the last 12 months by default, and breaks them down', async () => {
    const row = '{ saved { amount } participants { k n } }';
    const { results } = await village.by.coordinator.ask(
      `{ results { periodStartsAt periodEndsAt byMonth(skip: 9) ${row} byKind ${row} byAction ${row} byMember ${row} } }`,
    );
    const figures = (amount: string, k = 3, n = 3) => ({ saved: { amount }, participants: { k, n } });
    expect(results).toEqual({
      periodStartsAt: '2025-03-31T21:00:00.000Z',
      periodEndsAt: '2026-03-10T21:00:00.000Z',
      byMonth: [figures('300.00'), figures('0.00', 0), figures('3000.00')],
      byKind: [figures('3300.00')],
      byAction: [figures('3000.00'), figures('300.00')],
      byMember: Array(3).fill(figures('1100.00', 1, 1)),
    });
  });

  it.each([
    ['periodStartsAt: "2026-02-01T00:00:00Z"', '3000.00'],
    ['periodEndsAt: "2026-02-01T00:00:00Z"', '300.00'],
    ['periodEndsAt: "2026-06-01T00:00:00Z", asOf: "2026-02-01T00:00:00Z"', '300.00'],
    ['start: "2026-01-01T00:00:00Z", end: "2026-02-01T00:00:00Z"', '300.00'],
    ['kind: CAMPAIGN', '3300.00'],
    ['kind: JOINT_SALE', '0.00'],
    ['book: "association"', '3300.00'],
    ['start: "2026-01-01T00:00:00Z"', 'BAD_USER_INPUT'],
    ['periodStartsAt: "2027-01-01T00:00:00Z"', 'BAD_USER_INPUT'],
    ['periodStartsAt: "2001-01-01T00:00:00Z"', 'BAD_USER_INPUT'],
    ['actionId: "campaign_none"', 'NOT_FOUND'],
    ['book: "consortium_none"', 'NOT_FOUND'],
    ['enterpriseId: "enterprise_none"', 'NOT_FOUND'],
  ])('answers the arguments %s with the saving or error code %s', async (args, answer) => {
    expect(await saved(args)).toBe(answer);
  });

  it('gives a member its own figures only, whichever filter it uses', async () => {
    const filters = {
      'kind: CAMPAIGN': '1100.00',
      [`actionId: "${ownFair}"`]: '100.00',
      [`clusterId: "${village.clusterId}"`]: '100.00',
    };
    for (const [filter, amount] of Object.entries(filters))
      for (const member of village.members) {
        expect(await saved(filter, member.by)).toBe('FORBIDDEN');
        for (const { enterpriseId } of village.members)
          expect(await saved(`${filter}, enterpriseId: "${enterpriseId}"`, member.by)).toBe(
            enterpriseId === member.enterpriseId ? amount : 'NOT_FOUND',
          );
      }
  });

  it('gives the coordinator of one cluster no figures of another cluster', async () => {
    const limited = await giveRole(server, village, 'limited', {
      role: 'COORDINATOR',
      clusterIds: [village.clusterId],
    });
    expect(await saved(`clusterId: "${village.clusterId}"`, limited)).toBe('300.00');
    expect(await saved(`clusterId: "", actionId: "${ownFair}"`, limited)).toBe('BAD_USER_INPUT');
    expect(await saved(`clusterId: "${village.clusterId}", actionId: "${otherFair}"`, limited)).toBe('FORBIDDEN');
    expect(await saved('', limited)).toBe('FORBIDDEN');
  });

  it('gives an auditor figures only for the period of the permit', async () => {
    const permit = {
      role: 'AUDITOR',
      scope: { purpose: 'January', end: '2026-02-01T00:00:00Z' },
      end: '2026-06-01T00:00:00Z',
    };
    const auditor = await giveRole(server, village, 'auditor', permit);
    expect(await saved('', auditor)).toBe('300.00');
    expect(await saved(`enterpriseId: "${village.members[0]?.enterpriseId}"`, auditor)).toBe('100.00');
    expect(await saved('periodEndsAt: "2026-06-01T00:00:00Z"', auditor)).toBe('300.00');
    expect(await saved(`actionId: "${otherFair}"`, auditor)).toBe('FORBIDDEN');
  });
});
