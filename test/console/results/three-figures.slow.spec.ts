import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found, giveRole, plan, type Village } from '../../support/scenes/village';
import { lookAt } from '../browser/browser';
import { layoutFaultsOf } from '../browser/faults';
import { signIn } from '../driver';

async function foundVillage() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer', 'cashier']);
  async function read(reader: Client, path = '', { onPhone = false } = {}): Promise<string> {
    await caughtUp(server);
    const [page] = await signIn(server, village, [reader]);
    await page.goto(`${server.url}/village${path}`);
    if (onPhone) await lookAt(page, async (shown) => expect(await layoutFaultsOf(shown, 360)).toEqual([]));
    return (await page.getByRole('main').innerText()).replaceAll(/\s+/g, ' ').replaceAll('−', '-');
  }
  return { server, village, read, member: village.members[0]!.by, ...village.by };
}

/** Three members pay 800 each for what costs 1,000 alone. */
const buy = (village: Village, changes: object) =>
  village.by.coordinator.doesApproved(
    'recordJointAction',
    flour(village, {
      rows: recordRows(village, 1, 1, 1),
      amount: birr(2400),
      costs: undefined,
      priceAlone: birr(1000),
      ...changes,
    }),
  );

test('Three members save 600, and a bill of 800 is written off in the next quarter', async () => {
  const { server, village, read, member, coordinator, treasurer } = await foundVillage();
  const { clusterId } = village;
  const agency = await giveRole(server, village, 'agency', { role: 'PROGRAMME' });
  await coordinator.does('adoptClusterPlan', { ...plan, clusterId });
  const targets = [{ name: 'Saved', indicator: 'SAVED', value: '5000' }];
  await coordinator.does('adoptProgrammeStrategy', { title: 'Grow', endsAt: plan.endsAt, targets });
  const day = '2026-01-03T08:00:00Z';
  await buy(village, { settlement: 'BILLED', happenedAt: day, comparedAt: day });
  const agencyPages = ['', '/results', '/clusters/all', `/clusters/${clusterId}`];

  await step('everybody reads 600 after the first quarter', async () => {
    await moveClock(server, '2026-04-02T08:00:00Z');
    const home = await read(member);
    expect(home).toMatch(/Your group, Q1 2026 600\.00 ETB saved.*Unlike the officers’ figures/);
    expect(home).not.toContain('only recorded');
    for (const path of agencyPages) expect(await read(agency, path)).toMatch(/600(\.00)? ETB/);
  });

  await step('Results and the statement say that it has only the officers’ word', async () => {
    for (const path of ['/results', '/money/statement', '/money/annual-statement'])
      expect(await read(treasurer, path, { onPhone: true })).toMatch(/600\.00 ETB rest only on the officers’ word/);
  });

  await step('after the second, officers read -400, and nobody else reads a sum', async () => {
    const [{ id: itemId }] = (await village.members[2]!.by.ask('{ myObligations { id } }')).myObligations;
    await treasurer.doesApproved('writeOff', { itemId, reason: 'It has closed.' });
    await moveClock(server, '2026-07-02T08:00:00Z');
    expect(await read(treasurer, '/results')).toContain('-400.00');
    expect(await read(member)).toMatch(/Q1 2026 – Q2 2026 – No saving to show.*Unlike the officers’ figures/);
    for (const path of agencyPages) expect(await read(agency, path)).not.toMatch(/(600|400|1,000)\.00 ETB|600 ETB/);
    // The report has the target’s figure at the quarter’s start, and none at its end.
    expect(await read(agency, `/clusters/${clusterId}/report`)).toContain('600 ETB 1,000 ETB No figure');
    const sums = `{ programmeStrategy(byQuarter: true) { targets { achieved } }
      cluster(id: "${clusterId}") { targets(byQuarter: true) { indicator achieved } } }`;
    const { programmeStrategy, cluster } = await agency.ask(sums);
    expect(programmeStrategy.targets).toEqual([{ achieved: null }]);
    expect(cluster.targets).toContainEqual({ indicator: 'SAVED', achieved: null });
  });

  await step('while the first quarter keeps its totals', async () => {
    const { quarterTotals } = await agency.ask(`{ quarterTotals(at: "${day}") { saved { amount } } }`);
    expect(quarterTotals.saved.amount).toBe('600.00');
  });

  await step('and a closed statement keeps the backing of its closing day', async () => {
    const query =
      '{ annualStatement(yearEndsAt: "2026-12-31T21:00:00Z") { savingBacking { officersWord { amount } } } }';
    await moveClock(server, '2027-01-10T08:00:00Z');
    await treasurer.doesApproved('closeYear', { yearEndsAt: '2026-12-31T21:00:00Z', cashCounted: birr(0) });
    await caughtUp(server);
    const atClosing = await treasurer.ask(query);
    expect(atClosing.annualStatement.savingBacking).not.toBeNull();
    await moveClock(server, '2027-01-12T08:00:00Z');
    const { recordedActions } = await member.ask('{ recordedActions(first: 1) { nodes { id } } }');
    await coordinator.doesApproved('withdrawRecordedAction', {
      recordId: recordedActions.nodes[0].id,
      reason: 'Wrong.',
    });
    await caughtUp(server);
    expect(await treasurer.ask(query)).toEqual(atClosing);
  });
});

test('Members read that last year’s purchase was only recorded in the first quarter', async () => {
  const { server, village, read, member } = await foundVillage();
  const day = '2025-06-03T08:00:00Z';
  await buy(village, { happenedAt: day, comparedAt: day, evidence: undefined, comparisonEvidence: undefined });
  await moveClock(server, '2026-04-02T08:00:00Z');
  expect(await read(member, '', { onPhone: true })).toMatch(
    /Your group, Q1 2026 600\.00 ETB estimated.*earlier joint actions that were only recorded in this period/,
  );
});
