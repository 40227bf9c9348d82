import { eventually, moveClock, proposals, verdict, type Client, repeatLater } from '../../support/harness/client';
import { codesFor, enterWith } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, type Village } from '../../support/scenes/village';

test('A campaign is funded by members and a grant, and refunds what is left over', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 3);
  const { coordinator } = village.by;
  const municipality: string = (await coordinator.does('registerSupplier', { name: 'Municipality' }, 'supplierId'))
    .supplierId;

  const look = async (id: string, fields: string, by: Client = village.by.coordinator) =>
    (await by.ask(`query ($id: ID!) { campaign(id: $id) { ${fields} } }`, { id })).campaign;

  const pays = async (kind: string, id: string, direction: string, amount: number, paidAt = '2026-01-05T00:00:00Z') => {
    const { cashier, treasurer } = village.by;
    const payment = { party: { kind, id }, direction, amount: birr(amount), reference: 'Fair', paidAt };
    await treasurer.does('decide', verdict(await cashier.does('enterPayments', { payments: [payment] }, proposals)));
  };

  /** Stands for 2,100, and what raises that: 300 of each member, 1,200 of the municipality. */
  async function raised(): Promise<{ campaignId: string; grantId: string }> {
    const { coordinator, approver } = village.by;
    const opening = { clusterId: village.clusterId, title: 'Fair of Quito', purpose: 'To find buyers.' };
    const rule = { salesRule: 'Ordered at the fair.' };
    const { campaignId } = await coordinator.does('openCampaign', { ...opening, ...rule }, 'campaignId');
    const lines = [{ name: 'Stands', amount: birr(2_100), alone: birr(900) }];
    const budget = { campaignId, lines, assetIds: [], evidence };
    await approver.does('decide', verdict(await coordinator.does('proposeCampaignBudget', budget, proposals)));
    const of = { actionId: campaignId };
    await coordinator.does('openFunding', { ...of, target: birr(2_100), closesAt: '2027-01-20T00:00:00Z' });
    for (const { by, enterpriseId } of village.members)
      await by.does('pledge', { ...of, enterpriseId, amount: birr(300) });
    const [{ by, enterpriseId }] = village.members as [Village['members'][number]];
    const may = `viewerActions(enterpriseId: "${enterpriseId}") { command dueAt refusal { code } }`;
    const { viewerActions, ...standing } = await look(campaignId, `phase stage ${may}`, by);
    expect(standing).toEqual({ phase: 'FUNDING', stage: 'GATHERING' });
    expect(viewerActions).toContainEqual({ command: 'pledge', dueAt: '2027-01-20T00:00:00.000Z', refusal: null });
    expect(viewerActions).toContainEqual({ command: 'reportCampaignSales', dueAt: null, refusal: null });
    const grant = { ...of, grantor: 'Municipality', grantorId: municipality, amount: birr(1_200), evidence };
    const { grantId } = await coordinator.does('recordGrant', grant, 'grantId');
    await coordinator.does('closeFunding', of);
    return { campaignId, grantId };
  }

  const isAt = async (campaignId: string, phase: string) =>
    expect(
      await eventually(
        () => look(campaignId, 'phase'),
        (campaign) => campaign.phase === phase,
      ),
    ).toEqual({ phase });

  await step(
    'is funded by members and a late grant, and refunds what is left, although one member never pays',
    async () => {
      const { coordinator, treasurer, cashier, verifier } = village.by;
      const { campaignId, grantId } = await raised();
      const [first, second, third] = village.members.map(({ enterpriseId }) => enterpriseId) as [
        string,
        string,
        string,
      ];
      const bridge = { grantId, partyId: second, evidence };
      expect(await coordinator.isRefused('bridgeGrant', bridge)).toBe('NO_MANDATE');
      await village.members[1]!.by.does('bridgeGrant', bridge);
      await pays('MEMBER', first, 'IN', 300);
      await pays('MEMBER', second, 'IN', 1_500);

      const cost = { campaignId, line: 'Stands', supplierId: village.supplierId, evidence };
      await treasurer.does('recordCampaignCost', { ...cost, amount: birr(1_800) });
      const beyond = await treasurer.does('recordCampaignCost', { ...cost, amount: birr(400) }, proposals);
      expect(await treasurer.isRefused('decide', verdict(beyond))).toBe('SAME_PERSON');
      await cashier.does('decide', verdict(beyond, 'AGAINST', 'It is on the first invoice.'));
      await pays('SUPPLIER', village.supplierId, 'OUT', 1_800);

      const [{ by }] = village.members as [Village['members'][number]];
      const sold = { campaignId, enterpriseId: first, amount: birr(5_000) };
      const sales = await by.does('reportCampaignSales', sold, proposals);
      const waiting = 'proposals { amount { amount } }';
      expect(await look(campaignId, waiting, verifier)).toEqual({ proposals: [{ amount: { amount: '5000.00' } }] });
      expect(await look(campaignId, waiting, village.by.inspector)).toEqual({ proposals: [] });
      await verifier.does('decide', verdict(sales));
      await coordinator.does('endCampaign', { campaignId, enterpriseIds: [first, second, third] });
      await isAt(campaignId, 'SETTLING');

      await pays('SUPPLIER', municipality, 'IN', 900);
      await pays('MEMBER', second, 'OUT', 1_200);
      await moveClock(server, '2026-06-01T00:00:00Z');
      const owed = `{ accountItems(first: 9, partyId: "${third}", open: true) { nodes { id } } }`;
      const [{ id: itemId }] = (await treasurer.ask(owed)).accountItems.nodes;
      const givenUp = { itemId, reason: 'It closed down.' };
      await treasurer.does('decide', verdict(await cashier.does('writeOff', givenUp, proposals)));
      await isAt(campaignId, 'CLOSED');

      by.token = treasurer.token;
      const seen =
        'sales { isVerified } costs { status } fundings { outcome grants { isPaid borne { amount } } pledges { borne { amount } } }';
      expect(await look(campaignId, seen, by)).toEqual({
        sales: [{ isVerified: true }],
        costs: [{ status: 'COUNTED' }, { status: 'VOIDED' }],
        fundings: [
          {
            outcome: 'SPENT',
            grants: [{ isPaid: true, borne: { amount: '900.00' } }],
            pledges: [{ borne: { amount: '300.00' } }],
          },
        ],
      });
      const card =
        'savings { basis class realised { saving { amount } subsidy { amount } } verified { saving { amount } } }';
      const { enterprise } = await by.ask(`query ($id: ID!) { enterprise(id: $id) { ${card} } }`, { id: first });
      expect(enterprise.savings).toEqual([
        {
          basis: 'CAMPAIGN_SALES',
          class: 'SOFT',
          verified: { saving: { amount: '5000.00' } },
          realised: { saving: { amount: '5000.00' }, subsidy: { amount: '0.00' } },
        },
        {
          basis: 'STANDALONE',
          class: 'HARD',
          verified: null,
          realised: { saving: { amount: '300.00' }, subsidy: { amount: '300.00' } },
        },
      ]);
    },
  );

  /** Signs somebody in at the console. */
  const enters = async (who: Client): Promise<{ cookie: string; origin: string }> => {
    const { id } = (await who.ask('{ me { person { id } } }')).me.person;
    const [halves] = await codesFor(village, [id]);
    const entered = await enterWith(server, halves!.join(''));
    const cookies = entered.headers.getSetCookie().map((setCookie) => setCookie.split(';')[0]);
    return { cookie: cookies.join('; '), origin: server.url };
  };

  await step('appears on a member’s home page with its saving, to which its extra sales add nothing', async () => {
    const headers = await enters(village.members[0]!.by);
    const home = await (await fetch(`${server.url}/village`, { headers })).text();
    const text = home.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');
    expect(text).toContain('You saved 300.00 ETB');
  });

  await step('refuses invalid commands with their codes, and records nothing for them', async () => {
    const { coordinator, treasurer } = village.by;
    const { campaignId, grantId } = await raised();
    const withdrawn = { grantId, reason: 'The council voted it down.' };
    const shown = 'fundings { granted { amount } grants { id } }';
    await coordinator.doesApproved('withdrawGrant', withdrawn);
    expect(await look(campaignId, shown)).toEqual({ fundings: [{ granted: { amount: '0.00' }, grants: [] }] });
    expect(await coordinator.isRefused('withdrawGrant', withdrawn)).toBe('NOT_FOUND');
    const line = { name: 'Films', amount: birr(5) };
    const proposed = async (lines: object[], assetIds: string[] = []) =>
      (await coordinator.say('proposeCampaignBudget', { campaignId, lines, assetIds, evidence })).userErrors;
    expect(await proposed([])).toMatchObject([{ code: 'INVALID_INPUT', path: 'lines' }]);
    expect(await proposed([line, line])).toMatchObject([{ code: 'LINE_TWICE', path: 'lines' }]);
    const dollars = { name: 'Stands', amount: { amount: '5', currency: 'USD' } };
    expect(await proposed([dollars])).toMatchObject([{ code: 'WRONG_CURRENCY', path: 'lines.0.amount' }]);
    expect(await proposed([line], ['asset_none'])).toMatchObject([{ code: 'NOT_FOUND', path: 'assetIds.0' }]);

    const [{ by, enterpriseId }, other] = village.members as [Village['members'][number], Village['members'][number]];
    const cost = { campaignId, line: 'Films', amount: birr(5), evidence };
    expect(await treasurer.isRefused('recordCampaignCost', cost)).toBe('NOT_FOUND');
    expect(await by.isRefused('recordCampaignCost', cost)).toBe('NOT_PERMITTED');
    const sold = { campaignId, enterpriseId, amount: birr(-5) };
    expect(await by.isRefused('reportCampaignSales', sold)).toBe('INVALID_INPUT');
    expect(await other.by.isRefused('reportCampaignSales', { ...sold, amount: birr(5) })).toBe('NO_MANDATE');
    const cancelled = { actionId: campaignId, reason: 'It rains.' };
    expect(await coordinator.isRefused('cancelFunding', cancelled)).toBe('END_CAMPAIGN');
    expect(await coordinator.isRefused('endCampaign', { campaignId: 'campaign_none' })).toBe('NOT_FOUND');
    expect(await look(campaignId, 'proposedBudget { assets { id } } costs { id }')).toEqual({
      proposedBudget: null,
      costs: [],
    });
    await coordinator.doesApproved('endCampaign', { campaignId, reason: 'It rains.' });
  });

  await step('refunds all contributions if it is cancelled', async () => {
    const { coordinator } = village.by;
    const { campaignId } = await raised();
    // A payment from before these bills would recover the debt that was written off.
    const today = '2026-06-01T00:00:00Z';
    for (const { enterpriseId } of village.members) await pays('MEMBER', enterpriseId, 'IN', 300, today);
    await coordinator.doesApproved('endCampaign', { campaignId, reason: 'The fair was cancelled.' });
    for (const { enterpriseId } of village.members) await pays('MEMBER', enterpriseId, 'OUT', 300, today);
    await isAt(campaignId, 'CANCELLED');
    const lines = '{ account balance { amount } }';
    const both = `{ trialBalance ${lines} named: trialBalance(book: "association") ${lines} }`;
    const { trialBalance, named } = await coordinator.ask(both);
    expect(named).toEqual(trialBalance);
    const its = (trialBalance as { account: string }[]).filter(({ account }) => account.endsWith(campaignId));
    expect(its).toMatchObject(Array(3).fill({ balance: { amount: '0.00' } }));
  });

  await step('is ended in the console by a person who says which members had a stand', async () => {
    const { campaignId } = await raised();
    const { treasurer } = village.by;
    const cost = { campaignId, line: 'Stands', amount: birr(600), supplierId: village.supplierId, evidence };
    await treasurer.does('recordCampaignCost', cost);
    const url = `${server.url}/village/campaigns/${campaignId}`;
    const headers = await enters(treasurer);
    const page = await (await fetch(`${url}?form=endCampaign`, { headers })).text();
    const ids = village.members.map(({ enterpriseId }) => enterpriseId);
    expect([...page.matchAll(/name="enterpriseIds" value="(\w+)"/g)].map(([, id]) => id).sort()).toEqual(ids.sort());
    const body = new FormData();
    const form = { do: 'endCampaign', idempotencyKey: 'console', campaignId, enterpriseIds: ids[1]!, reason: '' };
    for (const [name, value] of Object.entries(form)) body.set(name, value);
    expect((await fetch(url, { method: 'POST', headers, body, redirect: 'manual' })).status).toBe(303);
    const saved = ids.map((id, at) => `m${at}: savings(enterpriseId: "${id}") { realised { saving { amount } } }`);
    const found = await eventually(
      () => look(campaignId, saved.join(' '), treasurer),
      ({ m1 }) => (m1 as unknown[]).length > 0,
    );
    expect(found).toEqual({
      m0: [{ realised: { saving: { amount: '-200.00' } } }],
      m1: [{ realised: { saving: { amount: '700.00' } } }],
      m2: [{ realised: { saving: { amount: '-200.00' } } }],
    });
  });
});
