import { Client, moveClock, proposals, verdict, repeatLater } from '../../support/harness/client';
import { checkClusterFigures } from './counted-in-cluster';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg, opening, plan, type Village } from '../../support/scenes/village';

/** What officers had accepted so far, enterprises' own mutations aside. */
const mutationsOf = ({ by }: Village): number => Object.values(by).reduce((sum, { accepted }) => sum + accepted, 0);

test('A bulk purchase goes from its opening to its last payment, and shows what each member saved', async () => {
  let purchaseId = '';
  let server = await SpawnedServer.start();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 3);
  await village.by.agent.does('adoptClusterPlan', { clusterId: village.clusterId, ...plan });
  let before = mutationsOf(village);

  const quantities = [200, 300, 100];
  const phase = async (after: Client = village.by.coordinator) => {
    const query = 'query ($id: ID!) { bulkPurchase(id: $id) { phase } }';
    return (await village.by.coordinator.ask(query, { id: purchaseId }, after.token)).bulkPurchase.phase;
  };

  await step('opens with its terms and invites the members', async () => {
    const { coordinator } = village.by;
    const selected = 'purchaseId bulkPurchase { title phase }';
    const opened = await coordinator.does('openBulkPurchase', opening(village), selected);
    purchaseId = opened.purchaseId;
    expect(opened.bulkPurchase).toEqual({ title: 'Oilseed for spring', phase: 'DRAFT' });
    await coordinator.does('inviteEnterprises', {
      purchaseId,
      enterpriseIds: village.members.map(({ enterpriseId }) => enterpriseId),
    });
    expect(await phase()).toBe('OPEN');
  });

  await step('pools what the members demand', async () => {
    for (const [n, { by, enterpriseId }] of village.members.entries())
      await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(quantities[n]!), termsVersion: 1 });
    await village.by.coordinator.does('closeDemand', { purchaseId });
    expect(await phase()).toBe('POOLED');
  });

  await step('needs a verified baseline price before the first offer', async () => {
    const { coordinator, verifier, approver } = village.by;
    const quoted = { basis: 'STANDALONE', source: 'Merkato list', quotedAt: '2026-01-04T00:00:00Z', evidence };
    const declared = await coordinator.does(
      'declareBaseline',
      { purchaseId, ...quoted, schedule: [{ from: '0', unitPrice: birr('100') }] },
      proposals,
    );
    expect(await coordinator.isRefused('decide', verdict(declared))).toBeDefined();
    await verifier.does('decide', verdict(declared));
    const { offerId } = await coordinator.does(
      'recordOffer',
      {
        purchaseId,
        supplierId: village.supplierId,
        tiers: [
          { from: '1', unitPrice: birr('95') },
          { from: '500', unitPrice: birr('84.50') },
        ],
        charges: [{ kind: 'FREIGHT', amount: birr('600') }],
        expiresAt: '2026-03-01T00:00:00Z',
        evidence,
      },
      'offerId',
    );
    const reason = 'The only supplier with seed in stock.';
    const award = await coordinator.does('awardDirectly', { offerId, reason }, proposals);
    expect(await coordinator.isRefused('decide', verdict(award))).toBe('SAME_PERSON');
    await approver.does('decide', verdict(award));
    expect(await phase(approver)).toBe('COMMITTING');
  });

  await step('tells a member what it will pay, and nothing of the others', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const { whatWillIPay, bulkPurchase } = await by.ask(
      `query ($purchaseId: ID!, $enterpriseId: ID!) {
        whatWillIPay(purchaseId: $purchaseId, enterpriseId: $enterpriseId, quantity: "200") {
          basis present { unitPrice { amount } total { amount currency } } threshold { met quantityGap { value } }
        }
        bulkPurchase(id: $purchaseId) {
          demanded { members } acceptedQuantity { value } participants(first: 10) { nodes { enterprise { id } demand { quantity { value } } } }
        }
      }`,
      { purchaseId, enterpriseId },
    );
    expect(whatWillIPay).toEqual({
      // With two others, a price for the pool as it is would tell of them.
      basis: 'THRESHOLD',
      present: { unitPrice: { amount: '85.7' }, total: { amount: '17140.00', currency: 'ETB' } },
      threshold: null,
    });
    expect(bulkPurchase).toEqual({
      demanded: null,
      acceptedQuantity: null,
      participants: { nodes: [{ enterprise: { id: enterpriseId }, demand: { quantity: { value: '200' } } }] },
    });
  });

  await step('lists the commands that each person may send, with the refusal for those not possible now', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const query = `query ($id: ID!, $enterpriseId: ID) {
      bulkPurchase(id: $id) { viewerActions(enterpriseId: $enterpriseId) { command refusal { code } } }
    }`;
    const codes = async (who: Client, variables: object): Promise<Record<string, string | null>> => {
      const { viewerActions } = (await who.ask(query, { id: purchaseId, ...variables })).bulkPurchase;
      const actions = viewerActions as { command: string; refusal: { code: string } | null }[];
      return Object.fromEntries(actions.map(({ command, refusal }) => [command, refusal?.code ?? null]));
    };
    const member = await codes(by, { enterpriseId });
    expect(member).toMatchObject({ makeCommitment: null, registerDemand: 'DEMAND_CLOSED' });
    expect(Object.keys(member)).not.toContain('closeDemand');
    const coordinator = await codes(village.by.coordinator, {});
    expect(coordinator).toMatchObject({ cancelBulkPurchase: null, recordDelivery: 'NOT_ORDERED' });
    expect(coordinator).toMatchObject({ correctEntry: null, correctCluster: null });
    expect(Object.keys(coordinator)).not.toContain('makeCommitment');
  });

  await step('binds members up to the price that each names, and is ordered when it is confirmed', async () => {
    const isThresholdMet = async (): Promise<boolean> => {
      const query = `query ($purchaseId: ID!, $enterpriseId: ID!) {
        whatWillIPay(purchaseId: $purchaseId, enterpriseId: $enterpriseId) { threshold { met } }
      }`;
      const { enterpriseId } = village.members[0]!;
      return (await village.by.coordinator.ask(query, { purchaseId, enterpriseId })).whatWillIPay.threshold.met;
    };
    expect(await isThresholdMet()).toBe(false);
    for (const [n, { by, enterpriseId }] of village.members.entries()) {
      const commitment = { quantity: kg(quantities[n]!), maximumLandedUnitPrice: birr('90'), termsVersion: 1 };
      await by.does('makeCommitment', { purchaseId, enterpriseId, ...commitment });
    }
    expect(await isThresholdMet()).toBe(true);
    await moveClock(server, '2026-02-11T00:00:00.000Z');
    await village.by.coordinator.does('confirmPurchase', { purchaseId });
    expect(await phase()).toBe('ORDERED');
  });

  await step('receives the goods in parts and shares what was accepted', async () => {
    const { coordinator, inspector } = village.by;
    for (const [quantity, accepted] of [
      [400, 400],
      [200, 140],
    ] as const) {
      const { deliveryId } = await coordinator.does(
        'recordDelivery',
        { purchaseId, quantity: kg(quantity) },
        'deliveryId',
      );
      const rejected = quantity - accepted;
      await inspector.does('inspectDelivery', {
        deliveryId,
        accepted: kg(accepted),
        rejected: kg(rejected),
        ...(rejected > 0 && { rejectionReason: 'DAMAGED' }),
      });
    }
    expect(await phase(inspector)).toBe('SETTLING');
  });

  await step('charges each member its part of the invoice, line by line, to the last cent', async () => {
    const { treasurer, coordinator } = village.by;
    await treasurer.does('recordInvoice', {
      purchaseId,
      supplierId: village.supplierId,
      number: 'SU-1',
      lines: [
        { kind: 'GOODS', amount: birr('45630.00') },
        { kind: 'FREIGHT', amount: birr('600') },
        { kind: 'FEE', amount: birr('100') },
      ],
      evidence,
    });
    coordinator.token = treasurer.token;
    const { bulkPurchase } = await coordinator.ask(
      `query ($id: ID!) {
        bulkPurchase(id: $id) {
          participants(first: 10) { nodes { acceptedQuantity { value } allocations { amount { amount } lines { kind amount { amount } lineAmount { amount } } } } }
        }
      }`,
      { id: purchaseId },
    );
    const parts = bulkPurchase.participants.nodes;
    expect(parts.map((part: { acceptedQuantity: { value: string } }) => part.acceptedQuantity.value)).toEqual([
      '180',
      '270',
      '90',
    ]);
    const charged = parts.map((part: { allocations: { amount: { amount: string } }[] }) =>
      Number(part.allocations[0]!.amount.amount),
    );
    expect(charged.reduce((a: number, b: number) => a + b, 0)).toBeCloseTo(46_330, 2);
  });

  await step('shows a member its own part of each cost line, and not the line’s total', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const lines = '{ allocations { lines { amount { amount } lineAmount { amount } totalWeight } } }';
    const query = `query ($id: ID!, $enterpriseId: ID!) {
      bulkPurchase(id: $id) { named: part(enterpriseId: $enterpriseId) ${lines} own: part ${lines} }
    }`;
    const { named, own } = (await by.ask(query, { id: purchaseId, enterpriseId })).bulkPurchase;
    expect(own).toEqual(named);
    const { amount, ...memberTotal } = own.allocations[0].lines[0];
    expect([Number(amount.amount) > 0, memberTotal]).toEqual([true, { lineAmount: null, totalWeight: null }]);
  });

  await step('gives officers a task if costs exceed members’ maximum prices', async () => {
    const spent = mutationsOf(village);
    const { treasurer, cashier } = village.by;
    const duty = { number: 'D-1', lines: [{ kind: 'DUTY', amount: birr('5000') }], evidence };
    const invoice = { purchaseId, supplierId: village.supplierId, ...duty };
    const recorded = await treasurer.does('recordInvoice', invoice, `invoiceId ${proposals}`);
    await cashier.does('decide', verdict(recorded));
    // The supplier's bills wait for payment, too.
    const toDecide = async (token?: string | null): Promise<object[]> =>
      (await cashier.ask('{ me { toDo { command subject { id } } } }', {}, token ?? undefined)).me.toDo.filter(
        ({ command }: { command: string }) => command !== 'enterPayments',
      );
    expect(await toDecide()).toEqual([{ command: 'absorbExcessCost', subject: { id: purchaseId } }]);
    await treasurer.doesApproved('voidInvoice', { invoiceId: recorded['invoiceId'], reason: 'It is not ours.' });
    expect(await toDecide(treasurer.token)).toEqual([]);
    before += mutationsOf(village) - spent;
  });

  await step('is closed by the last payment, which one person imports and another confirms', async () => {
    const { treasurer, cashier } = village.by;
    const paid = { paidAt: '2026-02-11T00:00:00Z', reference: 'transfer' };
    const payments: object[] = [];
    for (const { by, enterpriseId } of village.members) {
      const owed = 'query { myObligations { id open { amount currency } standing paymentReference } }';
      const [charge] = (await by.ask(owed, {}, treasurer.token)).myObligations;
      expect(charge.standing).toBe('DUE');
      const row = `11.02.2026;CASH ${charge.paymentReference.replace(' ', '')};1.00`;
      const { bankRows } = await treasurer.ask(`{ bankRows(text: "${row}") { certainty items { id } } }`);
      expect(bankRows).toEqual([{ certainty: 'SURE', items: [{ id: charge.id }] }]);
      const party = { kind: 'MEMBER', id: enterpriseId };
      payments.push({ party, direction: 'IN', amount: charge.open, ...paid });
    }
    const supplier = { party: { kind: 'SUPPLIER', id: village.supplierId }, direction: 'OUT' };
    payments.push({ ...supplier, amount: birr('46330'), ...paid });
    const wrong = { ...supplier, amount: birr('0.01'), ...paid };
    const entered = await treasurer.say('enterPayments', { payments: [...payments, wrong] }, proposals);
    expect(entered.userErrors).toMatchObject([{ code: 'ABOVE_CREDIT', path: `payments.${payments.length}.amount` }]);
    expect(await treasurer.isRefused('decide', verdict(entered))).toBe('SAME_PERSON');
    await cashier.does('decide', verdict(entered));
    expect(await phase(cashier)).toBe('CLOSED');
  });

  await step('needed at most 20 mutations from the association’s officers', () => {
    expect(mutationsOf(village) - before).toBeLessThanOrEqual(20);
  });

  await step('shows each member its participation, savings, reliability and statement', async () => {
    const { cashier } = village.by;
    const { enterpriseId, by } = village.members[0]!;
    by.token = cashier.token;
    const actions = await by.ask(
      `query ($enterpriseId: ID!) {
        savings(enterpriseId: $enterpriseId) {
          basis class realised { n baselineCost { amount } saving { amount currency } }
        }
        participation(enterpriseId: $enterpriseId) { members { invited committed fulfilled } }
        reliability(enterpriseId: $enterpriseId) { n commitments { k n } }
        trust(enterpriseId: $enterpriseId) { n commitments { k n } }
        memberStatement(partyId: $enterpriseId, first: 10) {
          nodes { kind balance { amount } }
        }
      }`,
      { enterpriseId },
    );
    const [saving] = actions.savings;
    expect(saving).toMatchObject({
      basis: 'STANDALONE',
      class: 'HARD',
      realised: { n: 1, baselineCost: { amount: '18000.00' } },
    });
    expect(Number(saving.realised.saving.amount)).toBeGreaterThan(2_000);
    expect(actions.participation.members).toEqual([{ invited: 1, committed: 1, fulfilled: 1 }]);
    expect(actions.reliability).toEqual({ n: 1, commitments: { k: 1, n: 1 } });
    expect(actions.trust).toEqual(actions.reliability);
    expect(actions.memberStatement.nodes.map(({ kind }: { kind: string }) => kind)).toEqual(['CHARGE', 'PAYMENT_IN']);
    expect(actions.memberStatement.nodes[1].balance.amount).toBe('0.00');
  });

  await checkClusterFigures({ server, village, purchaseId });

  await step('is still listed as closed after the server was killed and restarted', async () => {
    const { directory } = server;
    await server.stop('SIGKILL');
    server = await SpawnedServer.here(directory);
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    const { bulkPurchases } = await coordinator.ask(
      `query { bulkPurchases(first: 5) { nodes { id phase } pageInfo { hasNextPage } } }`,
    );
    expect(bulkPurchases).toEqual({ nodes: [{ id: purchaseId, phase: 'CLOSED' }], pageInfo: { hasNextPage: false } });
  });
});
