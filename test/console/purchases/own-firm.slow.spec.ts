import { proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found, kg } from '../../support/scenes/village';
import { choose, paper, send, signIn } from '../driver';
import { shows } from '../kinds/mending';
import { chooseInRow, correct } from './correcting';

test('Officers whose firms take part in a purchase need a member’s approval for changes that favour one of them', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const [hers = '', his = '', , thirds = ''] = village.members.map(({ enterpriseId }) => enterpriseId);
  const delegate = village.members[2]?.by ?? treasurer;
  for (const [officer, enterpriseId] of [
    [treasurer, hers],
    [coordinator, his],
  ] as const) {
    const { id: personId } = (await officer.ask('{ me { person { id } } }')).me.person;
    const mandate = { enterpriseId, personId, scopes: ['COMMIT'], evidence };
    await treasurer.does('decide', verdict(await coordinator.does('appointDelegate', mandate, proposals)));
  }
  const by = { ...village.by, verifier: treasurer, approver: treasurer, inspector: treasurer };
  const purchaseId = await cheeseDelivered(server, { ...village, by });
  const invoice = { purchaseId, supplierId: village.supplierId, number: 'A-1', evidence };
  const lines = [{ kind: 'GOODS', amount: birr(200) }];
  const { invoiceId } = await treasurer.does('recordInvoice', { ...invoice, lines }, 'invoiceId');
  const [herPage, hisPage, delegatesPage] = await signIn(server, village, [treasurer, coordinator, delegate]);
  const listNumbers = async () => {
    const { bulkPurchase } = await treasurer.ask(`{ bulkPurchase(id: "${purchaseId}") { invoices { number } } }`);
    return bulkPurchase.invoices.map(({ number }: { number: string }) => number).sort();
  };

  await step('are told that a credit note waits, since it lowers their own bill', async () => {
    await herPage.goto(`${server.url}/village/purchases/${purchaseId}`);
    await choose(herPage, 'Record the supplier’s invoice');
    await herPage.locator('select[name$=credits]').selectOption(invoiceId);
    await expect(send(herPage, 'Record invoice', { 'Invoice number': 'C-1', 'Goods (ETB)': '40' })).rejects.toThrow(
      'All members will share',
    );
    await herPage.getByLabel('Yes, the credit is for all members').check();
    await send(herPage, 'Record invoice');
    await herPage.getByText('A second person now has to approve it.').waitFor();
    expect(await listNumbers()).toEqual(['A-1']);
  });

  await step('approve for each other what all members share', async () => {
    expect((await delegate.ask('{ proposals { id } }')).proposals).toEqual([]);
    await hisPage.goto(`${server.url}/village/tasks`);
    const shown = await hisPage.locator('main').innerText();
    for (const text of ['Record this invoice or credit note?', 'C-1', 'A-1', '40.00', 'Presser 0', '10.00'])
      expect(shown).toContain(text);
    expect(shown).toMatch(/Owes less, or gets[^]*Presser 3\s+10\.00/);
    await send(hisPage, 'Approve');
    expect(await listNumbers()).toEqual(['A-1', 'C-1']);
    const { bulkPurchase } = await treasurer.ask(
      `{ bulkPurchase(id: "${purchaseId}") { invoices { number evidence { uri } } } }`,
    );
    expect(bulkPurchase.invoices).toContainEqual({
      number: 'C-1',
      evidence: { uri: expect.stringMatching(/^evidence:/) },
    });
  });

  await step('have the treasurer correct the order of the coordinator’s firm, and a delegate approve it', async () => {
    const url = `${server.url}/village/purchases/${purchaseId}`;
    await hisPage.goto(url);
    expect(await hisPage.locator(`a[href$="/order/${hers}"]`).count()).toBe(1);
    expect(await hisPage.locator(`a[href$="/order/${his}"]`).count()).toBe(0);
    await herPage.goto(url);
    await chooseInRow(herPage, 'Presser 1');
    await herPage.getByLabel('Photo of what the member signed').setInputFiles(paper);
    expect(await correct(herPage, { Quantity: '3' })).toContain('2 kg less');
    for (const officer of [coordinator, treasurer])
      expect((await officer.ask('{ proposals { id } }')).proposals).toEqual([]);
    await shows(delegatesPage, `${server.url}/village/tasks`, 'Presser 1');
    await send(delegatesPage, 'Approve');
    await shows(herPage, url, /Presser 1[^]{0,80}\s3 kg\s+24\.00/);
  });

  await step('leave a hand-out that favours one of them to a delegate, who sees no third member', async () => {
    const members = [
      { enterpriseId: hers, quantity: kg(4) },
      { enterpriseId: thirds, quantity: kg(6) },
    ];
    const recorded = await coordinator.does('recordHandOut', { purchaseId, members, evidence }, proposals);
    expect(await treasurer.isRefused('decide', verdict(recorded))).toBe('FAVOURS_OWN_FIRM');
    await delegatesPage.goto(`${server.url}/village/tasks`);
    const shown = await delegatesPage.locator('main').innerText();
    expect(shown).toContain('Presser 0');
    expect(shown).not.toContain('Presser 3');
    await send(delegatesPage, 'Approve');
  });

  await step('leave a log that verifies', async () => {
    const { out } = await jointly(server.directory, ['audit', 'verify', server.directory]);
    expect(out).toContain('No fault was found');
  });
});
