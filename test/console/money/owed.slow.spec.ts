import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { birr, evidence, found, giveRole } from '../../support/scenes/village';
import { signIn } from '../driver';

test('All pages and fields agree on what a member owes, and on when it is overdue', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, supplierId } = village;
  const { by: delegate, enterpriseId } = village.members[0]!;
  for (const name of ['one', 'two']) await giveRole(server, village, name, { role: 'MEDIATOR' });
  const purchaseId = await cheeseDelivered(server, village);
  // The member gets bills of 40 and 4. They are due on 1 May at 11:00 in Addis Ababa, whose day ends at 21:00 UTC.
  await moveClock(server, '2026-04-01T08:00:00.000Z');
  for (const [kind, amount] of Object.entries({ GOODS: 80, FREIGHT: 8 })) {
    const lines = [{ kind, amount: birr(amount) }];
    await by.treasurer.does('recordInvoice', { purchaseId, supplierId, number: kind, evidence, lines });
  }
  await caughtUp(server);

  /** Reads the member's Home and money page, and then the officers' list of members and their page of this member. */
  async function readPages(): Promise<string[]> {
    const [member, officer] = await signIn(server, village, [delegate, by.coordinator]);
    const texts = [];
    for (const path of ['', '/money', '/members', `/members/${enterpriseId}`]) {
      const page = path.startsWith('/members') ? officer : member;
      await page.goto(`${server.url}/village${path}`);
      texts.push((await page.locator('main').innerText()).replaceAll(/\s+/g, ' '));
    }
    return texts;
  }

  async function loadOverdue() {
    const { enterprise, accountItems, debtsByAge } = await by.treasurer.ask(`{
      enterprise(id: "${enterpriseId}") { owed { overdue { amount } } unpaidBills { overdue } bills { standing } }
      accountItems(first: 5, partyId: "${enterpriseId}", overdue: true) { nodes { id } }
      debtsByAge(first: 1) { nodes { upTo30Days { amount } } }
    }`);
    return {
      standing: enterprise.bills[0].standing,
      counts: [enterprise.unpaidBills.overdue, accountItems.nodes.length],
      amounts: [enterprise.owed.overdue.amount, debtsByAge.nodes[0].upTo30Days.amount],
    };
  }

  await step('does not say "Due today" on the evening before', async () => {
    await moveClock(server, '2026-04-30T20:00:00.000Z');
    for (const text of await readPages()) expect(text).not.toContain('Due today');
  });

  await step('says "Due today" until the local day ends', async () => {
    await moveClock(server, '2026-05-01T20:59:00.000Z');
    const texts = await readPages();
    for (const text of texts.slice(0, 2)) expect(text).toContain('Due today');
    for (const text of texts) expect(text).not.toMatch(/\.00 overdue|Overdue since/);
    expect(await loadOverdue()).toEqual({ standing: 'DUE', counts: [0, 0], amounts: ['0.00', '0.00'] });
  });

  await step('counts the bills as not kept on the next day, also if the results were read on the due day', async () => {
    async function countDue(now: string): Promise<number> {
      await moveClock(server, now);
      // Commitments are judged at the time of the last event.
      await by.coordinator.does('registerSupplier', { name: now });
      return (await by.coordinator.ask('{ results { total { kept { n } } } }')).results.total.kept.n;
    }
    expect(await countDue('2026-05-01T20:59:30.000Z')).toBe(0);
    expect(await countDue('2026-05-01T21:00:30.000Z')).toBe(4);
  });

  await step('counts the first 30 days overdue by the calendar', async () => {
    for (const now of ['2026-05-01T21:01:00.000Z', '2026-05-31T20:59:00.000Z']) {
      await moveClock(server, now);
      for (const text of await readPages()) expect(text).toContain('44.00 overdue');
      expect(await loadOverdue()).toEqual({ standing: 'OVERDUE', counts: [2, 2], amounts: ['44.00', '44.00'] });
    }
  });

  await step('keeps disputed bills in the total, and names their part', async () => {
    const { myObligations: bills } = await delegate.ask('{ myObligations { id } }');
    for (const [index, disputed] of ['40.00', '44.00'].entries()) {
      const claim = { enterpriseId, lineId: bills[index].id, reason: 'WRONG_FIGURE', statement: 'Too much.' };
      await delegate.does('openDispute', claim);
      await caughtUp(server);
      for (const text of await readPages()) {
        expect(text).toContain(`${disputed} in dispute`);
        expect(text).toMatch(/(You owe|Owes).* 44\.00(?! in dispute| overdue)/);
      }
    }
  });

  await step('names the credit of a member that is owed money, also to whoever approves a payment', async () => {
    const payment = { party: { kind: 'MEMBER', id: enterpriseId }, direction: 'IN', paidAt: '2026-05-30T08:00:00Z' };
    const enter = (amount: number) =>
      by.treasurer.does(
        'enterPayments',
        { payments: [{ ...payment, amount: birr(amount), reference: `No. ${amount}` }] },
        proposals,
      );
    await by.coordinator.does('decide', verdict(await enter(50)));
    await enter(1);
    await caughtUp(server);
    for (const text of await readPages()) expect(text).toMatch(/(a credit of|Is owed) 6\.00/);
    const [officer] = await signIn(server, village, [by.coordinator]);
    await officer.goto(`${server.url}/village/money/confirm`);
    expect(await officer.locator('main').innerText()).toContain('Is owed 6.00');
  });
});
