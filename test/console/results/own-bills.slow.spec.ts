import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { step } from '../../support/harness/story';
import { cheeseDelivered, shopPrice } from '../../support/scenes/cheese';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { birr, evidence } from '../../support/scenes/village';
import { hireRate, hourly, local, paysInFull, personOf, press, slot } from '../../support/scenes/workshop';
import { begin, disputeLastBill, lowerBill, writeOffLastBill, type Scene } from './own-bills';

test('A member sees its bill for an order round as it is disputed, lowered and written off', async () => {
  const scene = await begin();
  const { server, village, member, page, read, readBills } = scene;
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  const lines = [{ article: 'S1', quantity: '100' }];
  await member.by.does('setBasket', { roundId, enterpriseId: member.enterpriseId, lines });
  await billed(village, roundId);
  await moveClock(server, '2026-02-10T08:00:00Z');

  await step('is overdue until the member disputes it, and is then lowered by a credit note', async () => {
    expect(await read('')).toContain('1 bill overdue');
    const disputeId = await disputeLastBill(scene);
    expect(await read('')).not.toContain('1 bill overdue');
    expect(await read('')).toContain('1 bill in dispute');
    await lowerBill(scene, disputeId, 400);
    expect(await readBills(roundId)).toMatch(/Invoice 000001 .* 530.00 Credit note 000002 .* -130.00 Total 400.00/);
    await page.getByRole('link', { name: 'Credit note 000002' }).click();
    expect(await page.getByRole('main').innerText()).toContain('130.00');
    expect(await read(`/rounds/${roundId}`)).toMatch(/Your bill 400.00 .* Corrected after a dispute -130.00/);
  });

  await step('keeps its reduction when the supplier’s invoice is voided and entered again', async () => {
    const { treasurer } = village.by;
    const { orderRound } = await treasurer.ask(`{ orderRound(id: "${roundId}") { invoices { id } } }`);
    await treasurer.does('voidRoundInvoice', { invoiceId: orderRound.invoices[0].id, reason: 'Wrong figure' });
    const invoice = { roundId, number: 'A-1', total: birr(480), lines: [{ article: 'S1', unitPrice: birr('4.50') }] };
    await treasurer.does('recordRoundInvoice', { ...invoice, evidence });
    await treasurer.does('billRound', { roundId });
    expect(await readBills(roundId)).toMatch(/Credit note 000003 .* -50.00 Invoice 000004 .* 50.00 Total 400.00/);
    expect(await read(`/rounds/${roundId}`)).toContain('Your bill 400.00');
  });

  await step('is not kept once it is written off, but is no longer overdue', async () => {
    await moveClock(server, '2026-04-10T08:00:00Z');
    await writeOffLastBill(scene);
    await read('');
    await page.locator('#record > summary').click();
    const home = (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
    expect(home).toMatch(/Kept on time: 0 of 1 .* Written off 400.00/);
    expect(home).not.toMatch(/bill overdue|Unpaid for/);
    expect(await page.content()).not.toContain('is to pay the');
    expect(await readBills(roundId)).toMatch(/Written off Invoice 000001 -400.00 Total 0.00/);
    expect(await read(`/rounds/${roundId}`)).toMatch(/Your bill 0.00 .* Written off -400.00/);
  });
});

/** Records the supplier's invoice for the cheese, or a credit note. Resolves to its id. */
async function recordInvoice({ server, village }: Scene, invoice: object, amount: number): Promise<string> {
  const { by, supplierId } = village;
  const input = { supplierId, lines: [{ kind: 'GOODS', amount: birr(amount) }], evidence, ...invoice };
  const recorded = await by.treasurer.does('recordInvoice', input, `invoiceId ${proposals}`);
  if (recorded['proposals'].length > 0) await by.cashier.does('decide', verdict(recorded));
  await caughtUp(server);
  return recorded['invoiceId'];
}

test('A member’s bills for a purchase show the prepayment, a replaced invoice and a credit note', async () => {
  const scene = await begin();
  const { server, village, read, readBills } = scene;
  const prepayment = { share: '0.4', dueAt: '2026-02-15T00:00:00Z' };
  const purchaseId = await cheeseDelivered(server, village, {}, [shopPrice], { prepayment });
  const wrongId = await recordInvoice(scene, { purchaseId, number: 'D-1' }, 153);

  await step('show the whole invoice, and the prepayment that it deducts', async () => {
    expect(await readBills(purchaseId)).toMatch(
      /before the order .* 20.00 Invoice 00000\d .* 51.00 Less the payment before the order .* -20.00 Total 51.00/,
    );
  });

  await step('show a voided invoice, its replacement and a supplier’s credit note', async () => {
    await village.by.treasurer.doesApproved('voidInvoice', { invoiceId: wrongId, reason: 'Wrong figure' });
    const credits = await recordInvoice(scene, { purchaseId, number: 'D-1' }, 150);
    await recordInvoice(scene, { purchaseId, number: 'C-1', credits }, 15);
    expect(await readBills(purchaseId)).toMatch(
      /-20.00 Credit note .* -51.00 Invoice .* 50.00 Credit note .* -5.00 Total 45.00/,
    );
  });

  await step('are not called paid if the rest was written off', async () => {
    await writeOffLastBill(scene);
    expect(await readBills(purchaseId)).toMatch(/Written off .* -25.00 Total 20.00/);
    const text = await read(`/purchases/${purchaseId}`);
    expect(text).toContain('Written off -25.00');
    expect(text).not.toContain('Paid in full');
  });
});

/** Each member gives 1,000 for a press. An hour costs 50, and 90 elsewhere. */
async function fundPress({ village }: Scene): Promise<string> {
  const { coordinator, inspector, verifier } = village.by;
  const { assetId } = await coordinator.does('registerAsset', press(village, await personOf(inspector)), 'assetId');
  await coordinator.does('openFunding', { actionId: assetId, target: birr(3_000), closesAt: '2026-01-20T00:00:00Z' });
  for (const { by, enterpriseId } of village.members)
    await by.does('pledge', { actionId: assetId, enterpriseId, amount: birr(1_000) });
  await coordinator.does('closeFunding', { actionId: assetId });
  for (const member of village.members) await paysInFull(village, member);
  await coordinator.doesApproved('recordAcquisition', { assetId, price: birr(3_000), salvage: birr(0), lifeYears: 9 });
  await coordinator.does('commissionAsset', { assetId });
  await coordinator.does('setTariff', { assetId, ...hourly });
  await verifier.does(
    'decide',
    verdict(await coordinator.does('declareHireBaseline', { assetId, ...hireRate }, proposals)),
  );
  return assetId;
}

async function usePress({ server, village, member }: Scene, assetId: string, day: number): Promise<void> {
  const booking = { assetId, enterpriseId: member.enterpriseId, ...slot(day, '09:00', '11:00') };
  const { bookingId } = await member.by.does('requestBooking', booking, 'bookingId');
  await moveClock(server, local(day, '09:00'));
  await village.by.inspector.does('recordHandOver', { bookingId, condition: 'GOOD' });
  await moveClock(server, local(day, '11:00'));
  await village.by.inspector.does('recordReturn', { bookingId, condition: 'GOOD' });
}

test('A member sees its bills for using a machine separately from the capital that it put into the machine', async () => {
  const scene = await begin();
  const { village, member, page, read, readBills } = scene;
  const assetId = await fundPress(scene);
  await usePress(scene, assetId, 7);
  await lowerBill(scene, await disputeLastBill(scene), 80);
  await paysInFull(village, member);
  await usePress(scene, assetId, 8);
  await writeOffLastBill(scene);

  await step('are kept apart from its capital, and what was written off counts once', async () => {
    const text = await readBills(assetId);
    expect(text).toMatch(
      /100.00 Corrected after a dispute .* -20.00 Bill .* 100.00 Written off .* -100.00 Total 80.00/,
    );
    expect(text).toMatch(/Capital put in .* Capital contribution .* 1,000.00/);
    expect(text).not.toMatch(/not compared/i);
  });

  await step('each lead to their own row of the statement', async () => {
    const link = page.getByRole('link', { name: 'Bill', exact: true }).last();
    const [, rowId] = String(await link.getAttribute('href')).split('#');
    await link.click();
    expect(await page.locator(`tr[id="${rowId}"]`).innerText()).toMatch(/8 January[^]*100.00/);
  });

  await step('are mentioned with their corrections on the machine’s page', async () => {
    expect(await read(`/equipment/${assetId}`)).toMatch(/Corrected after a dispute -20.00 .* Written off -100.00/);
  });

  await step('have no total that leaves out the contributions of other members', async () => {
    const text = await read(`/equipment/${assetId}/funding`);
    expect(text).toContain('Other members’ contributions are not shown.');
    expect(text).not.toContain('Total');
  });
});
