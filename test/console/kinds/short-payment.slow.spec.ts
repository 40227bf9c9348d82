import { caughtUp } from '../../support/harness/caught-up';
import { step } from '../../support/harness/story';
import { buyerPays, cocoaBilled } from '../../support/scenes/cocoa';
import { choose, menuEntries, openTask, send, signIn } from '../driver';
import { begin } from '../results/own-bills';
import { approve, shows } from './mending';

test('Officers share what a buyer has paid of a lot, take that back, and give up the rest', async () => {
  const { server, village, page: member } = await begin();
  const { by } = village;
  const saleId = await cocoaBilled(village);
  await buyerPays(server, village, 295);
  const [treasurer, cashier] = await signIn(server, village, [by.treasurer, by.cashier]);
  const address = `${server.url}/village/sales/${saleId}`;
  async function readSale() {
    await caughtUp(server);
    const { jointSale } = await by.treasurer.ask(
      `{ jointSale(id: "${saleId}") { phase parts(first: 5) { nodes { credited { amount } } } } }`,
    );
    return [jointSale.phase, Number(jointSale.parts.nodes[0].credited.amount)];
  }

  await step('what came is shared once another person approves', async () => {
    await shows(treasurer, address, /295.00\sETB of 300.00[^]*Share what came/);
    expect((await menuEntries(treasurer)).join()).toContain('Give up 5.00');
    await send(treasurer, 'Send for approval');
    expect(await readSale()).toEqual(['DELIVERED', 150]);
    await shows(cashier, address, /W-1[^]*295.00[^]*Credited now[^]*Presser 0[^]*145.00/);
    await approve(cashier, address);
    expect(await readSale()).toEqual(['DELIVERED', 295]);
    for (const page of [treasurer, member]) await shows(page, address, /[Ss]aved by selling together[^]*\s95\.00/);
    await shows(treasurer, `${server.url}/village/results`, 'The saving is not final');
  });

  await step('the sharing is taken back, and the advance stays', async () => {
    await treasurer.goto(address);
    await choose(treasurer, 'Correct or take back what was shared');
    await send(treasurer, 'Send for approval', { 'Total to share': '0' });
    await approve(cashier, address);
    expect(await readSale()).toEqual(['DELIVERED', 150]);
  });

  await step('the rest is given up, and the full price is shared', async () => {
    await treasurer.goto(address);
    await send(treasurer, 'Write off 5.00 ETB', { Reason: 'The bank kept it.' });
    expect(await readSale()).toEqual(['DELIVERED', 150]);
    await shows(treasurer, address, 'Waiting for approval: Write-off, 5.00');
    expect((await menuEntries(treasurer)).join()).not.toContain('Give up 5.00');
    await openTask(cashier, 'Approve 1 payment');
    await cashier.getByRole('row').filter({ hasText: 'Write-off' }).getByRole('checkbox').check();
    await send(cashier, 'Approve selected');
    await shows(treasurer, address, 'Share the proceeds');
    await send(treasurer, 'Share proceeds');
    expect(await readSale()).toEqual(['PAID', 300]);
  });
});
