// Plays the examples that open money.md and indicators.md, and looks for the server's figures on these pages.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { moveClock } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';
import { FlourPurchase, orders } from './flour-purchase';

/** Returns the page's example on one line, with plain minus signs. */
function readExample(page: string): string {
  const sections = readFileSync(resolve(__dirname, '../../docs', page), 'utf8').split('\n## ');
  return sections[1]!.replace(/\s+/g, ' ').replaceAll('−', '-');
}

const toRow = (...cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
const toNumber = ({ amount }: { amount: string }): number => Number(amount);

let server: SpawnedServer;
beforeAll(async () => void (server = await SpawnedServer.here()));
afterAll(() => server.discard());

test('The books have the balances of the example in money.md', async () => {
  const example = readExample('domain/money.md');
  const flour = await FlourPurchase.billed(server, await found(server, 'money', 3));
  const expectRow = async (step: string) => expect(example).toContain(toRow(step, ...(await flour.balances())));

  await expectRow('The invoice is accepted');
  const bills = await flour.balances();
  for (const [index, { name }] of orders.entries()) expect(example).toContain(`|bills ${bills[index]}| ${name}`);
  expect(example).toContain(`|invoices ${-bills[orders.length]!}|`);

  await flour.pay('Alder', 255);
  await flour.pay('Cedar', 170);
  await expectRow('Alder and Cedar pay');

  await flour.recordCreditNote(60);
  await expectRow('The mill takes 60 off');

  await flour.pay('Damson', 75);
  await flour.pay('Mill', 450);
  await expectRow('Damson pays, and the mill is paid');
});

const resultsQuery = `{
  results(periodStartsAt: "2026-01-01T00:00:00Z", periodEndsAt: "2027-01-01T00:00:00Z") {
    total { saved { amount } membersSaved { amount } borneByAssociation { amount } participants { k n } kept { k n } }
    byMember(first: 5) { enterprise { id } costAlone { amount } membersSaved { amount } }
  }
}`;

test('The results are those of the example in indicators.md', async () => {
  const example = readExample('reference/indicators.md');
  const flour = await FlourPurchase.billed(server, await found(server, 'indicators', 4));
  const bills = await flour.balances();
  await flour.pay('Alder', 255);
  const afterDueDate = '2026-02-20T09:00:00Z';
  await moveClock(server, afterDueDate);
  await flour.pay('Cedar', 170, afterDueDate);
  await flour.writeOff('Damson');

  const { total, byMember } = (await flour.ask(resultsQuery)).results;
  for (const [index, { name, kilograms }] of orders.entries()) {
    const row = byMember.find(({ enterprise }: { enterprise?: { id: string } }) => enterprise?.id === flour.idOf(name));
    expect(example).toContain(
      toRow(name, kilograms, toNumber(row.costAlone), bills[index]!, toNumber(row.membersSaved)),
    );
  }
  expect(example).toContain(`[Members save ${toNumber(total.membersSaved)}]`);
  expect(example).toContain(`[The association loses ${toNumber(total.borneByAssociation)}]`);
  expect(example).toContain(`[Saved together: ${toNumber(total.saved)}]`);
  expect(example).toContain(`**${toNumber(total.saved)} were saved**`);
  expect(example).toContain(`**${total.participants.k} of ${total.participants.n} took part**`);
  expect(example).toContain(`**${total.kept.k} of ${total.kept.n} commitments**`);
});
