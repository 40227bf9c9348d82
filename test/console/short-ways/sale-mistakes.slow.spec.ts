import { readFileSync } from 'node:fs';
import { caughtUp } from '../../support/harness/caught-up';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { openTask, paper, send, signIn, type Page } from '../driver';
import { fill } from '../records/record-form';

async function start() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const promise = async (saleId: string) => {
    for (const { by, enterpriseId } of village.members.slice(0, 3))
      await by.does('promiseToSell', { saleId, enterpriseId, promised: [{ grade: 'Standard', quantity: kg(100) }] });
  };
  return { server, village, promise };
}

test('Officers mend each step of a sale to a known buyer, and do the sale again', async () => {
  const { server, village, promise } = await start();
  const [coordinator, treasurer] = await signIn(server, village, [village.by.coordinator, village.by.treasurer]);
  let saleId = '';
  const read = async (page: Page) => {
    await caughtUp(server);
    await page.goto(`${server.url}/village/sales/${saleId}`);
    return page.getByRole('main').innerText();
  };
  const valueOf = (label: string) =>
    coordinator
      .getByLabel(new RegExp(`^${label}`))
      .first()
      .inputValue();
  const repeat = async (name = 'Do this again') => {
    const link = coordinator.getByRole('link', { name, includeHidden: true });
    await coordinator.goto(`${server.url}${await link.getAttribute('href')}`);
    return Promise.all(
      ['Product', 'Buyer pays', 'Grade 2', 'Date of the traders', 'Last day for promises'].map(valueOf),
    );
  };

  await step('it is opened for a new buyer and two grades', async () => {
    await coordinator.goto(`${server.url}/village/sales/new`);
    await coordinator.locator('[name=supplierName]').fill('Exporter');
    await coordinator.getByText('Grades, lots, advance').click();
    await fill(coordinator, { Product: 'Cocoa', Target: '600', Unit: 'kg', 'Buyer pays': '10', 'Traders pay': '8' });
    await coordinator.getByText('Several grades').click();
    await fill(coordinator.getByRole('group', { name: 'Another grade' }).first(), {
      Grade: 'Fine',
      Buyer: '12',
      Traders: '9',
    });
    await send(coordinator, 'Create sale', {
      'Last day for promises': '2026-01-08',
      'Last day for deliveries': '2026-01-20',
    });
    [saleId] = /sale_\w+/.exec(coordinator.url())!;
  });

  await step('members get more time, and the approver is warned of too few promises', async () => {
    await moveClock(server, '2026-01-09T08:00:00Z');
    expect(await read(coordinator)).toContain('Nobody promised goods');
    await coordinator.getByRole('link', { name: /^Move/ }).click();
    await send(coordinator, 'Save correction', { 'Last day for promises': '2026-01-10' });
    await promise(saleId);
    await read(coordinator);
    const phoneLink = coordinator.getByRole('link', { name: /phone/, includeHidden: true }).first();
    await coordinator.goto(`${server.url}${await phoneLink.getAttribute('href')}`);
    await fill(coordinator.getByRole('group', { name: 'Presser 3' }), { Standard: '1000' });
    await coordinator.getByRole('button', { name: 'Send for confirmation' }).click();
    await coordinator.getByLabel('Yes, this quantity is right').check();
    await send(coordinator, 'Send for confirmation');
    await moveClock(server, '2026-01-11T08:00:00Z');
    expect((await village.by.coordinator.ask('{ me { toDo { command } } }')).me.toDo).not.toContainEqual({
      command: 'promiseToSell',
    });
    const [waiting] = (await village.by.treasurer.ask('{ proposals { id } }')).proposals;
    await village.by.treasurer.does('decide', {
      decisions: [{ proposalId: waiting.id, verdict: 'AGAINST', reason: 'Too much.' }],
    });
    expect(await read(treasurer)).toMatch(/less than the target[^]*the saving will be an estimate/);
    await send(treasurer, 'Reject request', { Why: 'Ask the buyer first.' });
    for (const label of ['Correct the buyer’s prices', 'Correct the traders’ prices']) {
      await openTask(coordinator, 'Correct the prices');
      await coordinator.getByRole('link', { name: label }).click();
      expect(await valueOf('Standard')).toMatch(label.includes('buyer') ? '10' : '8');
    }
    expect(await read(coordinator)).toContain('Ask the buyer first.');
    const { jointSale } = await village.members[0]!.by.ask(`{ jointSale(id: "${saleId}") { rejectionReason } }`);
    expect(jointSale.rejectionReason).toBeNull();
    await send(coordinator, 'Send for approval');
    expect(await read(treasurer)).not.toContain('prices were rejected');
    await send(treasurer, 'Approve');
  });

  await step('a late sheet asks for its day, and for who gets a cost', async () => {
    await moveClock(server, '2026-01-25T08:00:00Z');
    await read(coordinator);
    expect(await valueOf('Day on which')).toBe('');
    await fill(coordinator, {
      'Day on which': '2026-01-19',
      'Presser 0': '190',
      'Presser 1': '0',
      'What for': 'Fee',
      Amount: '30',
    });
    await coordinator.getByText('Goods without a promise').click();
    const furtherRow = coordinator.getByRole('group', { name: 'Further delivery' }).first();
    await furtherRow.getByLabel('Member').selectOption({ label: 'Presser 3' });
    await fill(furtherRow, { Weight: '50' });
    await coordinator.getByText('Add a carrier').click();
    await fill(coordinator, { Name: 'Fast Lorries' });
    await coordinator.getByRole('button', { name: 'Add supplier' }).click();
    expect([await valueOf('Presser 0'), await valueOf('Who gets')]).toEqual([
      '190',
      expect.stringMatching(/^supplier_/),
    ]);
    await coordinator.getByLabel('Who gets this money').first().selectOption({ label: '–' });
    await coordinator.getByLabel('Weighing sheet').setInputFiles({ ...paper, buffer: Buffer.from('%PDF-1.7 sheet') });
    await coordinator.getByRole('button', { name: 'Send for approval' }).click();
    expect(await coordinator.locator('#why').innerText()).toContain('This row is not complete');
    await coordinator.getByLabel('Who gets this money').first().selectOption({ label: 'The association' });
    await send(coordinator, 'Send for approval');
  });

  await step('a rejected sheet is sent again without typing the rest', async () => {
    expect(await read(coordinator)).toMatch(/190\skg, Promised: 100/);
    expect(await read(treasurer)).toMatch(/nobody was forgotten[^]*Presser 2/);
    await send(treasurer, 'Reject request', { Why: 'The sheet says 100.' });
    expect(await read(coordinator)).toContain('The sheet says 100.');
    await send(coordinator, 'Send for approval', { 'Presser 0': '100' });
    const seenByMember = await village.members[0]!.by.ask(
      `{ jointSale(id: "${saleId}") { unconfirmedSheet { status } proposals { id } } }`,
    );
    expect(seenByMember.jointSale).toEqual({ unconfirmedSheet: null, proposals: [] });
    await openTask(treasurer, 'Cocoa');
    await send(treasurer, 'Approve and bill the buyer', { Accepted: '140' });
    expect(await read(coordinator)).toMatch(/1,400\.00[^]*150 kg[^]*30\.00/);
  });

  await step('"Do this again" copies the figures, but no date', async () => {
    expect(await repeat()).toEqual(['Cocoa', '10', 'Fine', '', '']);
    const rows = village.members.map(({ enterpriseId }) => ({ enterpriseId, quantity: '10' }));
    const past = {
      kind: 'SALE',
      title: 'Oil',
      unit: 'kg',
      happenedAt: '2025-12-01T00:00:00Z',
      amount: birr(500),
      rows,
    };
    const input = { ...past, supplierId: village.supplierId, settlement: 'OUTSIDE' };
    const recorded = await village.by.coordinator.does('recordJointAction', input, `recordId ${proposals}`);
    await village.by.treasurer.does('decide', verdict(recorded));
    await caughtUp(server);
    await coordinator.goto(`${server.url}/village/recorded/${recorded['recordId']}`);
    expect(await repeat('Start a sale like this')).toEqual(['Oil', '12.5', '', '', '']);
  });
});

test('A new sale can’t be sent until its buyer is named', async () => {
  const { server, village } = await start();
  const [page] = await signIn(server, village, [village.by.coordinator]);
  await page.goto(`${server.url}/village/sales/new`);
  await fill(page, { Product: 'Cocoa', Target: '600', Unit: 'kg', 'Buyer pays': '10', 'Traders pay': '8' });
  await fill(page, { 'Last day for promises': '2026-01-08', 'Last day for deliveries': '2026-01-20' });
  await page.getByLabel('Document with the buyer’s').setInputFiles(paper);
  await expect(page.getByRole('button', { name: 'Create sale' }).click()).rejects.toThrow('name="supplierName"');
});

test('The manual’s example sells to a known buyer by API', async () => {
  const { server, village, promise } = await start();
  const { coordinator, treasurer } = village.by;
  const manual = readFileSync('docs/domain/joint-sale.md', 'utf8');
  const [open, weigh, confirm] = [...manual.matchAll(/```graphql\n([^`]+)```/g)].map(([, operation]) => operation!);
  const papers = { offer: evidence, traders: { ...evidence, sha256: 'b'.repeat(64) } };
  const { saleId } = (await coordinator.ask(open!, { buyer: village.supplierId, ...papers })).openJointSale;
  await promise(saleId);
  const onPaper = {
    enterpriseId: village.members[3]!.enterpriseId,
    promised: [{ grade: 'Standard', quantity: kg(5) }],
  };
  const recorded = await coordinator.does(
    'promiseToSell',
    { saleId, ...onPaper, evidence: { ...evidence, sha256: 'c'.repeat(64) } },
    proposals,
  );
  await moveClock(server, '2026-01-12T12:00:00Z');
  // The deadline has waited for this confirmation.
  await treasurer.does('decide', verdict(recorded));
  const contract = await eventually(
    () => treasurer.ask('{ proposals { id kind } }'),
    (answer) => answer.proposals[0]?.kind === 'AWARD',
    20_000,
  );
  await treasurer.does('decide', verdict(contract));
  const weighed = await coordinator.ask(weigh!, { saleId, member: village.members[0]!.enterpriseId, sheet: evidence });
  await treasurer.ask(confirm!, { proposalId: weighed.recordSaleDeliveries.proposals[0].id, receipt: evidence });
  await caughtUp(server);
  const { jointSale } = await treasurer.ask(
    `{ jointSale(id: "${saleId}") { gainProof lots { result { amount { amount } } } } }`,
  );
  expect(jointSale).toEqual({ gainProof: 'PROVEN', lots: [{ result: { amount: { amount: '950.00' } } }] });
});
