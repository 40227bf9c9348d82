// The two screens of docs/feed-and-dashboard.md, with the documents of that page.
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { sumBy } from 'es-toolkit';
import { upload, villageWithSecrets } from '../security/permissions/secrets';
import { markers } from '../security/permissions/markers';
import { caughtUp } from '../support/harness/caught-up';
import { eventually, type Client } from '../support/harness/client';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { cheeseDelivered } from '../support/scenes/cheese';
import { flour } from '../support/scenes/flour';
import { birr, evidence, found, kg, opening } from '../support/scenes/village';
import { Listener } from './live/listener';

const manual = readFileSync('docs/feed-and-dashboard.md', 'utf8');
const [feed, myHistory, dashboard] = [...manual.matchAll(/```graphql\n(.*?)```/gs)].map(([, text]) => text!);

type Entry = Record<string, string>;

const list = async (client: Client, args = ''): Promise<Entry[]> =>
  (await client.ask(`{ jointActions(first: 100 ${args}) { nodes { __typename id title actionKind openedAt } } }`))
    .jointActions.nodes;

test('A developer builds a live, paged and filtered feed, a member’s history and a dashboard', async () => {
  const server = await SpawnedServer.here(freshDirectory(), { JOINTLY_WORK_PER_PERSON: '1000000' });
  afterTest(() => server.discard());
  const { village, readers, purchaseId } = await villageWithSecrets(server);
  const { coordinator } = village.by;
  const [owner, rival] = village.members;
  await caughtUp(server);

  async function listen(subject: string, variables: Record<string, unknown> = { first: 3 }, document = feed!) {
    const listener = new Listener(server.url, await server.token(subject), 'village');
    afterTest(() => listener.close());
    return listener.subscribe(document, variables);
  }

  await step('gets the kind and the opening time of each joint action, also of a machine and a record', async () => {
    const actions = await list(coordinator);
    const pairs = new Set(actions.map(({ __typename, actionKind }) => `${__typename} ${actionKind}`));
    expect([...pairs].sort()).toEqual([
      'BulkPurchase BULK_PURCHASE',
      'Campaign CAMPAIGN',
      'OrderRound ORDER_ROUND',
      'RecordedAction BULK_PURCHASE',
      'SharedAsset SHARED_ASSET',
    ]);
    expect(actions.filter(({ openedAt }) => !openedAt!.startsWith('2026-01-05'))).toEqual([]);
  });

  await step('filters by each kind of `byKind` in both spellings, and by a type as before', async () => {
    const all = await list(coordinator);
    for (const kind of ['BULK_PURCHASE', 'ORDER_ROUND', 'SHARED_ASSET', 'CONSORTIUM', 'JOINT_SALE', 'CAMPAIGN']) {
      const ofKind = all.filter(({ actionKind }) => actionKind === kind);
      expect(await list(coordinator, `actionKinds: [${kind}]`)).toEqual(ofKind);
      expect(await list(coordinator, `types: ["${kind}"]`)).toEqual(ofKind);
    }
    const purchases = all.filter(({ __typename }) => __typename === 'BulkPurchase');
    expect(await list(coordinator, 'types: ["BulkPurchase"]')).toEqual(purchases);
    expect(await list(coordinator, 'actionKinds: [BULK_PURCHASE], withoutRecords: true')).toEqual(purchases);
    const { results } = await coordinator.ask('{ results { byAction { kind action { actionKind } } } }');
    expect(results.byAction.length).toBeGreaterThan(1);
    for (const { kind, action } of results.byAction) expect(action.actionKind).toBe(kind);
  });

  await step('pays for the page that a variable asks for, and is refused only a page that is too large', async () => {
    const query = 'query ($n: Int) { jointActions(first: $n) { nodes { id title stage dueSteps { command } } } }';
    for (const n of [1, 20, 50]) expect((await coordinator.ask(query, { n })).jointActions.nodes).not.toEqual([]);
    const { body } = await coordinator.send(query, { n: 100 });
    expect(body.errors).toMatchObject([{ extensions: { code: 'GRAPHQL_VALIDATION_FAILED' } }]);
    const live = query.replace('query', 'subscription').replace('jointActions', 'jointActionsChanged');
    expect((await (await listen('coordinator@village', { n: 1 }, live)).message()).nodes).toHaveLength(1);
    expect((await (await listen('coordinator@village', { n: 100 }, live)).ending()).message).toMatch(/could cost/);
  });

  await step('filters a subscription by a date, and is told of a date that does not exist', async () => {
    const query = 'subscription ($end: DateTime) { jointActionsChanged(first: 9, end: $end) { totalCount } }';
    const until = (end: string) => listen('delegate1@village', { end }, query);
    const { length } = await list(rival!.by, 'end: "2026-01-03"');
    expect(length).toBeGreaterThan(0);
    expect(await (await until('2026-01-03')).message()).toEqual({ totalCount: length });
    expect((await (await until('2026-02-30')).ending()).message).toMatch(/A DateTime is/);
  });

  await step('is told of an unknown value in a subscription’s filter', async () => {
    const query = 'subscription { jointActionsChanged(first: 9, types: ["Purchase"]) { totalCount } }';
    const heard = await listen('coordinator@village', {}, query);
    expect(await heard.message()).toEqual({ totalCount: 0 });
    expect(heard.extensions.unknownValues).toMatchObject([{ argument: 'types', value: 'Purchase' }]);
  });

  await step('hears of a new joint action only as far as the list would show it, and nothing of a rival', async () => {
    const officer = await listen('coordinator@village');
    const member = await listen('delegate0@village');
    const former = await listen('delegate3@village', { first: 1 });
    for (const heard of [officer, member, former]) await heard.message();
    const startsWith = (title: string) => (page: { nodes: Entry[] }) => page.nodes[0]?.['title'] === title;
    await coordinator.does('recordJointAction', flour(village, { title: 'Not approved', happenedAt: '2026-01-02' }));
    await officer.message(startsWith('Not approved'));
    const demand = { purchaseId, enterpriseId: rival!.enterpriseId, termsVersion: 1, quantity: kg(777) };
    await rival!.by.does('registerDemand', demand);
    // Several beats, on which a message would have been sent.
    await pause(1_000);
    await coordinator.does('openBulkPurchase', { ...opening(village), title: 'Sacks' });
    const page = await member.message(startsWith('Sacks'));
    await pause(1_000);
    expect(page.totalCount).toBe((await list(owner!.by)).length);
    expect(member.messages).toHaveLength(2);
    expect(former.messages).toHaveLength(1);
    expect(former.messages[0].nodes).toHaveLength(1);
  });

  await step('shows a member its own entries in an action, with nothing that tells of others', async () => {
    const { node } = await owner!.by.ask(myHistory!, { id: purchaseId });
    expect(node.myHistory.nodes.map(({ summary }: Entry) => summary)).toEqual([
      'Almaz invited Presser 0 to the purchase.',
      `Presser 0 asked for ${markers['a demand']} kg.`,
    ]);
    const all = '{ jointActions(first: 50) { nodes { myHistory(first: 1) { edges { cursor node { summary } } } } } }';
    const { jointActions } = await rival!.by.ask(all);
    const edges = jointActions.nodes.flatMap((action: { myHistory: { edges: Entry[] } }) => action.myHistory.edges);
    expect(edges.length).toBeGreaterThan(2);
    // Each history begins with the same cursor, so a cursor is no number of the log.
    expect(new Set(edges.map(({ cursor }: Entry) => cursor)).size).toBe(1);
    for (const { id } of await list(rival!.by)) {
      const { node: action } = await rival!.by.ask(myHistory!, { id });
      expect(JSON.stringify(action.myHistory)).not.toMatch(/Presser [02-4]/);
    }
  });

  await step('gives that history to nobody else, and tells a member where to find it', async () => {
    const ofOwner = `{ bulkPurchase(id: "${purchaseId}") { myHistory(first: 9, enterpriseId: "${owner!.enterpriseId}") { totalCount } } }`;
    for (const [who, reader] of Object.entries(readers)) {
      const history = (await reader.ask(ofOwner)).bulkPurchase?.myHistory ?? null;
      expect([who, history]).toEqual([who, who === 'owner' ? { totalCount: 2 } : null]);
    }
    const { body } = await owner!.by.send(`{ logEntries(first: 9, aboutId: "${purchaseId}") { totalCount } }`);
    expect(body.extensions.withheld[0].message).toMatch(/myHistory/);
  });

  await step('gets quarters that equal one question for each, in the association’s time zone', async () => {
    // The last day of one quarter, and the first of the next.
    for (const [happenedAt, amount] of [
      ['2025-09-30', birr(400)],
      ['2025-10-01', birr(450)],
    ] as const) {
      const evidence = await upload(server, 'coordinator', `The bill of ${happenedAt}`);
      await coordinator.doesApproved(
        'recordJointAction',
        flour(village, { happenedAt, comparedAt: happenedAt, amount, evidence }),
      );
    }
    for (const [client, enterpriseId] of [[coordinator], [owner!.by, owner!.enterpriseId]] as const) {
      const ask = async (from: string, until: string) =>
        (await client.ask(dashboard!, { from, until, enterpriseId })).results;
      const { total, byQuarter } = await ask('2025-08-15', '2026-01-31');
      expect(byQuarter).toEqual([
        { startsAt: '2025-08-14T21:00:00.000Z', ...(await ask('2025-08-15', '2025-09-30')).total },
        { startsAt: '2025-09-30T21:00:00.000Z', ...(await ask('2025-10-01', '2025-12-31')).total },
        { startsAt: '2025-12-31T21:00:00.000Z', ...(await ask('2026-01-01', '2026-01-31')).total },
      ]);
      const savings: number[] = byQuarter.map(({ saved }: { saved: Entry }) => Number(saved['amount']));
      expect(savings.slice(0, 2)).not.toContain(0);
      expect(sumBy(savings, Number)).toBeCloseTo(Number(total.saved.amount));
    }
  });
});

test('A member’s history has each bill once, and does not change when an order moves between its competitors', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { by, members, supplierId } = village;
  // The third member orders nothing.
  const purchaseId = await cheeseDelivered(server, { ...village, members: members.slice(0, 2) });
  const invoice = (goods: number) => ({
    purchaseId,
    supplierId,
    number: '1',
    lines: [{ kind: 'GOODS', amount: birr(goods) }],
    evidence,
  });
  const read = async (member: number): Promise<{ summary: string; owed: Entry | null }[]> => {
    await caughtUp(server);
    const query = `{ bulkPurchase(id: "${purchaseId}") { myHistory(first: 50) { nodes { summary owed { amount } } } } }`;
    return (await members[member]!.by.ask(query)).bulkPurchase.myHistory.nodes;
  };
  const readBills = (member: number, count: number) =>
    eventually(
      async () => (await read(member)).filter(({ owed }) => owed),
      (bills) => bills.length >= count,
    );

  const { invoiceId } = await by.treasurer.does('recordInvoice', invoice(100), 'invoiceId');
  expect(await readBills(0, 1)).toEqual([
    { summary: expect.stringMatching(/50\.00 ETB.* 2026-03-\d\d \d\d:\d\d/), owed: { amount: '50.00' } },
  ]);
  await by.treasurer.doesApproved('recordInvoice', { ...invoice(98), corrects: invoiceId });
  expect((await readBills(0, 3)).map(({ owed }) => owed!['amount']).sort()).toEqual(['-50.00', '49.00', '50.00']);
  const before = await read(0);
  expect(JSON.stringify(before)).not.toContain('settled');

  await readBills(1, 3);
  const move = { fromEnterpriseId: members[1]!.enterpriseId, enterpriseId: members[2]!.enterpriseId, quantity: kg(2) };
  const terms = { termsVersion: 1, maximumLandedUnitPrice: birr(11), evidence };
  await by.coordinator.doesApproved('movePurchaseOrder', { purchaseId, ...move, ...terms });
  await readBills(2, 1);
  expect(await read(0)).toEqual(before);
  expect(JSON.stringify(await read(2))).toMatch(/moved from another member to Presser 2/);
});
