import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, evidence as paper, found } from '../../support/scenes/village';
import { confirmColumns, signIn } from '../driver';

test('A statement that is imported weeks later does what its payments would have done on their days', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const approve = async (mutation: string, input: object) =>
    by.treasurer.does('decide', verdict(await by.coordinator.does(mutation, input, proposals)));

  async function bill(title: string, day: string, share: number, more: object = {}): Promise<void> {
    await moveClock(server, `${day}T10:00:00Z`);
    const evidence = { uri: `file:${title}.pdf`, sha256: String(title.length).padStart(64, 'a') };
    const figures = { amount: birr(3 * share), costs: undefined, priceAlone: birr(share + 5), evidence };
    const days = { happenedAt: `${day}T09:00:00Z`, comparedAt: `${day}T08:00:00Z` };
    const rows = recordRows(village, 1, 1, 1);
    await approve(
      'recordJointAction',
      flour(village, { title, settlement: 'BILLED', rows, ...days, ...figures, ...more }),
    );
    await caughtUp(server);
  }
  async function ask(index: number, query: string) {
    await caughtUp(server);
    return members[index]!.by.ask(query);
  }
  async function readReference(index: number): Promise<string> {
    const { me } = await ask(index, '{ me { enterprises { amountsToPay { reference } } } }');
    return me.enterprises[0].amountsToPay[0].reference;
  }

  await bill('Flour', '2026-03-02', 800);
  const references = [await readReference(0), await readReference(1)];
  const [lostBill] = (await ask(0, '{ myObligations { id } }')).myObligations;
  const [paidBill] = (await ask(1, '{ myObligations { id } }')).myObligations;
  await moveClock(server, '2026-04-03T10:00:00Z');
  await approve('writeOff', { itemId: lostBill.id, reason: 'It has closed.' });
  await bill('Butter', '2026-04-09', 400, { paidBy: [{ enterpriseId: members[1]!.enterpriseId, amount: birr(1200) }] });
  await bill('Oil', '2026-04-20', 800);
  const text = `Date,Text,Amount\n2026-04-06,BANK ${references[0]},850.00\n2026-03-30,BANK ${references[1]},800.00`;
  const [treasurer, coordinator] = await signIn(server, village, [by.treasurer, by.coordinator]);
  const read = async (page: typeof treasurer) => (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ');

  await step('names the bill of the payment’s day, and not a later one of the same amount', async () => {
    const query = `query ($text: String) {
      bankRows(text: $text) { certainty paysAccount items { id } effect { recovered { amount } } }
    }`;
    expect((await by.treasurer.ask(query, { text })).bankRows).toEqual([
      { certainty: 'UNKNOWN', paysAccount: true, items: [], effect: { recovered: { amount: '800.00' } } },
      {
        certainty: 'SURE',
        paysAccount: false,
        items: [{ id: paidBill.id }],
        effect: { recovered: { amount: '0.00' } },
      },
    ]);
  });

  const recovery = 'Pays 2 bills: Flour and Butter. Recovers 800.00 that had been written off.';

  await step('shows in the preview what each row will do', async () => {
    await treasurer.goto(`${server.url}/village/money/bank`);
    const file = { name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(text) };
    await treasurer.getByLabel(/^Choose a bank statement/).setInputFiles(file);
    await treasurer.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(treasurer);
    for (const words of [recovery, 'Presser 1 Flour']) expect(await read(treasurer)).toContain(words);
    await treasurer.getByRole('button', { name: /^Enter/ }).click();
  });

  await step('shows the same to the second person, but not to a member', async () => {
    await caughtUp(server);
    await coordinator.goto(`${server.url}/village/money/confirm`);
    for (const words of [recovery, 'Pays 1 bill: Flour.']) expect(await read(coordinator)).toContain(words);
    const waiting = (await ask(0, '{ proposals { paymentEffect { credit { amount } } } }')).proposals ?? [];
    expect(waiting.filter((proposal: { paymentEffect: unknown }) => proposal.paymentEffect)).toEqual([]);
    await coordinator.getByRole('button', { name: 'Approve selected' }).click();
  });

  await step('recovers the loss, and lets the outlay pay the later bill', async () => {
    const lost = await ask(0, `{ node(id: "${lostBill.id}") { ... on AccountItem { writtenOff { amount } } } }`);
    expect(lost.node.writtenOff.amount).toBe('0.00');
    expect((await ask(1, '{ myObligations { id } }')).myObligations).toEqual([]);
  });

  await step('explains the credit of a payment whose bills an outlay has settled since', async () => {
    await bill('Sourdough', '2026-05-02', 100);
    await bill('Salt', '2026-05-06', 50, { paidBy: [{ enterpriseId: members[1]!.enterpriseId, amount: birr(150) }] });
    const payment = { direction: 'IN', amount: birr(180), paidAt: '2026-05-04T09:00:00Z', reference: 'BANK' };
    const party = { kind: 'MEMBER', id: members[1]!.enterpriseId };
    await by.treasurer.does('enterPayments', { payments: [{ ...payment, party, evidence: paper }] }, proposals);
    await caughtUp(server);
    await coordinator.goto(`${server.url}/village/money/confirm`);
    expect(await read(coordinator)).toContain(
      'Salt. Other money had paid 150.00 of that in the meantime, and becomes credit again. Leaves 30.00 as credit.',
    );
  });
});
