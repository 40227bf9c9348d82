import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found } from '../../support/scenes/village';
import { send, signIn, type Page } from '../driver';
import { chooseInRow } from '../purchases/correcting';

const text = (page: Page) => page.locator('main').innerText();

test('Undoing an approved invoice, or dismissing a payment notice with a receipt, needs a second person’s approval', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, supplierId } = village;
  const delegate = village.members[0]!.by;
  const purchaseId = await cheeseDelivered(server, village, {}, undefined, {
    buyerOfRecord: 'ASSOCIATION_AS_PRINCIPAL',
  });
  const [treasurer, cashier, member] = await signIn(server, village, [by.treasurer, by.cashier, delegate]);
  const open = (page: Page, path = `purchases/${purchaseId}`) => page.goto(`${server.url}/village/${path}`);
  const read = async (page: Page, path?: string) => open(page, path).then(() => text(page));
  const record = (number: string, kind: string, total: number, more: object = {}) => {
    const invoice = { purchaseId, supplierId, number, lines: [{ kind, amount: birr(total) }], evidence, ...more };
    return by.treasurer.does('recordInvoice', invoice, `invoiceId ${proposals}`);
  };
  await record('D-1', 'GOODS', 80);
  const freight = await record('F-1', 'FREIGHT', 77);
  await by.cashier.does('decide', verdict(freight));

  await step('a credit note for an approved invoice waits, and names that invoice', async () => {
    const note = await record('C-1', 'FREIGHT', 70, { credits: freight['invoiceId'] });
    expect(await read(cashier)).toMatch(/Credit note for\s+F-1/);
    await by.treasurer.does('voidInvoice', { invoiceId: note['invoiceId'], reason: 'It came twice.' });
  });

  await step(
    'the form warns that new bills would get another rate of tax, once the association has registered',
    async () => {
      const readForm = () =>
        open(treasurer)
          .then(() => chooseInRow(treasurer, 'Invoice F-1', 'Withdraw'))
          .then(() => text(treasurer));
      expect(await readForm()).not.toContain('rate of tax');
      await by.coordinator.doesApproved('changeRules', { salesTax: '0.15' });
      expect(await readForm()).toContain('Your rate of tax has changed since.');
    },
  );

  await step('withdrawing the invoice waits, and the approver sees which one it is', async () => {
    await open(treasurer);
    await chooseInRow(treasurer, 'Invoice F-1', 'Withdraw');
    await send(treasurer, 'Withdraw', { Why: 'It is not ours.' });
    expect(await text(treasurer)).toContain('It still counts. A second person now has to approve it.');
    expect(await read(cashier)).toMatch(
      /Withdraw this approved invoice or credit note\?(?=.*F-1)(?=.*77\.00).*It is not ours/s,
    );
    await send(cashier, 'Approve');
    const { bulkPurchase } = await by.cashier.ask(
      `{ bulkPurchase(id: "${purchaseId}") { invoices { number voided } } }`,
    );
    expect(bulkPurchase.invoices).toContainEqual({ number: 'F-1', voided: true });
  });

  await step('a notice with a receipt is dismissed once a second person has seen that receipt', async () => {
    const [{ id: itemId }] = (await delegate.ask('{ myObligations { id } }')).myObligations;
    const paid = { amount: birr(10), paidAt: '2026-01-04T00:00:00Z', through: 'BANK', evidence };
    await delegate.does('reportPayment', { itemId, ...paid });
    const dismissal = { itemId, reason: 'The slip is for another bank.' };
    const { proposals: waiting } = await by.treasurer.does(
      'dismissPaymentNotice',
      dismissal,
      'proposals { evidence { sha256 } }',
    );
    expect(waiting).toEqual([{ evidence: { sha256: evidence.sha256 } }]);
    expect(await read(member, 'money')).not.toContain(dismissal.reason);
    expect(await read(cashier, 'tasks')).toMatch(/payment has not arrived\?(?=.*10\.00).*another bank/s);
    await send(cashier, 'Approve');
    expect(await read(member, 'money')).toContain(dismissal.reason);
  });
});
