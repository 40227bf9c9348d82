// Commitments are judged at the association's last event, so that an audit of the log gets the same figure. A bill of
// 5 January is due on 4 February. Its days of grace end on 6 March, which is an event.
import { FlourPurchase, orders } from '../../docs/flour-purchase';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';

/** All three members pay, and Alder's payment is reversed on this day. */
async function reverseOn(day: string, isReturned: boolean) {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const flour = await FlourPurchase.billed(server, village);
  const debts = await flour.balances();
  for (const [index, { name }] of orders.entries()) await flour.pay(name, debts[index]!);
  const alder = flour.idOf('Alder');
  const { accountItems } = await flour.ask(`{ accountItems(first: 9, partyId: "${alder}") { nodes { id kind } } }`);
  const itemId = accountItems.nodes.find(({ kind }: { kind: string }) => kind === 'PAYMENT_IN').id;
  await moveClock(server, `${day}T10:00:00Z`);
  await village.by.treasurer.doesApproved('reverseItem', { itemId, reason: 'No money came.', isReturned });

  /** How many of Alder's commitments count in the results and in its record, and how many are overdue. */
  return async (today: string, { hasEvent = false } = {}): Promise<number[]> => {
    await moveClock(server, `${today}T10:00:00Z`);
    if (hasEvent) await flour.pay('Mill', 1);
    await caughtUp(server);
    const { results, enterprise } = await flour.ask(`{ results(enterpriseId: "${alder}") { total { kept { n } } }
      enterprise(id: "${alder}") { record { kept { n } } reliability { overdue } } }`);
    return [results.total.kept.n, enterprise.record.kept.n, enterprise.reliability.overdue];
  };
}

describe.each([true, false])('A bill whose payment is reversed with isReturned: %s', (isReturned) => {
  it('counts at the end of its grace, if nothing else is recorded after its due day', async () => {
    const read = await reverseOn('2026-01-07', isReturned);
    expect(await read('2026-01-17', { hasEvent: true })).toEqual([0, 0, 0]);
    expect(await read('2026-02-18')).toEqual([0, 0, 1]);
    expect(await read('2026-03-08')).toEqual([1, 1, 1]);
  });

  it('counts with the first event after its time to pay', async () => {
    const read = await reverseOn('2026-02-10', isReturned);
    expect(await read('2026-02-11')).toEqual(isReturned ? [1, 1, 1] : [0, 0, 0]);
    expect(await read('2026-02-20', { hasEvent: true })).toEqual([1, 1, 1]);
  });
});
