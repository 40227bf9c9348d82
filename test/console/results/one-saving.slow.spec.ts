import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, type Client } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { buyerPays, cocoaBilled } from '../../support/scenes/cocoa';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';

const permit = { role: 'AUDITOR', scope: { purpose: 'Grant' }, end: '2026-10-01T00:00:00Z' };

/** Each cell of a table gets its column's label before it. */
const textOf = (html: string): string =>
  html
    .replaceAll(/<td [^>]*?data-label="([^"]*)"[^>]*>/g, ' $1 ')
    .replaceAll(/(<[^>]*>|\s)+/g, ' ')
    .replaceAll('−', '-');

test('A joint action’s page, its list and its replay show the saving of the results', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { coordinator, treasurer } = village.by;
  const debtor = village.members[1]!.by;
  const saleId = await cocoaBilled(village);
  await coordinator.does('recordSaleCost', { saleId, what: 'Commission', amount: birr(15), borneBy: 'ALL', evidence });
  await buyerPays(server, village, 300);
  await treasurer.does('shareSaleProceeds', { saleId });

  async function record(kind: string, amount: number, priceAlone: number): Promise<string> {
    const figures = { amount: birr(amount), costs: undefined, priceAlone: birr(priceAlone) };
    const changes = { kind, title: kind, settlement: 'BILLED', rows: recordRows(village, 1, 1), ...figures };
    await coordinator.doesApproved('recordJointAction', flour(village, changes));
    await caughtUp(server);
    return (await coordinator.ask(`{ recordedActions(first: 1, kind: ${kind}) { nodes { id } } }`)).recordedActions
      .nodes[0].id;
  }
  async function startReading(client: Client) {
    await caughtUp(server);
    const open = await signedIn(server, client);
    return async (path: string) => textOf(await (await open(`/village/${path}`)).text());
  }

  await step('a sale’s gain includes the commission', async () => {
    const read = await startReading(coordinator);
    for (const path of [`sales/${saleId}`, `audit/replay?of=${saleId}`])
      expect(await read(path)).toMatch(/Saved by selling together 100\.00.*Members saved 85\.00/);
  });

  await step('a recorded sale gains by what its buyer has paid', async () => {
    const id = await record('SALE', 1200, 500);
    const read = await startReading(coordinator);
    expect(await read(`recorded/${id}`)).toContain('Saved 0.00');
    await buyerPays(server, village, 1190);
    expect(await read(`recorded/${id}`)).toMatch(/Saved 190\.00.*Saved 95\.00.*Saved 95\.00/);
    await coordinator.doesApproved('withdrawRecordedAction', { recordId: id, reason: 'A mistake.' });
  });

  await step('each other kind of record loses a bill that is written off', async () => {
    const ids = [];
    for (const kind of ['PURCHASE', 'CAMPAIGN', 'MACHINE']) ids.push(await record(kind, 1600, 1000));
    await moveClock(server, '2026-08-01T08:00:00Z');
    for (const { id: itemId } of (await debtor.ask('{ myObligations { id } }')).myObligations)
      await treasurer.doesApproved('writeOff', { itemId, reason: 'It has closed.' });
    const read = await startReading(coordinator);
    const readAsDebtor = await startReading(debtor);
    const readAsAuditor = await startReading(await giveRole(server, village, 'auditor', permit));
    const figures = /Saved -600\.00.*Members saved 200\.00.*-800\.00.*Saved 200\.00.*Saved 0\.00/;
    for (const id of ids) {
      for (const path of [`recorded/${id}`, `audit/replay?of=${id}`]) expect(await read(path)).toMatch(figures);
      expect(await readAsAuditor(`recorded/${id}`)).toMatch(figures);
      expect(await readAsDebtor(`recorded/${id}`)).toContain('Saved 0.00');
    }
    for (const path of ['recorded', 'results'])
      expect((await read(path)).match(/Saved -600\.00/g)?.length).toBeGreaterThan(2);
    expect(await readAsDebtor('recorded')).not.toContain('200.00');
  });
});
