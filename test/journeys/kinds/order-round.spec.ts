import { join } from 'node:path';
import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict, type Client, repeatLater } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { agreed, millPrices, opened, proposed } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, plan, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let village: Village;
let agreementId: string;
let roundId: string;
let ama: Village['members'][number];
let bekele: typeof ama;
let chaltu: typeof ama;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 3);
  [ama, bekele, chaltu] = village.members as [typeof ama, typeof ama, typeof ama];
  ({ agreementId } = await agreed(village, millPrices, { paidAhead: true }));
  roundId = await opened(village, agreementId, 1);
}, 120_000);

afterAll(() => server.discard());

const round = async (by: Client, fields: string) =>
  (await by.ask(`{ orderRound(id: "${roundId}") { ${fields} } }`)).orderRound;
const tasksOf = async (by: Client): Promise<string[]> =>
  (await by.ask('{ me { toDo { command } } }')).me.toDo.map(({ command }: { command: string }) => command);
const line = (article: string, quantity: number, most?: number) => ({
  article,
  quantity: `${quantity}`,
  most: most?.toString(),
});
const amount = (value: string) => ({ amount: value });

// Each test continues where the one before it ended.
test('An order round goes from the price list to the members’ bills over HTTP', async () => {
  afterTest(repeatLater(() => server));
  await step('imports nothing of a price list with wrong rows, and names each of them', async () => {
    const { coordinator } = village.by;
    const text = `${millPrices}\nS2\tSugar\tpiece\t1\task\t0%\t\nF1\tFlour again\tbag\t4\t90.00\t10%\t`;
    const input = { supplierId: village.supplierId, file: Buffer.from(text).toString('base64') };
    const { userErrors } = await coordinator.say('importPriceListFile', input);
    expect(userErrors.map(({ message }) => message)).toEqual([
      expect.stringMatching(/row 8, “ask”.*“Price”/),
      expect.stringMatching(/F1 .* row 9/),
    ]);
    expect((await coordinator.ask('{ priceLists(first: 9) { nodes { articleCount } } }')).priceLists.nodes).toEqual([
      { articleCount: 3 },
    ]);
    expect(await ama.by.isRefused('importPriceListFile', input)).toBe('NOT_PERMITTED');
  });

  await step('asks a member for its basket, and lets it search the articles and price a draft', async () => {
    expect(await tasksOf(ama.by)).toEqual(['setBasket']);
    const fields = `sections { name articleCount } articles(first: 9, search: "BROWN teff") { nodes { code } }
      basketQuote(lines: [{ article: "F1", quantity: "2.0", most: "3" }]) { goods { amount } limitWithTax { amount } savingOnGoods { amount } }`;
    expect(await round(ama.by, fields)).toEqual({
      sections: [
        { name: 'Flour', articleCount: 2 },
        { name: 'Kitchen', articleCount: 1 },
      ],
      articles: { nodes: [{ code: 'F2' }] },
      basketQuote: { goods: amount('200.00'), limitWithTax: amount('360.00'), savingOnGoods: amount('40.00') },
    });
    await ama.by.does('setBasket', {
      roundId,
      enterpriseId: ama.enterpriseId,
      lines: [line('F1', 5, 6), line('F2', 3)],
    });
    expect(await tasksOf(ama.by)).toEqual([]);
  });

  await step('takes all baskets of a meeting or none, and counts them once they are confirmed', async () => {
    const { coordinator, treasurer } = village.by;
    const baskets = [{ enterpriseId: bekele.enterpriseId, lines: [line('F1', 2), line('S1', 10)] }];
    const wrong = [...baskets, { enterpriseId: chaltu.enterpriseId, lines: [line('X', 1)] }];
    expect((await coordinator.say('setBaskets', { roundId, baskets: wrong, evidence })).userErrors).toMatchObject([
      { path: 'baskets.1.lines.0.article' },
    ]);
    expect((await round(bekele.by, 'basket { paperWaits }')).basket.paperWaits).toBe(false);
    await treasurer.does(
      'decide',
      verdict(await coordinator.does('setBaskets', { roundId, baskets, evidence }, proposals)),
    );
    const fields =
      'order { total { amount } lines { quantity toFillCase } } baskets(first: 9, status: NO_ANSWER) { nodes { enterprise { id } } }';
    expect(await round(coordinator, fields)).toEqual({
      order: {
        total: amount('960.00'),
        lines: [
          { quantity: '8', toFillCase: '0' },
          { quantity: '0', toFillCase: '22' },
          { quantity: '10', toFillCase: '0' },
        ],
      },
      baskets: { nodes: [{ enterprise: { id: chaltu.enterpriseId } }] },
    });
  });

  await step('marks baskets that are paid ahead, and gives no task to refund that credit', async () => {
    const { coordinator, treasurer, cashier } = village.by;
    const party = { kind: 'MEMBER', id: ama.enterpriseId };
    const payment = { party, direction: 'IN', amount: birr(800), paidAt: '2026-01-05T08:00:00Z', reference: 'Ahead' };
    await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments: [payment] }, proposals)));
    expect((await round(coordinator, 'baskets(first: 9) { nodes { number isPaidAhead } }')).baskets.nodes).toEqual([
      { number: 1, isPaidAhead: true },
      { number: 2, isPaidAhead: false },
    ]);
    expect(await tasksOf(treasurer)).not.toContain('enterPayments');
  });

  await step('gives each officer the next step as a task, and fills in the forms', async () => {
    const { coordinator, inspector, treasurer, cashier } = village.by;
    await coordinator.does('changeRoundDeadline', { roundId });
    expect(await tasksOf(coordinator)).toContain('placeRoundOrder');
    await coordinator.does('placeRoundOrder', { roundId });
    expect(await tasksOf(inspector)).toEqual(['recordRoundReceipt']);
    await inspector.does('recordRoundReceipt', { roundId, lines: [{ article: 'F1', quantity: '7' }] });
    expect((await round(treasurer, 'billing { supplierTotal { amount } }')).billing.supplierTotal).toEqual(
      amount('850.00'),
    );
    const invoice = { roundId, number: 'A-17', freight: birr(60), total: birr(880), evidence };
    const recorded = await treasurer.does(
      'recordRoundInvoice',
      invoice,
      `${proposals} orderRound { nextStep { command } }`,
    );
    expect(recorded['orderRound'].nextStep.command).toBe('decide');
    await cashier.does('decide', verdict(recorded));
    expect(await tasksOf(treasurer)).toContain('billRound');
    const billed = await treasurer.does(
      'billRound',
      { roundId },
      'orderRound { phase nextStep { command } billing { total { amount } borne { amount } } }',
    );
    expect(billed['orderRound']).toEqual({
      phase: 'BILLED',
      nextStep: null,
      billing: { total: amount('850.00'), borne: amount('30.00') },
    });
  });

  await step('shows a member its own basket and bill, and nothing of the others’', async () => {
    const fields = `basket { number lines { allotted taken } bill { total { amount } saving { amount } } }
      other: basket(enterpriseId: "${bekele.enterpriseId}") { status } again: lastBasket(enterpriseId: "${bekele.enterpriseId}") { goods { amount } }
      baskets(first: 9) { totalCount } silent: baskets(first: 9, status: NO_ANSWER) { nodes { status } }
      order { basketCount } billing { isBilled } orderTotal { amount } invoices { number } agreement { id } priceList { id }`;
    expect(await round(ama.by, fields)).toEqual({
      basket: {
        number: null,
        lines: [
          { allotted: '6', taken: '5' },
          { allotted: '0', taken: '0' },
        ],
        bill: { total: amount('570.00'), saving: amount('80.00') },
      },
      baskets: { totalCount: 1 },
      silent: { nodes: [] },
      ...{
        other: null,
        again: null,
        order: null,
        billing: null,
        orderTotal: null,
        invoices: null,
        agreement: null,
        priceList: null,
      },
    });
  });

  await step('counts in savings and participation, and lets a member dispute its bill', async () => {
    await caughtUp(server);
    const figures = `{ savings(actionId: "${roundId}") { basis realised { n saving { amount } } }
      participation(actionId: "${roundId}") { funnel { invited } } jointActions(first: 9) { nodes { title stage } } }`;
    expect(await village.by.coordinator.ask(figures)).toEqual({
      savings: [{ basis: 'BENCHMARK', realised: { n: 2, saving: amount('112.00') } }],
      participation: { funnel: { invited: 2 } },
      jointActions: { nodes: [{ title: 'MILL-1', stage: 'CLOSED' }] },
    });
    const [{ id: lineId }] = (await bekele.by.ask('{ myObligations { id } }')).myObligations;
    const claim = { enterpriseId: bekele.enterpriseId, lineId, reason: 'NOT_AT_FAULT', statement: 'The salt was wet.' };
    expect((await bekele.by.does('openDispute', claim, 'dispute { action { title } }'))['dispute'].action.title).toBe(
      'MILL-1',
    );
  });

  await step('counts towards the targets of its cluster’s plan', async () => {
    const { by, clusterId } = village;
    await by.agent.does('adoptClusterPlan', { clusterId, ...plan });
    const { cluster } = await by.agent.ask(`{ cluster(id: "${clusterId}") { targets { indicator reached } } }`);
    // A member takes part once it has met an obligation. Only Ama's bill is paid, from the credit.
    expect(cluster.targets.slice(0, 2)).toEqual([
      { indicator: 'TAKING_PART', reached: '1' },
      { indicator: 'JOINT_ACTIONS', reached: '1' },
    ]);
  });

  await step('shows an approver what a new list changes, and the last order at its prices', async () => {
    const { proposal, priceListId } = await proposed(
      village,
      millPrices.replace('100.00', '110.00').replace('S1', 'S9'),
    );
    const cost = '{ total { amount } missingArticles }';
    const { priceList } = await village.by.approver.ask(`{ priceList(id: "${priceListId}") {
      changes { dearer added removed lastOrderBefore ${cost} lastOrderAfter ${cost} } changedArticles(first: 1) { nodes { kind after { code } } } } }`);
    expect(priceList).toEqual({
      changes: {
        ...{ dearer: 1, added: 1, removed: 1 },
        lastOrderBefore: { total: amount('830.00'), missingArticles: [] },
        lastOrderAfter: { total: amount('910.00'), missingArticles: ['S1'] },
      },
      changedArticles: { nodes: [{ kind: 'DEARER', after: { code: 'F1' } }] },
    });
    const [{ changes }] = (
      await village.by.approver.ask(
        '{ proposals { changes { field before { text unitPrice { amount } } after { text unitPrice { amount } } } } }',
      )
    ).proposals;
    const inWords = (values: { text?: string; unitPrice?: { amount: string } }[]) =>
      values.map(({ text, unitPrice }) => text ?? unitPrice!.amount).join(' ');
    const listed = (changes as { field: string; before: []; after: [] }[]).filter(({ field }) =>
      /Articles|ArticleCount/.test(field),
    );
    expect(listed.map(({ before, after }) => [inWords(before), inWords(after)])).toEqual([
      ['', '3'],
      ['F1 White flour bag 100 0.1', 'F1 White flour bag 110 0.1'],
      ['', 'S9 Salt piece 5 0'],
      ['S1 Salt piece 5 0', ''],
    ]);
    await village.by.approver.does('decide', verdict(proposal));
    const { comparePriceLists } = await village.by.coordinator.ask(
      `{ comparePriceLists(priceListIds: ["${priceListId}"], lines: [{ article: "F1", quantity: "2" }]) ${cost} }`,
    );
    expect(comparePriceLists).toEqual([{ total: amount('250.00'), missingArticles: [] }]);
  });

  await step('refuses the code of an agreement for another supplier', async () => {
    const { supplierId } = await village.by.coordinator.does('registerSupplier', { name: 'Bako Mill' }, 'supplierId');
    await expect(proposed({ ...village, supplierId })).rejects.toThrow('AGREEMENT_CODE_TAKEN');
  });

  await step('opens the next round, where a member copies the listed articles of its last basket', async () => {
    const { coordinator } = village.by;
    const { supplyAgreement } = await coordinator.ask(`{ supplyAgreement(id: "${agreementId}") {
      nextRound { number closesAt cluster { id } refusal { code } } versions { status } viewerActions { command refusal { code } } } }`);
    const { number, closesAt, cluster, refusal } = supplyAgreement.nextRound;
    expect([number, closesAt, refusal]).toEqual([2, '2026-01-09T14:00:00.000Z', null]);
    expect(supplyAgreement.versions).toEqual([{ status: 'CURRENT' }, { status: 'REPLACED' }]);
    expect(supplyAgreement.viewerActions).toContainEqual({ command: 'proposeSupplyTerms', refusal: null });
    ({ roundId } = await coordinator.does(
      'openOrderRound',
      { agreementId, number, closesAt, clusterId: cluster.id },
      'roundId',
    ));
    const answers = ['answerRoundTaking', 'answerNewPrices'].map((command) => ({ command, dueAt: null }));
    const fields = `lastBasket { goods { amount } missingArticles } viewerActions(enterpriseId: "${bekele.enterpriseId}") { command dueAt }`;
    expect(await round(bekele.by, fields)).toEqual({
      lastBasket: { goods: amount('220.00'), missingArticles: ['S1'] },
      viewerActions: [
        { command: 'setBasket', dueAt: closesAt },
        ...answers,
        { command: 'setBaskets', dueAt: closesAt },
      ],
    });
  });

  await step('leaves a log that an auditor can verify, and that explains a member’s saving', async () => {
    await caughtUp(server);
    const file = join(server.directory, 'mill.ndjson');
    await jointly(server.directory, ['audit', 'export', 'mill', '--to', file]);
    expect(await jointly(server.directory, ['audit', 'verify', file])).toMatchObject({ code: 0 });
    const { out } = await jointly(server.directory, ['audit', 'explain', file, ama.enterpriseId]);
    expect(out).toContain('F1: 5 bag at 100, so 500.00 ETB');
  });
});
