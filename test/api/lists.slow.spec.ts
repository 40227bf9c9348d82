import { sortBy } from 'es-toolkit';
import { eventually, moveClock, proposals, verdict, type Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { demanded } from '../support/scenes/tender';
import { birr, evidence, found, kg, opening } from '../support/scenes/village';
import { caughtUp } from '../support/harness/caught-up';
import { agreed, opened } from '../support/scenes/mill';

test('An API client can page through lists, sort them and filter them', async () => {
  /** The members buy 100, 200 and 300 kg at 1 birr, and get their bills. */
  async function billed(): Promise<void> {
    const { by, members, supplierId } = village;
    const price = { tiers: [{ from: '1', unitPrice: birr(1) }], charges: [], expiresAt: '2026-03-01T00:00:00Z' };
    const { offerId } = await by.coordinator.does(
      'recordOffer',
      { purchaseId, supplierId, ...price, evidence },
      'offerId',
    );
    const award = await by.coordinator.does('awardDirectly', { offerId, reason: 'It is the only one.' }, proposals);
    await by.approver.does('decide', verdict(award));
    for (const [n, { by: member, enterpriseId }] of members.entries()) {
      const bound = { quantity: kg((n + 1) * 100), maximumLandedUnitPrice: birr(2), termsVersion: 1 };
      await member.does('makeCommitment', { purchaseId, enterpriseId, ...bound });
    }
    await by.coordinator.does('confirmPurchase', { purchaseId });
    const { deliveryId } = await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(600) }, 'deliveryId');
    await by.inspector.does('inspectDelivery', { deliveryId, accepted: kg(600), rejected: kg(0) });
    const lines = [{ kind: 'GOODS', amount: birr(600) }];
    await treasurer.does('recordInvoice', { purchaseId, supplierId, number: '1', lines, evidence });
    await eventually(
      () => page('accountItems', 'first: 9, kinds: [CHARGE]', 'id'),
      ({ values }) => values.length === 3,
    );
  }

  const page = async (list: string, args: string, field: string) => {
    const info = 'pageInfo { hasNextPage hasPreviousPage startCursor endCursor }';
    const { nodes, pageInfo } = (await treasurer.ask(`{ ${list}(${args}) { nodes { ${field} } ${info} } }`))[list];
    return { values: nodes.flatMap(Object.values) as unknown[], ...pageInfo };
  };

  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { coordinator } = village.by;
  const treasurer = village.by.treasurer;
  await coordinator.doesApproved('correctEntry', { id: village.members[0]!.enterpriseId, name: 'Zebra' });
  const purchaseId = await demanded(village);
  await billed();
  for (const title of ['Évian', 'Bags']) await coordinator.does('openBulkPurchase', { ...opening(village), title });
  treasurer.token = coordinator.token;

  for (const [list, args] of [
    ['enterprises', ''],
    ['enterprises', 'byName: true'],
    ['enterprises', 'search: "presser"'],
    ['enterprises', 'orderBy: OWED, descending: true'],
    ['enterprises', 'orderBy: RELIABILITY'],
    ['enterprises', 'orderBy: TOOK_PART'],
    ['enterprises', 'orderBy: SAVED'],
    ['bulkPurchases', ''],
    ['jointActions', ''],
    ['jointActions', 'orderBy: OPENED'],
    ['jointActions', 'orderBy: DUE'],
    ['accountItems', ''],
    ['accountItems', 'orderBy: PARTY, descending: true'],
    ['accountItems', 'orderBy: DUE'],
    ['allProposals', 'statuses: [ACCEPTED]'],
  ] as const)
    await step(`gets the same ${list} from the end as from the start, one by one (${args})`, async () => {
      const { values: ids } = await page(list, `first: 100 ${args}`, 'id');
      const forward: unknown[] = [];
      let after = '';
      for (;;) {
        const next = await page(list, `first: 1 ${after} ${args}`, 'id');
        expect(next.hasPreviousPage).toBe(forward.length > 0);
        forward.push(...next.values);
        if (!next.hasNextPage) break;
        after = `after: "${next.endCursor}"`;
      }
      const backward: unknown[] = [];
      let before = '';
      for (;;) {
        const previous = await page(list, `last: 2 ${before} ${args}`, 'id');
        expect(previous.hasNextPage).toBe(backward.length > 0);
        backward.unshift(...previous.values);
        if (!previous.hasPreviousPage) break;
        before = `before: "${previous.startCursor}"`;
      }
      expect(ids.length).toBeGreaterThan(1);
      expect({ forward, backward }).toEqual({ forward: ids, backward: ids });
    });

  await step('gets what lies between two cursors', async () => {
    const { startCursor, endCursor } = await page('jointActions', 'first: 3', 'title');
    const between = await page('jointActions', `first: 3, after: "${startCursor}", before: "${endCursor}"`, 'title');
    expect(between.values).toEqual(['Évian']);
  });

  await step('sorts by title and by name, and continues from a cursor in an earlier release’s format', async () => {
    expect((await page('jointActions', 'first: 9, orderBy: TITLE', 'title')).values).toEqual([
      'Bags',
      'Évian',
      'Oilseed for spring',
    ]);
    expect((await page('jointActions', 'first: 9, orderBy: OPENED', 'title')).values).toEqual([
      'Oilseed for spring',
      'Évian',
      'Bags',
    ]);
    const { endCursor } = await page('enterprises', 'first: 2', 'name');
    const rest = await page('enterprises', `first: 9, byName: true, after: "${endCursor}"`, 'name');
    expect(rest.values).toEqual(['Presser 2', 'Zebra']);
  });

  await step('gets a purchase’s participants by name, page by page, and as a member only its own', async () => {
    const partsFor = async (client: Client, args: string) => {
      const list = `participants(orderBy: NAME, ${args}) { nodes { enterprise { name } } pageInfo { endCursor } }`;
      const { bulkPurchase } = await client.ask(`{ bulkPurchase(id: "${purchaseId}") { ${list} } }`);
      const { nodes, pageInfo } = bulkPurchase.participants;
      return [
        nodes.map((participant: { enterprise: { name: string } }) => participant.enterprise.name),
        pageInfo.endCursor,
      ];
    };
    const [names, cursor] = await partsFor(treasurer, 'first: 2');
    expect(names).toEqual(['Presser 1', 'Presser 2']);
    expect((await partsFor(treasurer, `first: 2, after: "${cursor}"`))[0]).toEqual(['Zebra']);
    expect((await partsFor(village.members[0]!.by, 'first: 9'))[0]).toEqual(['Zebra']);
  });

  await step('finds who owes most, and who is late', async () => {
    const fields = 'name owed { open { amount } overdue { amount } }';
    const owed = (open: string, overdue: string) => ({ open: { amount: open }, overdue: { amount: overdue } });
    const { values } = await page('enterprises', 'first: 2, only: OWING, orderBy: OWED, descending: true', fields);
    expect(values).toEqual(['Presser 2', owed('300.00', '0.00'), 'Presser 1', owed('200.00', '0.00')]);
    expect((await page('enterprises', 'first: 9, only: OVERDUE', 'name')).values).toEqual([]);
    // All three ordered, but nobody has paid yet.
    expect((await page('enterprises', 'first: 9, only: NOT_TAKEN_PART', 'name')).values).toHaveLength(3);
    await moveClock(server, '2026-06-01T00:00:00.000Z');
    expect((await page('enterprises', 'first: 1, only: OVERDUE', fields)).values).toEqual([
      'Zebra',
      owed('100.00', '100.00'),
    ]);
    const late = await page(
      'accountItems',
      'last: 1, overdue: true, inFavourOf: ASSOCIATION, orderBy: OPEN',
      'open { amount }',
    );
    expect(late.values).toEqual([{ amount: '300.00' }]);
  });

  await step('is refused as a member to sort or filter by the figures of competitors', async () => {
    const { by } = village.members[1]!;
    for (const args of [
      'orderBy: OWED',
      'orderBy: TOOK_PART',
      'orderBy: SAVED',
      'orderBy: RELIABILITY',
      'only: OWING',
    ]) {
      const { body } = await by.send(`{ enterprises(first: 9, ${args}) { totalCount } }`);
      expect([body.data, JSON.stringify(body)]).toEqual([{ enterprises: null }, expect.stringContaining('FORBIDDEN')]);
    }
    const { enterprises } = await by.ask('{ enterprises(first: 9) { nodes { owed { open { amount } } } } }');
    expect(enterprises.nodes).toEqual([{ owed: null }, { owed: { open: { amount: '200.00' } } }, { owed: null }]);
  });

  await step('gets the results of a period as a treasurer, and not as a member or an inspector', async () => {
    const query = '{ results(start: "2026-01-01T00:00:00Z", end: "2026-07-01T00:00:00Z") { tookPart { k n } } }';
    expect(await treasurer.ask(query)).toEqual({ results: { tookPart: { k: 0, n: 3 } } });
    for (const by of [village.members[1]!.by, village.by.inspector]) {
      const { body } = await by.send(query);
      expect([body.data, JSON.stringify(body)]).toEqual([{ results: null }, expect.stringContaining('FORBIDDEN')]);
    }
  });

  await step('gets a member’s bills from its enterprise, and none of a competitor', async () => {
    const [one, other] = village.members as [(typeof village.members)[0], (typeof village.members)[0]];
    const { me, myObligations, enterprise } = await one.by.ask(`{
      me { enterprises { bills { id open { amount } payTo { number } } } } myObligations { id }
      enterprise(id: "${other.enterpriseId}") { bills { id } baskets { id } }
    }`);
    expect(me.enterprises).toEqual([{ bills: [{ ...myObligations[0], open: { amount: '100.00' }, payTo: null }] }]);
    expect(enterprise).toEqual({ bills: null, baskets: null });
  });

  await step('gets the same from each successor as from the deprecated field', async () => {
    const partyId = `partyId: "${village.members[0]!.enterpriseId}", first: 9`;
    const time = '"2099-01-01T00:00:00Z"';
    for (const [before, now] of [
      [`openItems(asOf: ${time}) { id }`, `accountItems(first: 9, asOf: ${time}, orderBy: DUE) { nodes { id } }`],
      [
        `openItems(periodEndsAt: ${time}) { id }`,
        `accountItems(first: 9, openAt: ${time}, orderBy: DUE) { nodes { id } }`,
      ],
      ['allProposals(first: 99, statuses: [ACCEPTED]) { nodes { id } }', 'proposals(statuses: [ACCEPTED]) { id }'],
      ['allProposals(first: 99, mine: true) { nodes { id } }', 'proposals(mine: true) { id }'],
      [
        `memberStatement(${partyId}, byDate: true, latestFirst: true) { nodes { at } }`,
        `memberStatement(${partyId}, orderBy: DATE, descending: true) { nodes { at } }`,
      ],
    ]) {
      const { a, b } = await coordinator.ask(`{ a: ${before} b: ${now} }`);
      // Items with the same due date may come in another order.
      const [then, found] = [a, b].map((list) =>
        now!.includes('DUE')
          ? sortBy<object>(list.nodes ?? list, [(entry) => JSON.stringify(entry)])
          : (list.nodes ?? list),
      );
      expect([now, found]).toEqual([now, then]);
      expect(found).not.toEqual([]);
    }
    const { body } = await treasurer.send(`{ accountItems(first: 9, asOf: ${time}, open: false) { nodes { id } } }`);
    expect(body.errors[0].message).toBe('Give either asOf or openAt, and no other filter than book.');
  });

  await step('pages a plain list', async () => {
    const list = (args: string) => `proposals(statuses: [ACCEPTED], ${args}) { id }`;
    const { all, second } = await coordinator.ask(`{ all: ${list('first: 9')} second: ${list('first: 2, skip: 2')} }`);
    expect([all.length > 4, second]).toEqual([true, all.slice(2, 4)]);
  });

  await step('is told which cursor is wrong, whatever the order', async () => {
    for (const order of ['', 'orderBy: RECORDED, descending: true', 'orderBy: DUE'])
      for (const [size, cursor] of [
        ['first', 'after'],
        ['last', 'before'],
      ]) {
        const { body } = await treasurer.send(`{ accountItems(${size}: 1, ${cursor}: "x" ${order}) { totalCount } }`);
        expect(body.errors[0].message).toBe(`${cursor} must be a cursor of this list.`);
      }
  });

  await step('gets an error if it gives neither first nor last', async () => {
    const { body } = await treasurer.send('{ clusters { totalCount } }');
    expect(body.errors[0].message).toBe('Give first or last, from 1 to 100.');
  });
});

test('A list by name goes on after a member who has left it since the last page', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  async function setBasket(place: number, lines: readonly object[]): Promise<void> {
    const { by, enterpriseId } = village.members[place]!;
    await by.does('setBasket', { roundId, enterpriseId, lines });
    await caughtUp(server);
  }
  async function readPage(status: string, after?: string) {
    const query = `query ($after: String) { orderRound(id: "${roundId}") {
      baskets(first: 1, orderBy: NAME, status: ${status}, after: $after) {
        nodes { enterprise { name } } pageInfo { endCursor }
      }
    } }`;
    return (await village.by.coordinator.ask(query, { after })).orderRound.baskets;
  }

  const ways = [
    { status: 'NO_ANSWER', linesToLeave: [{ article: 'S1', quantity: '10' }] },
    { status: 'FILLED', linesToLeave: [] },
  ];
  for (const { status, linesToLeave } of ways) {
    const { pageInfo } = await readPage(status);
    await setBasket(0, linesToLeave);
    const rest = [{ enterprise: { name: 'Presser 1' } }];
    expect((await readPage(status)).nodes).toEqual(rest);
    expect((await readPage(status, pageInfo.endCursor)).nodes).toEqual(rest);
    await setBasket(1, linesToLeave);
  }
});
