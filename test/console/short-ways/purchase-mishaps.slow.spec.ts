import { readFileSync } from 'node:fs';
import { proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { appoint, birr, evidence, guest, kg } from '../../support/scenes/village';
import { choose, openTask, paper, send, signIn } from '../driver';
import { fillInSugar, foundWithTwoOfficers, read } from './sugar';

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
    expect(await read(treasurer, address)).toMatch(/7\.50[^]*proven\s*yes[^]*Paper with the price alone/i);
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
    expect(await read(treasurer, address)).toMatch(/Largest quantity\s*500[^]*600[^]*Paper with the price alone/);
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
    expect(await treasurer.getByRole('main').innerText()).toContain('both its number and its paper');
    await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
    await send(treasurer, 'Accept delivery', { 'Invoice number': 'S-1', 'Tax (%)': '10' });
    expect(await read(treasurer, address)).toMatch(/4,169\.00/);
    expect(await read(delegate, address)).toMatch(/1,3(92|84)\.\d\d/);
  });

  await step('is done again without its dates and papers', async () => {
    await read(coordinator, address);
    await choose(coordinator, 'Do this again');
    const values = await Promise.all(['Product', 'At most', 'Date of the price'].map(valueOf));
    expect(values).toEqual(['Sugar', '600', '']);
    expect(await coordinator.locator('[name^=earlierPaper]').count()).toBe(0);
  });

  await step('is approved by a member’s delegate if the treasurer’s firm is the supplier', async () => {
    await send(coordinator, 'Add a supplier', { Supplier: 'Presser 1 Ltd' });
    await coordinator.getByLabel(/^Supplier/).selectOption({ label: 'Presser 1 Ltd' });
    await send(coordinator, 'Send for approval', { Product: 'Oil' });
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
    await choose(coordinator, 'Do this again');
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
