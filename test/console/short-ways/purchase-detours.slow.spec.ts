import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, giveRole, kg } from '../../support/scenes/village';
import { paper, send, signIn } from '../driver';
import { fill } from '../records/record-form';
import { fillInSugar, foundWithTwoOfficers, read } from './sugar';

test('Members buy at a known price from the coordinator’s firm', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await foundWithTwoOfficers(server, 'village', true);
  const { by, members, supplierId } = village;
  const home = `${server.url}/village`;
  const buyer = members[2]!;
  const [coordinator, treasurer, delegate] = await signIn(server, village, [by.coordinator, by.treasurer, buyer.by]);
  let address = '';

  async function approveAndOrder(): Promise<void> {
    const [url, purchaseId] = /.*(purchase_\w+)/.exec(coordinator.url())!;
    address = url;
    await read(treasurer, address);
    await send(treasurer, 'Approve');
    const order = { purchaseId, termsVersion: 1, quantity: kg(100), maximumLandedUnitPrice: birr('8.80') };
    await buyer.by.does('makeCommitment', { ...order, enterpriseId: buyer.enterpriseId });
  }

  await step('its supplier is typed into the form', async () => {
    await by.coordinator.does('deactivateSupplier', { supplierId, reason: 'It has closed.' });
    await read(coordinator, `${home}/purchases/new`);
    await coordinator.getByLabel('Supplier', { exact: true }).fill('Presser 0');
    await fillInSugar(coordinator);
    await send(coordinator, 'Send for approval');
    await approveAndOrder();
  });

  await step('the order waits for a correction', async () => {
    await read(coordinator, `${address}/price`);
    await send(coordinator, 'Send for approval', { 'Shop price': '11' });
    const text = await read(coordinator, address);
    expect(text).toMatch(/Waiting for.*treasurer/i);
    expect(text).not.toContain('Confirm purchase');
    await read(treasurer, address);
    await send(treasurer, 'Approve');
    await read(coordinator, address);
    await send(coordinator, 'Confirm purchase');
  });

  await step('a member’s delegate approves a higher invoice', async () => {
    await send(coordinator, 'Record delivery');
    await read(treasurer, address);
    await treasurer.getByLabel('PDF of the invoice').setInputFiles(paper);
    await fill(treasurer, { 'Invoice number': 'S-1', Freight: '90' });
    await treasurer.getByRole('button', { name: 'Accept delivery' }).click();
    await treasurer.getByLabel(/^Yes,/).check();
    await send(treasurer, 'Accept delivery');
    const text = await read(treasurer, address);
    expect(text).toContain('Waiting for Delegate of');
    expect(text).not.toContain('The payments are waiting');
    await read(delegate, address);
    expect(await delegate.locator('a.paper').count()).toBe(1);
    await send(delegate, 'Approve 890.00 ETB');
  });

  await step('the page names who decides on the cost above the maximum', async () => {
    expect(await read(treasurer, address)).toContain('maximum prices: waiting for Almaz');
    await read(coordinator, address);
    await send(coordinator, 'Charge the difference to the association');
    expect(await read(delegate, address)).toContain('880.00');
  });

  await step('an auditor sees how the comparison was chosen and changed', async () => {
    const permit = { role: 'AUDITOR', scope: { purpose: 'Grant' }, end: '2026-03-01T00:00:00Z' };
    const [auditor] = await signIn(server, village, [await giveRole(server, village, 'selam@donor', permit)]);
    await read(auditor, address);
    expect(await auditor.getByRole('main').textContent()).toContain('proves this shop price');
    expect(await read(auditor, `${home}/audit/findings`)).toContain('A baseline corrected after an offer');
  });

  await step('one with a prepayment is called off while a correction waits, and done again', async () => {
    await read(coordinator, `${address}/repeat`);
    await coordinator.locator('[name^="prepayment.share"]').first().fill('50');
    await coordinator.locator('input[type=date][name^="prepayment.dueAt"]').fill('2026-01-14');
    await send(coordinator, 'Send for approval', { Product: 'Salt' });
    await approveAndOrder();
    await read(coordinator, `${address}/price`);
    await send(coordinator, 'Send for approval', { 'At most': '600' });
    await send(coordinator, 'Call off the purchase', { Why: 'Sold out.' });
    expect(await read(treasurer, address)).toMatch(/Paid in advance\s*50%/);
    await treasurer.getByRole('button', { name: 'Approve', exact: true }).last().click();
    expect(await read(treasurer, `${home}/tasks`)).not.toContain('Salt');
    await read(coordinator, `${address}/repeat`);
    await send(coordinator, 'Send for approval', { Product: 'Rice' });
  });

  await step('an approver with an interest in the supplier steps back', async () => {
    await read(treasurer, coordinator.url());
    await send(treasurer, 'Declare conflict', { Why: 'My uncle works there.' });
    await read(delegate, coordinator.url());
    await send(delegate, 'Approve');
  });

  await step('the log verifies', async () => {
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
    expect(out).toContain('No fault was found');
  });
});
