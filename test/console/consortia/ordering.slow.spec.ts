import { caughtUp } from '../../support/harness/caught-up';
import { step } from '../../support/harness/story';
import { millPrices } from '../../support/scenes/mill';
import { answerAsUsual, confirmColumns, openTask, send } from '../driver';
import { button, link, quantity } from '../kinds/order-round.steps';
import { actForFirm, findBrokenLinks, openOffice, textOf } from './office';
import { fill } from '../records/record-form';

test('A consortium’s chair and treasurer run an order round in its name', async () => {
  let round: string;
  const { server, home, chair, treasurer, third, association } = await openOffice();

  await step('the chair adds a supplier and imports its prices, and the treasurer approves them', async () => {
    await chair.goto(`${home}/rounds`);
    await link(chair, 'New order round for Export plc').click();
    await link(chair, 'Import a price list').click();
    await chair.getByLabel('Supplier', { exact: true }).fill('Adama Mill');
    await chair.getByLabel('paste them here').fill(millPrices);
    await button(chair, 'Preview').click();
    await answerAsUsual(chair);
    await confirmColumns(chair);
    await send(chair, 'Import price list');
    await link(chair, 'Propose these prices').click();
    await fill(chair, { 'Short code': 'MILL' });
    await send(chair, 'Send for approval', { 'Yearly limit': '50000', 'Freight for one': '0' });
    await openTask(treasurer, 'Approve these prices');
    await send(treasurer, 'Approve');
  });

  await step('the association’s coordinator is not offered the agreement', async () => {
    await association.coordinator.goto(`${home}/rounds/prices`);
    expect(await textOf(association.coordinator)).not.toContain('Adama Mill');
  });

  await step('a member orders, and so does the chair for her own firm', async () => {
    await chair.reload();
    await link(chair, 'Prices and terms').click();
    await send(chair, 'Open MILL-1');
    round = chair.url();
    await openTask(third, 'MILL-1 (Export plc)');
    await actForFirm(chair, round, 'Presser 0');
    for (const page of [third, chair]) {
      await quantity(page, 'White flour').fill('4');
      await send(page, 'Save basket');
    }
  });

  await step('the order is in the consortium’s name', async () => {
    await chair.goto(round);
    await send(chair, 'Close ordering now');
    await openTask(chair, 'Place the order');
    await button(chair, /^Place order for/).click();
    expect(decodeURIComponent((await link(chair, 'WhatsApp').getAttribute('href')) ?? '')).toContain('from Export plc');
    expect(await textOf(chair)).not.toContain('Village');
  });

  await step('it is received, and billed to both members', async () => {
    await openTask(chair, 'Check in the delivery');
    await send(chair, 'Confirm delivery');
    await openTask(treasurer, 'Record the supplier’s invoice');
    await send(treasurer, 'Record and bill 880.00 ETB', { 'Invoice number': 'A-1', 'Total with tax': '880' });
    await caughtUp(server);
    for (const page of [chair, treasurer, third]) expect(await findBrokenLinks(page, round)).toEqual([]);
    await link(treasurer, 'Billing').click();
    await link(treasurer, 'Issued invoices').click();
    expect(await treasurer.getByRole('table').innerText()).toMatch(/(?=[^]*Presser 0)[^]*Presser 2/);
  });
});
