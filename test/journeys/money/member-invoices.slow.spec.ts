import { cheeseDelivered } from '../../support/scenes/cheese';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, repeatLater, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { paysInFull } from '../../support/scenes/workshop';

test('Two members get their own invoices for a bulk purchase of cheese, and then buy again', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 2);
  const purchaseId = await cheeseDelivered(server, village);

  const invoices = async (viewer: Client, fields: string, after = village.by.treasurer, only = '') =>
    (await viewer.ask(`{ memberInvoices(first: 10${only}) { nodes { ${fields} } } }`, {}, after.token)).memberInvoices
      .nodes;
  const parties = 'seller { name address taxNumber } buyer { name address taxNumber }';

  await step('issues numbered invoices, which keep both parties’ details after later changes', async () => {
    const { treasurer, coordinator } = village.by;
    const { by: ana, enterpriseId } = village.members[0]!;
    await treasurer.does('setSellerDetails', { address: 'Market 1\nAdama', taxNumber: 'ET-1' });
    await ana.does('setBuyerDetails', { enterpriseId, address: 'Mill Road 4', taxNumber: 'ET-2' });
    await moveClock(server, '2026-02-14T08:00:00.000Z');
    const invoice = {
      number: 'D-1',
      invoicedAt: '2026-02-12T08:00:00Z',
      lines: [{ kind: 'GOODS', amount: birr(100) }],
    };
    await treasurer.does('recordInvoice', { purchaseId, supplierId: village.supplierId, ...invoice, evidence });
    await coordinator.doesApproved('correctEntry', { id: enterpriseId, name: 'Ana’s Shop' });
    await treasurer.does('setBuyerDetails', { enterpriseId, address: 'New Road 9' });
    const fields = `kind issuedAt deliveredAt ${parties} action { id } lines { name quantity unit unitPrice amount { amount } }`;
    expect(await invoices(ana, fields)).toEqual([
      {
        kind: 'INVOICE',
        issuedAt: '2026-02-14T08:00:00.000Z',
        deliveredAt: '2026-02-11T08:00:00.000Z',
        seller: { name: 'Village', address: 'Market 1\nAdama', taxNumber: 'ET-1' },
        buyer: { name: 'Presser 0', address: 'Mill Road 4', taxNumber: 'ET-2' },
        action: { id: purchaseId },
        lines: [{ name: 'Cheese', quantity: '5', unit: 'kg', unitPrice: '10', amount: { amount: '50.00' } }],
      },
    ]);
    expect(await invoices(treasurer, 'number')).toEqual([{ number: '000002' }, { number: '000001' }]);
  });

  await step('shows a member’s invoices and details to no other member and to no inspector', async () => {
    const ana = village.members[0]!;
    const ben = village.members[1]!;
    const [{ id }] = await invoices(ana.by, 'id');
    const query = `{ node(id: "${id}") { id } }`;
    expect(await ana.by.ask(query)).toEqual({ node: { id } });
    expect(await ben.by.ask(query)).toEqual({ node: null });
    expect(await invoices(ben.by, 'id', undefined, `, enterpriseId: "${ana.enterpriseId}"`)).toEqual([]);
    expect(await invoices(village.by.inspector, 'id', undefined, `, actionId: "${purchaseId}"`)).toEqual([]);
    const details = `{ enterprise(id: "${ana.enterpriseId}") { buyerDetails { name address } } }`;
    expect((await ana.by.ask(details)).enterprise.buyerDetails).toEqual({ name: 'Ana’s Shop', address: 'New Road 9' });
    expect((await ben.by.ask(details)).enterprise.buyerDetails).toBeNull();
  });

  await step('selects the books by the invoice’s date, and by the time of recording as before', async () => {
    const day = '"2026-02-13T00:00:00Z"';
    const books = await village.by.treasurer.ask(`{
      dated: balanceSheet(periodEndsAt: ${day}) { payables { amount } }
      recorded: balanceSheet(asOf: ${day}) { payables { amount } }
      openItems(periodEndsAt: ${day}) { kind datedAt recordedAt }
      memberStatement(partyId: "${village.supplierId}", first: 5, periodEndsAt: ${day}) { nodes { at datedAt } }
    }`);
    const datedAt = '2026-02-12T08:00:00.000Z';
    const at = '2026-02-14T08:00:00.000Z';
    const bill = { kind: 'CHARGE', datedAt: '2026-02-11T08:00:00.000Z', recordedAt: at };
    expect(books).toEqual({
      dated: { payables: { amount: '100.00' } },
      recorded: null,
      openItems: [bill, bill, { kind: 'INVOICE', datedAt, recordedAt: at }],
      memberStatement: { nodes: [{ at, datedAt }] },
    });
  });

  await step('corrects the invoices when a second person approves what the cheeses weighed', async () => {
    const { inspector, treasurer } = village.by;
    const members = village.members.map(({ enterpriseId }, n) => ({ enterpriseId, quantity: kg([4.7, 5.3][n]!) }));
    const recorded = await inspector.does('recordHandOut', { purchaseId, members, evidence }, proposals);
    const waitingFor = async (viewer: Client) =>
      (await viewer.ask('{ proposals { kind } }', {}, inspector.token)).proposals;
    expect(await waitingFor(treasurer)).toEqual([{ kind: 'HAND_OUT' }]);
    expect(await waitingFor(village.members[0]!.by)).toEqual([]);
    await treasurer.does('decide', verdict(recorded));
    const [ana, ben] = await Promise.all(
      village.members.map(({ by }) => invoices(by, 'number kind correctsNumber total { amount }')),
    );
    expect(ana[0]).toMatchObject({ kind: 'CREDIT_NOTE', correctsNumber: ana[1].number, total: { amount: '-3.00' } });
    expect(ben[0]).toMatchObject({ kind: 'INVOICE', correctsNumber: ben[1].number, total: { amount: '3.00' } });
    const part = `{ bulkPurchase(id: "${purchaseId}") { part { isHandedOut acceptedQuantity { value } } } }`;
    expect((await village.members[0]!.by.ask(part, {}, treasurer.token)).bulkPurchase.part).toEqual({
      isHandedOut: true,
      acceptedQuantity: { value: '4.7' },
    });
  });

  await step(
    'replaces an invoice with one that has the present details, the account and the same reference',
    async () => {
      const { treasurer, cashier } = village.by;
      const { by: ben, enterpriseId } = village.members[1]!;
      const account = { provider: 'Telebirr', number: '0911 000 000', holder: 'Village' };
      await cashier.does('decide', verdict(await treasurer.does('proposePaymentAccount', account, proposals)));
      await treasurer.does('setBuyerDetails', { enterpriseId, legalName: 'Ben PLC' });
      const [, { id: invoiceId, paymentReference }] = await invoices(ben, 'id paymentReference', cashier);
      await treasurer.does('replaceMemberInvoice', { invoiceId });
      const fields = `number correctsNumber replacesNumber replacedByNumber total { amount } buyer { name }
      paymentReference paymentAccount { provider number holder }`;
      const [replacement, note, , { number, replacedByNumber }] = await invoices(ben, fields);
      expect([note, replacement, replacedByNumber]).toMatchObject([
        { number: '000005', correctsNumber: number, total: { amount: '-50.00' }, buyer: { name: 'Presser 1' } },
        { replacesNumber: number, buyer: { name: 'Ben PLC' }, paymentReference, paymentAccount: account },
        '000006',
      ]);
      const { myObligations } = await ben.ask('{ myObligations { invoiceNumber paymentReference open { amount } } }');
      expect(myObligations).toContainEqual({ invoiceNumber: '000006', paymentReference, open: { amount: '50.00' } });
      await expect(treasurer.does('replaceMemberInvoice', { invoiceId })).rejects.toThrow('INVOICE_REPLACED');
      await expect(treasurer.does('replaceMemberInvoice', { invoiceId: 'none' })).rejects.toThrow('NOT_FOUND');
      await expect(ben.does('replaceMemberInvoice', { invoiceId: 'none' })).rejects.toThrow('NOT_PERMITTED');
    },
  );

  await step('keeps numbers and sums when a member that has left is erased', async () => {
    const { coordinator, treasurer, cashier } = village.by;
    const { enterpriseId } = village.members[0]!;
    const party = { kind: 'MEMBER', id: enterpriseId };
    const payment = { party, direction: 'IN', amount: birr(47), paidAt: '2026-02-14T08:00:00Z', reference: 'Cheese' };
    await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments: [payment] }, proposals)));
    const kept = 'number total { amount } lines { amount { amount } } seller { name taxNumber }';
    const before = await invoices(treasurer, kept);
    await coordinator.doesApproved('endMembership', { enterpriseId, reason: 'Closed down.' });
    await coordinator.does('eraseEntry', { id: enterpriseId, reason: 'NO_LONGER_NEEDED' });
    expect(await invoices(treasurer, kept, coordinator)).toEqual(before);
    const erased = { buyer: { name: null, address: null, taxNumber: null } };
    const only = `, enterpriseId: "${enterpriseId}"`;
    expect(await invoices(treasurer, 'buyer { name address taxNumber }', coordinator, only)).toEqual([erased, erased]);
  });

  await step('opens the purchase again for those that are still members, and names last time’s supplier', async () => {
    const fields =
      'phase previous { purchase { id } supplier { name } } participants(first: 5) { nodes { enterprise { id } } }';
    const again = await village.by.coordinator.does(
      'openBulkPurchaseAgain',
      { previousPurchaseId: purchaseId },
      `bulkPurchase { ${fields} }`,
    );
    expect(again.bulkPurchase).toEqual({
      phase: 'OPEN',
      previous: { purchase: { id: purchaseId }, supplier: { name: 'Seed Union' } },
      participants: { nodes: [{ enterprise: { id: village.members[1]!.enterpriseId } }] },
    });
  });
});

test('An invoice with a prepayment stays settled while a later one is open', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { supplierId, by, members } = village;
  const charges = [{ kind: 'FREIGHT', amount: birr(8) }];
  const terms = { prepayment: { share: '0.5', dueAt: '2026-02-11T00:00:00Z' } };
  const purchaseId = await cheeseDelivered(server, village, { charges }, undefined, terms);
  const recordInvoice = (number: string, lines: object[]) =>
    by.treasurer.does('recordInvoice', { purchaseId, supplierId, number, invoicedAt: '2026-02-11', lines, evidence });
  await recordInvoice('D-1', [{ kind: 'GOODS', amount: birr(100) }]);
  await paysInFull(village, members[0]!);
  await recordInvoice('D-2', charges);
  await caughtUp(server);
  const { memberInvoices } = await members[0]!.by.ask('{ memberInvoices(first: 9) { nodes { isSettled } } }');
  expect(memberInvoices.nodes).toEqual([{ isSettled: false }, { isSettled: true }]);
});
