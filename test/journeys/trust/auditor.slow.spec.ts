import { Client, eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, giveRole, kg, opening } from '../../support/scenes/village';

test('An auditor reads only what the permit covers, and each access is logged', async () => {
  const open = async (): Promise<string> => {
    const { coordinator } = village.by;
    const { purchaseId: id } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
    const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId: id, enterpriseIds });
    return id;
  };
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const purchaseId = await open();
  const otherId = await open();
  const { enterpriseId, by } = village.members[0]!;
  await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(360), termsVersion: 1 });
  const { coordinator } = village.by;
  const person = { name: 'Selam', login: { subject: 'selam@bank' } };
  const { personId: auditorId } = await coordinator.does('registerPerson', { person }, 'personId');
  const scope = { purpose: 'The loan for seed', actions: [purchaseId] };
  const permit = { personId: auditorId, role: 'AUDITOR', scope, end: '2026-03-01T00:00:00Z' };
  const given = await coordinator.does('grantRole', permit, proposals);
  await village.by.treasurer.does('decide', verdict(given, 'FOR', undefined, { subject: 'selam@bank' }));
  const auditor = await Client.of(server, 'selam@bank', 'village');

  const history = (who: Client, id: string) =>
    who.send(
      `query ($id: ID!) {
        history(id: $id, first: 100) {
          nodes { sequence type says command reliedOn cause effects }
        }
      }`,
      { id },
    );

  const nothing = { data: { history: null }, extensions: { withheld: [{ path: ['history'] }] } };

  await step('reads the history of the permit’s joint actions, as sentences', async () => {
    const { body } = await eventually(
      () => history(auditor, purchaseId),
      ({ body }) => body.data?.history?.nodes.some(({ type }: { type: string }) => type === 'DemandRegistered'),
    );
    const { nodes } = body.data.history;
    expect(nodes.find(({ type }: { type: string }) => type === 'DemandRegistered')).toMatchObject({
      says: 'Presser 0 asked for 360 kg. Recorded by Delegate of Presser 0.',
      command: 'RegisterDemand',
      reliedOn: expect.arrayContaining([expect.stringMatching(/^enterprise-village\./)]),
      cause: null,
    });
  });

  await step('sees no history outside the permit, and a member sees none', async () => {
    for (const [who, id] of [
      [auditor, otherId],
      [village.members[1]!.by, purchaseId],
    ] as const) {
      const { body } = await history(who, id);
      expect(body).toMatchObject(nothing);
    }
  });

  await step('reads the participation rate only of the period that the permit covers', async () => {
    const { coordinator, treasurer } = village.by;
    const person = { name: 'Hirut', login: { subject: 'hirut@bank' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    const scope = { purpose: 'The loan for seed', start: '2026-01-20T00:00:00Z' };
    const permit = { personId, role: 'AUDITOR', scope, end: '2026-03-01T00:00:00Z' };
    const given = await coordinator.does('grantRole', permit, proposals);
    await treasurer.does('decide', verdict(given, 'FOR', undefined, { subject: 'hirut@bank' }));
    const rate = async (who: Client, start: string) =>
      (
        await who.ask(
          'query ($start: DateTime!) { participationRate(start: $start, end: "2026-02-01T00:00:00Z") { k n } }',
          {
            start,
          },
        )
      ).participationRate;
    const other = await Client.of(server, 'hirut@bank', 'village');
    expect(await rate(other, '2025-06-01T00:00:00Z')).toEqual(await rate(coordinator, '2026-01-20T00:00:00Z'));
    expect(await rate(other, '2025-06-01T00:00:00Z')).not.toEqual(await rate(coordinator, '2025-06-01T00:00:00Z'));
  });

  await step('has each access logged, and the coordinator can read that', async () => {
    const { coordinator } = village.by;
    const { body } = await eventually(
      () => history(coordinator, auditorId),
      ({ body }) => body.data?.history?.nodes.at(-1)?.type === 'LogInspected',
    );
    expect(body.data.history.nodes.at(-1).says).toBe('Selam looked at the history of Oilseed for spring.');
  });

  const purchase = `id invoices { id } deliveries { id } participants(first: 5) { nodes { demand { quantity { value } } } }
    proposals { kind changes { field } }`;
  const looksOf = async (personId: string): Promise<string[]> =>
    eventually(
      async () =>
        (await history(village.by.coordinator, personId)).body.data.history.nodes.map(({ says }: never) => says),
      (sentences: string[]) => sentences.some((says) => says.includes('looked at the records')),
    );

  await step('reads the whole purchase that the permit names, and the access is logged', async () => {
    const query = `query ($id: ID!) { bulkPurchase(id: $id) { ${purchase} } }`;
    const schedule = [{ from: '0', unitPrice: birr('700') }];
    const baseline = { basis: 'STANDALONE', source: 'Merkato', quotedAt: '2026-01-04T00:00:00Z', evidence, schedule };
    await village.by.coordinator.does('declareBaseline', { purchaseId, ...baseline });
    const seen = await auditor.ask(query, { id: purchaseId });
    expect(seen).toEqual(await village.by.treasurer.ask(query, { id: purchaseId }));
    expect(seen.bulkPurchase).toMatchObject({ invoices: [], deliveries: [], proposals: [{ kind: 'BASELINE' }] });
    expect(JSON.stringify(seen)).toContain('"360"');
    expect(await looksOf(auditorId)).toContain('Selam looked at the records of Oilseed for spring.');
  });

  await step('can’t read another purchase through any query', async () => {
    const schedule = [{ from: '0', unitPrice: birr('731') }];
    const baseline = { basis: 'STANDALONE', source: 'Merkato', quotedAt: '2026-01-04T00:00:00Z', evidence, schedule };
    const declared = await village.by.coordinator.does(
      'declareBaseline',
      { purchaseId: otherId, ...baseline },
      proposals,
    );
    const query = `query ($id: ID!, $proposal: ID!) {
      bulkPurchase(id: $id) { ${purchase} }
      node(id: $id) { id }
      proposal: node(id: $proposal) { id ... on Proposal { changes { field } } }
      bulkPurchases(first: 5) { nodes { id } edges { node { id } } }
      jointActions(first: 5) { nodes { id } }
      balanceSheet { __typename }
    }`;
    const nodes = [{ id: purchaseId }];
    expect(await auditor.ask(query, { id: otherId, proposal: declared['proposals'][0].id })).toEqual({
      ...{ bulkPurchase: null, node: null, proposal: null, balanceSheet: null },
      bulkPurchases: { nodes, edges: [{ node: nodes[0] }] },
      jointActions: { nodes },
    });
  });

  await step('reads the books under a full permit, and only the history of an earlier purchase', async () => {
    const permit = (scope: object) => ({
      role: 'AUDITOR',
      scope: { purpose: 'Grant', ...scope },
      end: '2026-03-01T00:00:00Z',
    });
    const full = await giveRole(server, village, 'full@bank', permit({}));
    const late = await giveRole(server, village, 'late@bank', permit({ start: '2026-01-20T00:00:00Z' }));
    const query =
      'query ($id: ID!) { trialBalance { __typename } bulkPurchase(id: $id) { id } history(id: $id, first: 1) { nodes { type } } }';
    expect(await full.ask(query, { id: otherId })).toMatchObject({ trialBalance: [], bulkPurchase: { id: otherId } });
    expect(await late.ask(query, { id: otherId })).toEqual({
      ...{ trialBalance: [], bulkPurchase: null },
      history: { nodes: [{ type: 'Hidden' }] },
    });
  });

  await step(
    'reads the books of a permit’s period and the joint actions that touch it, and no other money',
    async () => {
      const { treasurer, cashier, coordinator } = village.by;
      const donate = async (amount: number, paidAt: string) => {
        await moveClock(server, paidAt);
        const income = {
          category: 'DONATIONS',
          amount: birr(amount),
          paidAt,
          reason: 'A gift',
          reference: `G-${amount}`,
        };
        await cashier.does('decide', verdict(await treasurer.does('enterIncome', income, proposals)));
      };
      await donate(1_000, '2026-01-06T09:00:00.000Z');
      await donate(7_000, '2026-01-07T09:00:00.000Z');
      await donate(230, '2026-01-09T09:00:00.000Z');
      await donate(54_321, '2026-01-12T09:00:00.000Z');
      await coordinator.does('closeDemand', { purchaseId });
      const laterId = await open();
      const scope = { purpose: 'One week', start: '2026-01-08T00:00:00Z', end: '2026-01-11T00:00:00Z' };
      const ofWeek = await giveRole(server, village, 'week@bank', {
        role: 'AUDITOR',
        scope,
        end: '2026-03-01T00:00:00Z',
      });
      const { accountItems } = await treasurer.ask('{ accountItems(first: 9) { nodes { id } } }');
      const early = '"2026-01-06T12:00:00Z"';
      const late = '"2027-01-01T00:00:00Z"';
      const seen = await ofWeek.ask(
        `query ($touching: ID!, $later: ID!, $before: ID!, $after: ID!) {
        touching: bulkPurchase(id: $touching) { id }
        savingTrace(actionId: $touching) { within { id } }
        later: bulkPurchase(id: $later) { id }
        before: node(id: $before) { id }
        after: node(id: $after) { id }
        accountItems(first: 9) { nodes { amount { amount } } }
        cashBook(first: 9, periodStartsAt: ${early}, periodEndsAt: ${late}) { nodes { movements { balance { amount } } } }
        cashBookTotals { received { amount } }
        journal(first: 9) { totalCount }
        opening: trialBalance(periodEndsAt: ${early}) { balance { amount } }
        recorded: trialBalance(asOf: ${early}) { balance { amount } }
        closing: trialBalance(periodEndsAt: ${late}) { balance { amount } }
        financialYears { endsAt }
        annualStatement { surplus { amount } }
        bookSummary { money { amount } }
      }`,
        { touching: purchaseId, later: laterId, before: accountItems.nodes[0].id, after: accountItems.nodes[3].id },
      );
      const balances = (amount: string) => [{ balance: { amount } }, { balance: { amount: `-${amount}` } }];
      expect(seen).toEqual({
        ...{ touching: { id: purchaseId }, savingTrace: { within: { id: purchaseId } } },
        ...{ later: null, before: null, after: null, financialYears: [], annualStatement: null, bookSummary: null },
        accountItems: { nodes: [{ amount: { amount: '230.00' } }] },
        cashBook: { nodes: [{ movements: [{ balance: { amount: '8230.00' } }] }] },
        cashBookTotals: { received: { amount: '230.00' } },
        journal: { totalCount: 1 },
        ...{ opening: balances('8000.00'), recorded: balances('8000.00'), closing: balances('8230.00') },
      });
      const { body } = await ofWeek.send(`{ trialBalance(periodEndsAt: ${late}) { account } }`);
      expect(body.extensions.permittedPeriod).toEqual({
        start: '2026-01-08T00:00:00.000Z',
        end: '2026-01-11T00:00:00.000Z',
      });
    },
  );

  await step('gets ASSOCIATION_UNKNOWN once the permit has expired', async () => {
    await moveClock(server, '2026-03-01T00:00:00.000Z');
    const { body } = await history(auditor, purchaseId);
    expect(body).toMatchObject({ data: { history: null }, errors: [{ extensions: { code: 'ASSOCIATION_UNKNOWN' } }] });
  });

  await step('gets a signed checkpoint to keep, and so does a coordinator', async () => {
    const { checkpoint } = await village.by.coordinator.ask('{ checkpoint { size note onPaper key } }');
    expect(checkpoint.note).toContain(`\n${checkpoint.size}\n`);
    expect(checkpoint.onPaper).toMatch(new RegExp(`^${checkpoint.size} [A-Za-z0-9+/]{32}$`));
    expect(checkpoint.key).toMatch(/^jointly\//);
  });
});
