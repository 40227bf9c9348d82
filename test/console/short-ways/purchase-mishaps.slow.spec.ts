import { readFileSync } from 'node:fs';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { appoint, birr, evidence, guest, kg } from '../../support/scenes/village';
import { choose, openTask, paper, send, signIn } from '../driver';
import { fillInSugar, foundWithTwoOfficers, read } from './sugar';
import { fill } from '../records/record-form';

test('A purchase at a known price, with two officers who are members', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await foundWithTwoOfficers(server, 'village', true);
  const { by, members } = village;
  const home = `${server.url}/village`;
  const [coordinator, treasurer, delegate] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[2]!.by,
  ]);
  const valueOf = (label: string) => coordinator.getByLabel(label).first().inputValue();
  await coordinator.goto(`${home}/purchases/new`);
  await fillInSugar(coordinator);
  await send(coordinator, 'Send for approval');
  const [address, purchaseId] = /.*(purchase_\w+)/.exec(coordinator.url())!;

  async function reject(reason: string): Promise<void> {
    await by.treasurer.does('decide', verdict(await by.treasurer.ask(`{ ${proposals} }`), 'AGAINST', reason));
  }

  await step('is sent again after a rejection, with its figures and papers', async () => {
    await read(treasurer, address);
    await reject('The offer says 7.50.');
    await openTask(coordinator, 'Correct the purchase');
    expect(await read(coordinator, address)).toContain('The offer says 7.50.');
    await coordinator.getByRole('link', { name: 'Correct the purchase' }).click();
    await send(coordinator, 'Send for approval', { 'Price per unit': '7.50' });
    expect(await read(treasurer, address)).toMatch(
      /7\.50[^]*Documents prove the saving\s*yes[^]*Document with the shop price/i,
    );
    await send(treasurer, 'Approve');
  });

  await step('asks a member that joins later', async () => {
    const newcomer = await guest(server, village);
    const { enterpriseId } = newcomer;
    await by.coordinator.does('admitMember', { enterpriseId });
    await appoint(village, newcomer, { enterpriseId, scopes: ['COMMIT'] });
    const [page] = await signIn(server, village, [newcomer.by]);
    await openTask(page, 'Sugar');
    expect(await read(page, `${address}?quantity=10`)).toContain('Order 10');
    await by.coordinator.does('declineInvitation', { purchaseId, enterpriseId, reason: 'COST', evidence });
  });

  await step('gets a larger quantity with one approval if members order too much', async () => {
    const order = { purchaseId, termsVersion: 1, quantity: kg(200), maximumLandedUnitPrice: birr('8.80') };
    for (const { enterpriseId, by: member } of members.slice(0, 3))
      await member.does('makeCommitment', { ...order, enterpriseId });
    expect(await read(coordinator, address)).toContain('more than the approved 500');
    await coordinator.goto(`${address}/price`);
    await send(coordinator, 'Send for approval', { 'At most': '600' });
    await read(treasurer, address);
    await reject('Ask the mill first.');
    await read(coordinator, `${address}/price`);
    await coordinator.getByRole('link', { name: 'Fill in the correction' }).click();
    await send(coordinator, 'Send for approval', { 'At least': '120' });
    expect(await read(treasurer, address)).toMatch(/Largest quantity\s*500[^]*600[^]*Document with the shop price/);
    await send(treasurer, 'Approve');
    await read(coordinator, address);
    await send(coordinator, 'Confirm purchase');
  });

  await step('takes a first delivery without an invoice, and bills a short one with tax', async () => {
    await send(coordinator, 'Record delivery', { 'Quantity delivered': '300' });
    await read(treasurer, address);
    await treasurer.getByLabel('Yes, bill members after').check();
    await send(treasurer, 'Accept delivery');
    await read(coordinator, address);
    await send(coordinator, 'Record delivery', { 'Quantity delivered': '200' });
    await read(treasurer, address);
    await treasurer.getByLabel('No, share what').check();
    await treasurer.getByLabel('Invoice number').fill('S-1');
    await treasurer.getByRole('button', { name: 'Accept delivery' }).click();
    expect(await treasurer.getByRole('main').innerText()).toContain('Enter the invoice’s number and attach');
    await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
    await send(treasurer, 'Accept delivery', { 'Invoice number': 'S-1', 'Tax on goods': '10', 'Tax on freight': '10' });
    expect(await read(treasurer, address)).toMatch(/4,169\.00/);
    expect(await read(delegate, address)).toMatch(/1,3(92|84)\.\d\d/);
  });

  await step('shows what the association bears after a lower count', async () => {
    const { bulkPurchase } = await by.treasurer.ask(`{ bulkPurchase(id: "${purchaseId}") { deliveries { id } } }`);
    const count = { deliveryId: bulkPurchase.deliveries[0].id, accepted: kg(200), rejected: kg(0) };
    await by.treasurer.does('inspectDelivery', { ...count, isCorrection: true });
    expect(await read(coordinator, address)).toMatch(/association bears 649\.00[^]*credit note/);
    await by.coordinator.does('decide', verdict(await by.coordinator.ask(`{ ${proposals} }`), 'AGAINST', 'Too much.'));
  });

  await step('is done again without its dates and papers', async () => {
    await read(coordinator, address);
    await choose(coordinator, 'Do this again');
    const values = await Promise.all(['Product', 'At most', 'Date of the shop'].map(valueOf));
    expect(values).toEqual(['Sugar', '600', '']);
    expect(await coordinator.locator('[name^=earlierPaper]').count()).toBe(0);
  });

  await step('is approved by a member’s delegate if the treasurer’s firm is the supplier', async () => {
    expect(await read(coordinator, coordinator.url())).toContain('filled in from “Sugar”');
    await send(coordinator, 'Send for approval', { Product: 'Oil', Supplier: 'Presser 1 Ltd' });
    expect(await read(treasurer, coordinator.url())).not.toContain('Let members order');
    expect(await read(delegate, coordinator.url())).toMatch(/Member that sells these goods\s*Presser 1/);
    expect(await delegate.locator('a.paper').count()).toBe(1);
    await send(delegate, 'Approve');
  });

  await step('is filled in from a recorded purchase', async () => {
    const rows = members.slice(2, 4).map(({ enterpriseId }) => ({ enterpriseId, quantity: '300' }));
    const flour = { kind: 'PURCHASE', title: 'Flour', unit: 'kg', amount: birr(480), supplierId: village.supplierId };
    const record = { ...flour, rows, happenedAt: '2025-12-14T10:00:00Z', settlement: 'OUTSIDE' };
    const { recordId } = await by.coordinator.does('recordJointAction', record, 'recordId');
    await read(coordinator, `${home}/recorded/${recordId}`);
    await choose(coordinator, 'Start a purchase like this');
    expect(Number(await valueOf('Price per unit'))).toBe(0.8);
  });

  await step('is opened by the example in the manual', async () => {
    const [, example = ''] = /```graphql([^`]*)/.exec(readFileSync('docs/domain/bulk-purchase.md', 'utf8'))!;
    const { buyAtKnownPrice } = await by.coordinator.ask(example, { supplierId: village.supplierId, offer: evidence });
    expect(buyAtKnownPrice.proposals).toHaveLength(1);
  });

  await step('leaves a log that verifies', async () => {
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
    expect(out).toContain('No fault was found');
  });
});

test('A purchase whose orders are confirmed late, and whose costs change', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await foundWithTwoOfficers(server, 'village', false);
  const { by, members } = village;
  const buyers = members.slice(0, 2);
  const [coordinator, treasurer, delegate] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    buyers[0]!.by,
  ]);
  await coordinator.goto(`${server.url}/village/purchases/new`);
  await fillInSugar(coordinator);
  await fill(coordinator, { 'Price per unit': '80' });
  await coordinator.getByRole('button', { name: 'Send for approval' }).click();
  expect(await coordinator.getByRole('main').innerText()).toContain('That gap is unusually large');
  await send(coordinator, 'Send for approval', { 'Price per unit': '8', 'Members’ max': '' });
  const [address, purchaseId] = /.*(purchase_\w+)/.exec(coordinator.url())!;
  expect(await read(treasurer, address)).toMatch(/most that members pay per unit[^]*8\.40/);
  await send(treasurer, 'Approve');

  async function correctInvoice(goods: number): Promise<string> {
    const { bulkPurchase } = await by.treasurer.ask(`{ bulkPurchase(id: "${purchaseId}") { invoices { id } } }`);
    const lines = [
      { kind: 'GOODS', amount: birr(goods) },
      { kind: 'FREIGHT', amount: birr(40) },
    ];
    const invoice = { purchaseId, supplierId: village.supplierId, number: 'S-1', lines, evidence };
    await by.treasurer.does('recordInvoice', { ...invoice, corrects: bulkPurchase.invoices.at(-1).id });
    const card = await read(coordinator, address);
    await coordinator.getByRole('button', { name: /^Approve/ }).click();
    await read(coordinator, address);
    return card;
  }

  await step('waits for its orders by phone, and takes the true day of the delivery', async () => {
    const rows = buyers.map(({ enterpriseId }) => ({
      enterpriseId,
      quantity: kg(50),
      maximumLandedUnitPrice: birr('8.80'),
    }));
    await by.coordinator.does('recordPhoneOrders', { actionId: purchaseId, rows });
    await moveClock(server, '2026-01-14T12:00:00.000Z');
    await read(treasurer, address);
    await send(treasurer, 'Approve selected');
    await by.coordinator.does('confirmPurchase', { purchaseId });
    await by.coordinator.does('recordDelivery', { purchaseId, quantity: kg(100), occurredAt: '2026-01-13T12:00:00Z' });
    await read(treasurer, address);
    await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
    await send(treasurer, 'Accept delivery', { 'Invoice number': 'S-1' });
    expect(await treasurer.locator('#done').innerText()).toContain('Members are billed now');
    await read(delegate, address);
    expect(await read(delegate, address.replace('purchases', 'why'))).toContain('is the shop price');
  });

  await step('shows what is owed after a higher invoice, and due back after a lower one', async () => {
    expect(await correctInvoice(1000)).toContain('The association bears 160.00');
    const payments = buyers.map(({ enterpriseId: id }) => ({
      party: { kind: 'MEMBER', id },
      direction: 'IN',
      amount: birr(420),
      paidAt: '2026-01-14T12:00:00Z',
      reference: id,
    }));
    await by.coordinator.does('decide', verdict(await by.treasurer.does('enterPayments', { payments }, proposals)));
    await by.coordinator.does('absorbExcessCost', { purchaseId, asLoss: true });
    expect(await read(treasurer, address)).toMatch(/Not paid yet[^]*50\skg\s+20\.00/);
    await correctInvoice(700);
    expect(await read(delegate, address)).toMatch(/Due back to you\s*50\.00/);
  });

  await step('shows a cost’s tax as a percentage, and asks about its number in another spelling', async () => {
    expect(await read(coordinator, `${address}/cost`)).toContain('treasurer');
    await read(treasurer, `${address}/cost`);
    await send(treasurer, 'Add supplier', { Name: 'Quick Carts' });
    const formAddress = treasurer.url();
    await send(treasurer, 'Save', { 'Without tax': '10', 'Tax (%)': '6', 'Invoice number': 'T1' });
    expect(await read(coordinator, address)).toMatch(/6%[^]*Members are billed/);
    await read(treasurer, formAddress);
    await fill(treasurer, { 'Without tax': '10', 'Invoice number': 'T-1' });
    await treasurer.locator('input[type=file]').first().setInputFiles(paper);
    await treasurer.getByRole('button', { name: 'Save' }).click();
    expect(await treasurer.getByRole('main').innerText()).toContain('recorded already: Invoice T1');
  });
});
