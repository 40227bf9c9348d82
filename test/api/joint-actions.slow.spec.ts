import { eventually, moveClock, proposals, verdict, type Client } from '../support/harness/client';
import { contractCocoa, openCocoa } from '../support/scenes/cocoa';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { birr, evidence, found, kg, opening as purchaseOpening, type Village } from '../support/scenes/village';
import { ofAsset, pressInService, slot } from '../support/scenes/workshop';

test('The API lists joint actions of all kinds together, each with its available commands, tasks and monthly figures', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const assetId = await pressInService(village, { approval: 'REQUIRED' });
  const { coordinator } = village.by;
  const purchaseId: string = (await coordinator.does('openBulkPurchase', purchaseOpening(village), 'purchaseId'))
    .purchaseId;
  const enterpriseIds = village.members.map(({ enterpriseId }) => enterpriseId);
  await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  for (const { by } of village.members) by.token = coordinator.token;

  await step('are one list, newest first, that can be filtered by stage and title', async () => {
    const { by } = village.members[0]!;
    const list = async (only = '') =>
      (await by.ask(`{ jointActions(first: 10${only}) { nodes { __typename id title stage dueAt } } }`)).jointActions
        .nodes;
    const purchase = {
      __typename: 'BulkPurchase',
      id: purchaseId,
      title: 'Oilseed for spring',
      stage: 'GATHERING',
      dueAt: '2026-01-20T00:00:00.000Z',
    };
    const press = { __typename: 'SharedAsset', id: assetId, title: 'Filter press', stage: 'RUNNING', dueAt: null };
    expect(await list()).toEqual([purchase, press]);
    expect(await list(', stages: [RUNNING, SETTLING]')).toEqual([press]);
    expect(await list(', search: "OILSÉED"')).toEqual([purchase]);
    expect(await list(', start: "2026-01-01T00:00:00Z", end: "2026-02-01T00:00:00Z"')).toEqual([purchase, press]);
    expect(await list(', start: "2026-02-01T00:00:00Z"')).toEqual([]);
    expect(await list(', end: "2026-01-01T00:00:00Z"')).toEqual([]);
  });

  await step('list the viewer’s commands, each with its deadline or its refusal', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const query = `query ($id: ID!, $enterpriseId: ID) {
      node(id: $id) { ... on JointAction { viewerActions(enterpriseId: $enterpriseId) { command dueAt refusal { code remedy } } } }
    }`;
    const { viewerActions } = (await by.ask(query, { id: purchaseId, enterpriseId })).node;
    expect(viewerActions).toContainEqual({
      command: 'registerDemand',
      dueAt: '2026-01-20T00:00:00.000Z',
      refusal: null,
    });
    expect(viewerActions).toContainEqual({
      command: 'makeCommitment',
      dueAt: null,
      refusal: { code: 'NOT_AWARDED', remedy: 'WAIT' },
    });
  });

  await step('give tasks to the people that they wait for, until those are done', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const query = '{ me { associations { id } toDo { command dueAt enterprise { id } subject { id } } } }';
    const asked = { command: 'registerDemand', dueAt: '2026-01-20T00:00:00.000Z' };
    expect((await by.ask(query)).me).toEqual({
      associations: [{ id: 'village' }],
      toDo: [{ ...asked, enterprise: { id: enterpriseId }, subject: { id: purchaseId } }],
    });
    await by.does('registerDemand', { purchaseId, enterpriseId, quantity: kg(100), termsVersion: 1 });
    expect((await by.ask(query)).me.toDo).toEqual([]);
  });

  await step('have figures for each month', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const query = `query ($enterpriseId: ID) {
      figuresByMonth(enterpriseId: $enterpriseId, start: "2025-11-30T12:00:00Z", end: "2026-02-10T00:00:00Z") {
        asOf participation { actions } savings { basis }
      }
    }`;
    const { figuresByMonth } = await by.ask(query, { enterpriseId });
    // By the clock of Addis Ababa, which is three hours ahead.
    expect(figuresByMonth).toEqual([
      { asOf: '2025-11-30T21:00:00.000Z', participation: { actions: 0 }, savings: [] },
      { asOf: '2025-12-31T21:00:00.000Z', participation: { actions: 0 }, savings: [] },
      { asOf: '2026-01-31T21:00:00.000Z', participation: { actions: 1 }, savings: [] },
      { asOf: '2026-02-10T00:00:00.000Z', participation: { actions: 1 }, savings: [] },
    ]);
  });

  await step('quote a booking’s charge and free times before it is requested', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const { start, end } = slot(7, '09:00', '11:00');
    const quote = `quote(enterpriseId: "${enterpriseId}", start: "${start}", end: "${end}") {
      expectedCharge { amount } cutOffAt refusal { code } nextFreeSlots { start }
    }`;
    const asked = async () => (await by.ask(ofAsset(quote), { id: assetId })).sharedAsset.quote;
    const terms = { expectedCharge: { amount: '100.00' }, cutOffAt: '2026-01-06T18:00:00.000Z' };
    expect(await asked()).toEqual({ ...terms, refusal: null, nextFreeSlots: [] });
    await by.does('requestBooking', { assetId, enterpriseId, start, end });
    expect(await asked()).toMatchObject({ refusal: { code: 'SLOT_IS_YOURS' }, nextFreeSlots: [{}, {}, {}] });
    const free = `freeSpans(start: "${start}", end: "${slot(7, '09:00', '18:00').end}") { start end }`;
    const { freeSpans } = (await by.ask(ofAsset(free), { id: assetId })).sharedAsset;
    expect(freeSpans).toEqual([{ start: '2026-01-07T08:00:00.000Z', end: '2026-01-07T15:00:00.000Z' }]);
  });

  await step('are found by id, as is everything that they refer to', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const wish = { assetId, enterpriseId, ...slot(8, '09:00', '11:00') };
    const asked = await by.does('requestBooking', wish, `bookingId ${proposals}`);
    const names: Record<string, string> = {
      [purchaseId]: 'BulkPurchase',
      [assetId]: 'SharedAsset',
      [enterpriseId]: 'Enterprise',
      [village.clusterId]: 'Cluster',
      [village.supplierId]: 'Supplier',
      [asked.bookingId]: 'Booking',
      [asked.proposals[0].id]: 'Proposal',
    };
    for (const [id, __typename] of Object.entries(names))
      expect((await by.ask('query ($id: ID!) { node(id: $id) { __typename id } }', { id })).node).toEqual({
        __typename,
        id,
      });
    const proposal = 'query ($id: ID!) { node(id: $id) { ... on Proposal { subject { id } waitsFor { name } } } }';
    expect((await by.ask(proposal, { id: asked.proposals[0].id })).node.subject).toEqual({ id: asked.bookingId });
    expect((await by.ask('{ node(id: "nothing") { id } }')).node).toBeNull();
  });

  await step('include a sale, from promise to payout, which reopens when a payment bounces', async () => {
    const { coordinator, cashier, treasurer, verifier, inspector } = village.by;
    const look = async (fields: string, who = coordinator) =>
      (await who.ask(`query ($id: ID!) { jointSale(id: $id) { ${fields} } }`, { id: saleId })).jointSale;
    const saleId = await openCocoa(village);
    for (const { by, enterpriseId } of village.members)
      await by.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade: 'fermented', quantity: kg(500) }] });
    await contractCocoa(village, saleId);
    const { viewerActions } = await look('viewerActions { command refusal { code } }', inspector);
    expect(viewerActions).toContainEqual({ command: 'recordSaleDelivery', refusal: null });

    for (const { by, enterpriseId } of village.members) {
      const delivery = { saleId, enterpriseId, grade: 'fermented', quantity: kg(400), evidence };
      const weighed = { ...delivery, weighedAt: '2026-01-05T00:00:00Z' };
      await by.does('decide', verdict(await inspector.does('recordSaleDelivery', weighed, proposals)));
      coordinator.token = by.token;
    }
    const { parts } = await look('parts(first: 9) { nodes { deliveries { id } } }');
    const deliveries = parts.nodes.map((part: { deliveries: object[] }) => part.deliveries[0]).map(toDeliveryId);
    const { lotId } = await inspector.does('sendSaleLot', { saleId, reference: 'WB-1', deliveries }, 'lotId');
    await coordinator.does('recordSaleLotResult', { lotId, accepted: kg(800), evidence });
    await moveClock(server, '2026-03-02T00:00:00Z');

    const pays = async (kind: string, id: string, direction: string, amount: number) => {
      const payment = { party: { kind, id }, direction, amount: birr(amount), reference: 'Cocoa' };
      const payments = [{ ...payment, paidAt: '2026-03-02T00:00:00Z' }];
      const entered = await cashier.does('enterPayments', { payments }, proposals);
      await treasurer.does('decide', verdict(entered));
    };
    await pays('SUPPLIER', village.supplierId, 'IN', 2_400);
    const isAt = async (phase: string) =>
      expect(
        await eventually(
          () => look('phase'),
          (sale) => sale.phase === phase,
        ),
      ).toEqual({ phase });
    await isAt('PAID');
    await verifier.does('decide', verdict(await treasurer.does('shareSaleProceeds', { saleId }, proposals)));
    for (const { enterpriseId } of village.members) await pays('MEMBER', enterpriseId, 'OUT', 1_200);
    await isAt('CLOSED');

    const [{ by, enterpriseId }] = village.members as [(typeof village.members)[number]];
    by.token = verifier.token;
    const own = 'promised { value } lots { deliveries { quantity { value } } } part { share { due { amount } } }';
    expect(await look(`${own} parts(first: 9) { nodes { enterprise { id } } }`, by)).toEqual({
      promised: null,
      part: { share: { due: { amount: '1200.00' } } },
      lots: [{ deliveries: [{ quantity: { value: '400' } }] }],
      parts: { nodes: [{ enterprise: { id: enterpriseId } }] },
    });
    const gains = 'query ($id: ID!) { enterprise(id: $id) { savings { basis verified { saving { amount } } } } }';
    expect((await by.ask(gains, { id: enterpriseId })).enterprise.savings).toContainEqual({
      basis: 'GATE_PRICE',
      verified: { saving: { amount: '400.00' } },
    });

    const paid = `{ accountItems(first: 9, partyId: "${village.supplierId}") { nodes { id kind } } }`;
    const { nodes } = (await treasurer.ask(paid)).accountItems;
    const itemId = nodes.find(({ kind }: { kind: string }) => kind === 'PAYMENT_IN').id;
    const bounced = await cashier.does('reverseItem', { itemId, reason: 'It bounced.' }, proposals);
    await treasurer.does('decide', verdict(bounced));
    await isAt('DELIVERED');
  });

  await step('include a quality mark, whose public check shows a suspension and its end', async () => {
    const { coordinator, inspector, verifier } = village.by;
    const [{ by, enterpriseId }, other] = village.members as [Village['members'][number], Village['members'][number]];
    const criteria = { title: 'Pressed cold', requirements: 'Never above 50 °C.', years: 3, evidence };
    const { markId } = await coordinator.does('setUpQualityMark', criteria, 'markId');
    const application = { markId, enterpriseId, products: ['Niger oil'], criteriaVersion: 1 };
    expect(await by.isRefused('applyForMark', { ...application, criteriaVersion: 2 })).toBe('STALE_CRITERIA');
    await by.does('applyForMark', application);
    const audited = (who: Client, subject: string, passed: boolean) =>
      who.does(
        'recordMarkAudit',
        { markId, enterpriseId, subject, passed, findings: 'Measured.', evidence },
        proposals,
      );
    await coordinator.does('decide', verdict(await audited(inspector, 'APPLICATION', true)));

    const holders = 'holders(first: 9) { nodes { enterprise { id } code standing audits { findings } } }';
    const seenBy = async (who: Client) => {
      who.token = coordinator.token;
      return (await who.ask(`query ($id: ID!) { qualityMark(id: $id) { ${holders} } }`, { id: markId })).qualityMark
        .holders.nodes;
    };
    const [{ code }] = await seenBy(other.by);
    const licensed = { enterprise: { id: enterpriseId }, code, standing: 'VALID' };
    expect(await seenBy(other.by)).toEqual([{ ...licensed, audits: null }]);
    expect(await seenBy(by)).toEqual([{ ...licensed, audits: [{ findings: 'Measured.' }] }]);

    const fault = await audited(inspector, 'LICENCE', false);
    expect(await coordinator.isRefused('decide', verdict(fault))).toBe('NOTICE_RUNS');
    await moveClock(server, '2026-03-16T00:00:00Z');
    await coordinator.does('decide', verdict(fault));
    await moveClock(server, '2026-03-20T00:00:00Z');
    await coordinator.does('decide', verdict(await audited(verifier, 'LICENCE', true)));
    await seenBy(by);

    const check = (path: string) => fetch(`${server.url}/marks/${path}`);
    const answer = await check(code);
    expect(answer.headers.get('cache-control')).toBe('public, max-age=300');
    expect(await answer.json()).toMatchObject({
      mark: 'Pressed cold',
      givenBy: 'Village',
      requirements: 'Never above 50 °C.',
      holder: 'Presser 0',
      products: ['Niger oil'],
      standing: 'VALID',
    });
    const page = await fetch(`${server.url}/marks/${code}`, {
      headers: { accept: 'text/html', 'accept-language': 'fr' },
    });
    expect([page.status, page.headers.get('cache-control')]).toEqual([200, 'no-cache']);
    expect(page.headers.get('vary')).toContain('accept-language');
    expect(await page.text()).toMatch(/<html lang="fr".*Pressed cold.*valable.*Presser 0.*Niger oil/s);
    const then = await fetch(`${server.url}/marks/${code}?at=2026-03-10`, { headers: { accept: 'text/html' } });
    expect(await then.text()).toMatch(/On 10 March.* it is.*<a href="\?language=en">See its status today/s);
    const atNight = await fetch(`${server.url}/marks/${code}?at=2026-03-09T22:00Z`, {
      headers: { accept: 'text/html' },
    });
    expect(await atNight.text()).toContain('On 10 March');
    const nothing = await fetch(`${server.url}/marks/NONE`, { headers: { accept: 'text/html' } });
    expect([nothing.status, nothing.headers.get('cache-control')]).toEqual([404, 'no-store']);
    expect(await nothing.text()).toContain('There is no licence with this code');
    const stood = async (day: string) =>
      ((await (await check(`${code}?at=${day}`)).json()) as { standing: string }).standing;
    expect([await stood('2026-03-10'), await stood('2026-03-17')]).toEqual(['VALID', 'SUSPENDED']);
    const wrong = ['ABCDEF012345', `${code}?at=2025-01-01`, `${code}?at=2027-01-01`, `${code}?at=soon`];
    expect(await Promise.all(wrong.map(async (path) => (await check(path)).status))).toEqual([404, 404, 400, 400]);
  });
});

const toDeliveryId = ({ id: deliveryId }: { readonly id: string }) => ({ deliveryId });
