import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found } from '../../support/scenes/village';
import { choose, confirmColumns, send, signIn } from '../driver';

test('A raised bill is written off as a whole, and later payments leave nothing owed and nothing lost', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, supplierId } = village;
  const { by: delegate, enterpriseId } = village.members[0]!;
  const invoice = { purchaseId: await cheeseDelivered(server, village), supplierId, number: 'D-1', evidence };
  const record = (total: number) =>
    by.treasurer.does(
      'recordInvoice',
      { ...invoice, lines: [{ kind: 'GOODS', amount: birr(total) }] },
      'bulkPurchase { invoices { id } }',
    );
  const invoiceId = (await record(80)).bulkPurchase.invoices[0].id;
  await caughtUp(server);
  const [firstBill] = (await delegate.ask('{ myObligations { id paymentReference } }')).myObligations;
  await moveClock(server, '2026-06-21T08:00:00.000Z');
  await by.treasurer.does('voidInvoice', { invoiceId, reason: 'Too low.' });
  await record(100);
  await caughtUp(server);
  const [bill, increase] = (await delegate.ask('{ myObligations { id } }')).myObligations;
  const [treasurer, member] = await signIn(server, village, [by.treasurer, delegate]);
  const open = (path: string) => treasurer.goto(`${server.url}/village/money/${path}`);

  const read = async (path: string) => {
    await member.goto(`${server.url}/village/${path}`);
    return (await member.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');
  };

  async function approveAndReadLoss(): Promise<string> {
    await caughtUp(server);
    await by.cashier.does('decide', verdict(await by.cashier.ask(`{ ${proposals} }`)));
    const { node, accountItems } = await by.cashier.ask(`{
      node(id: "${firstBill.id}") { ... on AccountItem { debt { writtenOff { amount } } } }
      accountItems(first: 5, partyId: "${enterpriseId}", open: true) { nodes { id } }
    }`);
    expect(accountItems.nodes).toEqual([]);
    return node.debt.writtenOff.amount;
  }

  await step('offers to write off only the increase on its page', async () => {
    await open(`items/${increase.id}`);
    expect(await treasurer.locator('main').innerText()).toContain('covers only the increase');
    await choose(treasurer, 'Write off the rest');
    expect(await treasurer.getByRole('button', { name: 'Write off 10.00 ETB' }).count()).toBe(1);
  });

  await step('writes off both parts', async () => {
    await open(`items/${bill.id}`);
    await choose(treasurer, 'Write off the rest');
    await send(treasurer, 'Write off 50.00 ETB', { Reason: 'Closed down.' });
    expect(await approveAndReadLoss()).toBe('50.00');
    await moveClock(server, '2026-06-23T08:00:00.000Z');
  });

  await step('matches a bank row by the reference of the first bill', async () => {
    await open('bank');
    const list = `Date,Description,Credit\n2026-06-22,TRANSFER ${firstBill.paymentReference},30.00`;
    await send(treasurer, 'Preview', { 'Or paste its rows': list });
    await confirmColumns(treasurer);
    expect(await treasurer.locator('main').innerText()).toContain('Written off 40.00');
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
    expect(await approveAndReadLoss()).toBe('20.00');
  });

  await step('takes the rest on the page of the bill', async () => {
    await open(`items/${bill.id}`);
    await send(treasurer, 'Record payment', { Reference: 'Receipt 7', 'Paid on': '2026-06-23' });
    expect(await approveAndReadLoss()).toBe('0.00');
  });

  await step('shows the member both payments, although they left its balance as it was', async () => {
    for (const path of ['money', `print/statement/${enterpriseId}`]) {
      const text = await read(path);
      for (const paid of [30, 20]) {
        expect(text).toMatch(new RegExp(`You paid[^.]* -${paid}.00 0.00`));
        expect(text).toMatch(new RegExp(`Written-off amount recovered[^.]* ${paid}.00 ${paid}.00`));
      }
    }
    const file = await (await signedIn(server, delegate))(`/village/print/statement/${enterpriseId}?download=csv`);
    expect((await file.text()).match(/Payment[^\n]*,0.00,0.00,[^\n]*,[23]0.00\r/g)).toHaveLength(2);
    const { memberStatement } = await delegate.ask(
      `{ memberStatement(partyId: "${enterpriseId}", first: 20) { nodes { kind } } }`,
    );
    expect(memberStatement.nodes).not.toContainEqual({ kind: 'PAYMENT_IN' });
  });

  await step('tells the approver which write-off a reversal takes back', async () => {
    const { accountItems } = await by.treasurer.ask('{ accountItems(first: 50) { nodes { id kind datedAt } } }');
    const writeOff = accountItems.nodes.findLast(({ kind }: { kind: string }) => kind === 'WRITE_OFF');
    await by.treasurer.does('reverseItem', { itemId: writeOff.id, reason: 'A mistake.', datedAt: writeOff.datedAt });
    await caughtUp(server);
    const approvals = await (await signedIn(server, by.cashier))('/village/money/confirm');
    expect(await approvals.text()).toMatch(new RegExp(`Takes back: <a href="[^"]*${writeOff.id}`));
  });

  await step('shows the member plain payments once the write-off is withdrawn', async () => {
    expect(await approveAndReadLoss()).toBe('0.00');
    for (const path of ['money', `print/statement/${enterpriseId}`]) {
      const text = await read(path);
      expect(text).toMatch(/You paid[^.]* -30.00 20.00/);
      expect(text).not.toMatch(/amount recovered|credit was written off/);
    }
  });
});
