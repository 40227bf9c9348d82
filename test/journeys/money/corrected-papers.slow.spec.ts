import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found } from '../../support/scenes/village';

async function startVillage() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  return { server, village: await found(server, 'village', 2) };
}

test('An overdue bill keeps its original due date when the supplier’s invoice is replaced by a higher one', async () => {
  const { server, village } = await startVillage();
  const purchaseId = await cheeseDelivered(server, village);
  const { treasurer } = village.by;
  const invoice = { purchaseId, supplierId: village.supplierId, number: 'D-1', evidence };
  const record = (total: number) =>
    treasurer.does(
      'recordInvoice',
      { ...invoice, lines: [{ kind: 'GOODS', amount: birr(total) }] },
      'bulkPurchase { invoices { id } }',
    );
  const invoiceId = (await record(80)).bulkPurchase.invoices[0].id;
  await moveClock(server, '2026-06-21T08:00:00.000Z');
  await treasurer.does('voidInvoice', { invoiceId, reason: 'Too low.' });
  await record(100);

  const query = `{
    myObligations { dueAt open { amount } furtherParts { dueAt amount { amount } } memberInvoice { dueAt increase { dueAt amount { amount } } } }
  }`;
  const dueAt = '2026-03-13T08:00:00.000Z';
  const increase = { dueAt: '2026-07-21T08:00:00.000Z', amount: { amount: '10.00' } };
  const memberInvoice = { dueAt, increase };
  for (const { by, enterpriseId } of village.members) {
    expect((await by.ask(query, {}, treasurer.token)).myObligations).toEqual([
      { dueAt, open: { amount: '40.00' }, furtherParts: [increase], memberInvoice },
      { dueAt: increase.dueAt, open: increase.amount, furtherParts: [], memberInvoice },
    ]);
    const { results } = await by.ask(`{ results(enterpriseId: "${enterpriseId}") { total { kept { k n } } } }`);
    expect(results.total.kept).toEqual({ k: 0, n: 1 });
  }
});

test('The proof of a price list’s shop prices stays valid for unchanged articles when the list is edited or imported again', async () => {
  const { server, village } = await startVillage();
  const { supplierId, by } = village;
  const sizes = { unit: 'sack', unitDecimals: 0, step: '1', caseSize: '1', taxRate: '0' };
  const article = (code: string, alone = 12) => ({
    code,
    name: code,
    ...sizes,
    tiers: [{ from: '0', unitPrice: birr(8) }],
    priceAlone: birr(alone),
  });
  const imports = async (...codes: string[]) => {
    const text = ['Code,Name,Unit,Price,Shop price', ...codes.map((code) => `${code},Flour ${code},sack,8,12`)].join(
      '\n',
    );
    return (await by.coordinator.does('importPriceListFile', { supplierId, text, taxRate: '0' }, 'priceListId'))
      .priceListId;
  };
  const agrees = async (mutation: string, input: object) => {
    const fields = `${proposals} supplyAgreement { id versions { basis unprovenArticles pricesAloneAt } }`;
    const proposed = await by.coordinator.does(mutation, input, fields);
    await by.approver.does('decide', verdict(proposed));
    return proposed.supplyAgreement;
  };
  const quotedAt = '2026-02-01T00:00:00.000Z';
  await moveClock(server, quotedAt);
  const terms = { freight: birr(0), ceiling: birr(1000), expiresAt: '2026-12-31T00:00:00Z' };
  const first = { supplierId, code: 'MILL', priceListId: await imports('A', 'B', 'C', 'D'), terms, evidence };
  const { id: agreementId } = await agrees('proposeSupplyTerms', { ...first, pricesAlone: { quotedAt, evidence } });
  const leavesUnproven = async (change: object, unprovenArticles: string[] | null) => {
    const { versions } = await agrees('proposePriceChange', { agreementId, ...change });
    expect(versions[0]).toEqual({ basis: 'STANDALONE', unprovenArticles, pricesAloneAt: quotedAt });
  };

  await leavesUnproven({ article: article('B', 99) }, ['B']);
  await leavesUnproven({ withdraws: 'D' }, ['B']);
  await moveClock(server, '2026-03-13T00:00:00.000Z');
  await leavesUnproven({ withdraws: 'B' }, null);
  const { versions } = await agrees('proposeSupplyTerms', { ...first, priceListId: await imports('A', 'B', 'E') });
  expect(versions[0]).toEqual({ basis: 'STANDALONE', unprovenArticles: ['E'], pricesAloneAt: quotedAt });
});
