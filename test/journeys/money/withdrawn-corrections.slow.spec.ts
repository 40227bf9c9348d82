import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { pressInService, testingRun } from '../../support/scenes/workshop';

async function startVillage() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  return { server, village: await found(server, 'village', 2) };
}

async function listTasks(officer: Client): Promise<string[]> {
  const { me } = await officer.ask('{ me { toDo { command } } }');
  return me.toDo.map(({ command }: { command: string }) => command);
}

test('An invoice is valid again when its correction is withdrawn, and no task asks for a new one', async () => {
  const { server, village } = await startVillage();
  const purchaseId = await cheeseDelivered(server, village);
  const { treasurer } = village.by;
  async function record(number: string, total: number, correction: object = {}): Promise<string> {
    const lines = [{ kind: 'GOODS', amount: birr(total) }];
    const invoice = { purchaseId, supplierId: village.supplierId, number, lines, evidence, ...correction };
    const { bulkPurchase } = await treasurer.does('recordInvoice', invoice, 'bulkPurchase { invoices { id } }');
    return bulkPurchase.invoices.at(-1).id;
  }
  await record('D-1', 40);
  const invoiceId = await record('D-2', 4_000, { corrects: await record('D-2', 40) });
  expect(await listTasks(treasurer)).not.toContain('recordInvoice');
  await treasurer.does('voidInvoice', { invoiceId, reason: 'A typing error.' });
  expect(await listTasks(treasurer)).not.toContain('recordInvoice');
  const { bulkPurchase } = await treasurer.ask(`{ bulkPurchase(id: "${purchaseId}") { invoices { voided } } }`);
  expect(bulkPurchase.invoices).toEqual([false, false, true].map((voided) => ({ voided })));
});

test('A coordinator gets a task to enter the cost of a shared machine run again after that cost is rejected', async () => {
  const { server, village } = await startVillage();
  const { coordinator } = village.by;
  const run = testingRun(await pressInService(village));
  const { runId } = await coordinator.does('scheduleRun', run, 'runId');
  for (const { by, enterpriseId } of village.members)
    await by.does('joinRun', { runId, enterpriseId, quantity: kg(30) });
  await moveClock(server, new Date(run.end).toISOString());
  const completed = await coordinator.does('completeRun', { runId, cost: birr(90_000) }, proposals);
  expect(await listTasks(coordinator)).not.toContain('correctRunCost');
  await coordinator.does('decide', verdict(completed, 'AGAINST', 'A typing error.'));
  expect(await listTasks(coordinator)).toContain('correctRunCost');
  await coordinator.does('correctRunCost', { runId, cost: birr(90) });
  expect(await listTasks(coordinator)).not.toContain('correctRunCost');
});
