import { caughtUp } from '../../support/harness/caught-up';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found, giveRole, plan } from '../../support/scenes/village';
import { signIn } from '../driver';
import { shows } from '../kinds/mending';

const papers = { evidence, comparisonEvidence: { ...evidence, sha256: 'b'.repeat(64) } };
const emptyFigures = /\s0\.00|Kept on time|Not counted|Not invited|record in 20/;
const lastYear = 'periodStartsAt: "2024-12-31T21:00:00Z", periodEndsAt: "2025-12-31T21:00:00Z"';

test('A new group sees the results of what it did before it was founded', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 6);
  const { by, members, clusterId, supplierId } = village;
  const { coordinator } = by;
  await moveClock(server, '2026-01-20T08:00:00Z');
  const [page, member] = await signIn(server, village, [coordinator, members[0]!.by]);
  const home = `${server.url}/village`;
  const rows = ['300', '200', '100'].map((quantity, index) => ({
    enterpriseId: members[index]!.enterpriseId,
    quantity,
  }));
  const flour = { kind: 'PURCHASE', title: 'Flour', unit: 'kg', amount: birr(510), priceAlone: birr('1.1'), rows };
  const threeOfSix = { k: 3, n: 6 };

  async function record(changes: object): Promise<void> {
    await coordinator.doesApproved('recordJointAction', { ...flour, settlement: 'OUTSIDE', ...changes });
    await caughtUp(server);
  }

  await step('Home offers to record, and then shows an old estimate', async () => {
    await shows(page, home, /Record what you have done together\s*Or import it from a spreadsheet/);
    await record({ happenedAt: '2024-11-14T09:00:00Z', partyName: 'North Mill' });
    const text = await shows(page, home, /Estimated saving\s+150\.00\sETB\s+All time[^]*3\s*of 6/);
    expect(text).not.toContain('Record what you have');
    expect(text).toMatch(/If officers are members[^]*Open your first order round/);
    expect(text).not.toMatch(emptyFigures);
  });

  await step('every page leads with the estimate while nothing is proven', async () => {
    const year = '?from=2024-01-01&until=2024-12-31';
    const pages = [
      [page, `/results${year}`, /Estimated saving\s+150\.00/],
      [page, `/results/details${year}`, /Estimated saving\s+150\.00[^]*3 members did not take part/],
      [member, '', /Estimated saving\s+75\.00[^]*No reliability score yet/],
      [member, '/benefits', /estimated saving of 75\.00/],
    ] as const;
    for (const [viewer, path, estimate] of pages)
      expect(await shows(viewer, home + path, estimate)).not.toMatch(emptyFigures);
    await shows(page, `${home}/members/${members[0]!.enterpriseId}`, /Estimated saving\s+75\.00/);
    await member.getByRole('link', { name: 'Flour' }).click();
    await shows(member, member.url(), /Recorded afterwards[^]*75\.00[^]*Paid directly\s+255\.00/);
  });

  await step('Results has last year, with estimates by action, member, kind and month', async () => {
    await record({ happenedAt: '2025-11-14T09:00:00Z', comparedAt: '2025-11-02T09:00:00Z', ...papers });
    await record({
      kind: 'SALE',
      title: 'Oil',
      happenedAt: '2025-06-01T09:00:00Z',
      priceAlone: birr('0.75'),
      supplierId,
    });
    await page.goto(`${home}/results`);
    await page.getByRole('link', { name: '2025', exact: true }).click();
    const text = await shows(page, page.url(), /Saved by acting together\s+150\.00\sETB\s+2025\s+plus 60\.00/);
    expect(text).not.toContain('210.00');
    const rowsByTab = { Members: /Presser 0[^]*30\.00/, Types: /Sale[^]*60\.00/, Months: /Jun\w* 2025[^]*60\.00/ };
    expect(text).toMatch(/Oil[^]*60\.00/);
    for (const [name, row] of Object.entries(rowsByTab)) {
      await page.locator('#breakdown').getByRole('link', { name }).click();
      expect(await shows(page, page.url(), row)).toContain('to 31 December 2025');
    }
  });

  await step('the list of members shows an estimate beside a proven saving', async () => {
    await shows(page, `${home}/members`, /Presser 0[^]*75\.00\s+plus [\d.]+ estimated[^]*Presser 1/);
  });

  await step('a member sees only its own figures', async () => {
    const list = await shows(member, `${home}/benefits`, /75\.00\sETB better off[^]*Flour[^]*Flour[^]*Oil/);
    await member.getByRole('link', { name: 'Oil', exact: true }).click();
    const sale = await shows(member, member.url(), /Received directly\s+255\.00/);
    expect(list + sale).not.toMatch(/170\.00|510\.00/);
    const own = await members[5]!.by.ask(
      '{ jointActions(first: 9) { nodes { results { actions } savings { basis } } } }',
    );
    for (const action of own.jointActions.nodes) expect(action).toEqual({ results: { actions: 0 }, savings: [] });
  });

  await step('every rate is out of all members, and answers about the past stay', async () => {
    const answer = await coordinator.ask(`{
      results(${lastYear}) { recorded { participants { k n } } tookPart { k n } funnel { invited } kept { n } }
      known: results(${lastYear}, asOf: "2026-01-19T00:00:00Z") { total { participants { k n } } }
      participationRate(start: "2025-01-01T00:00:00Z", end: "2026-01-01T00:00:00Z") { k n }
      recordedActions(first: 9) { nodes { results { participants { k n } } } }
    }`);
    expect(answer).toEqual({
      results: { recorded: { participants: threeOfSix }, tookPart: threeOfSix, funnel: { invited: 0 }, kept: { n: 0 } },
      known: { total: { participants: { k: 0, n: 0 } } },
      participationRate: threeOfSix,
      recordedActions: { nodes: Array.from({ length: 3 }, () => ({ results: { participants: threeOfSix } })) },
    });
  });

  await step('the plan and the network count each record from its own day', async () => {
    const { recordedActions } = await coordinator.ask('{ recordedActions(first: 1) { nodes { id } } }');
    const activities = [{ name: 'Sell together', actionIds: [recordedActions.nodes[0].id] }];
    await coordinator.does('adoptClusterPlan', { clusterId, ...plan, activities });
    await shows(page, `${home}/clusters/${clusterId}`, /Sell together[^]*Oil[^]*Flour/);
    const { cluster } = await coordinator.ask(`{ cluster(id: "${clusterId}") {
      targets { atStart }
      months(${lastYear}) { members actions linked }
      ties(${lastYear}) { linked partners { role } }
    } }`);
    expect(cluster.targets.slice(0, 3)).toEqual([{ atStart: '3' }, { atStart: '3' }, { atStart: '150' }]);
    expect(cluster.months.slice(4, 6)).toEqual([1, 2].map((actions) => ({ members: 6, actions, linked: 3 })));
    expect(cluster.ties).toEqual({ linked: 3, partners: [{ role: 'BUYER' }] });
  });

  await step('a closed statement stays, and the next one compares with the addition', async () => {
    const yearEndsAt = '2026-12-31T21:00:00.000Z';
    await record({ happenedAt: '2026-01-10T09:00:00Z' });
    await moveClock(server, '2027-01-10T08:00:00Z');
    await by.treasurer.doesApproved('closeYear', { yearEndsAt, cashCounted: birr(0) });
    await record({ happenedAt: '2026-08-10T09:00:00Z' });
    const { closed, next } = await by.treasurer.ask(`{
      closed: annualStatement(yearEndsAt: "${yearEndsAt}") { membersSaved { amount { amount } previous { amount } } }
      next: annualStatement(yearEndsAt: "2027-12-31T21:00:00.000Z") { membersSaved { previous { amount } } }
    }`);
    expect(closed.membersSaved.at(-1)).toEqual({ amount: { amount: '150.00' }, previous: { amount: '60.00' } });
    expect(next.membersSaved).toEqual([{ previous: { amount: '300.00' } }]);
  });

  await step('an auditor recomputes a year into which an earlier record was moved', async () => {
    const { recordedActions } = await coordinator.ask('{ recordedActions(first: 2) { nodes { id } } }');
    const days = { happenedAt: '2027-01-05T09:00:00Z', comparedAt: '2027-01-02T09:00:00Z' };
    await record({ corrects: recordedActions.nodes[1].id, settlement: 'BILLED', supplierId, ...days, ...papers });
    await moveClock(server, '2028-01-10T08:00:00Z');
    const scope = { purpose: '2027', start: '2026-12-31T21:00:00Z', end: '2027-12-31T21:00:00Z' };
    const auditor = await giveRole(server, village, 'selam', { role: 'AUDITOR', scope, end: '2028-03-01T00:00:00Z' });
    const [audit] = await signIn(server, village, [auditor]);
    await audit.goto(`${home}/audit`);
    await audit.getByRole('main').getByRole('link', { name: 'Recompute the year' }).first().click();
    await shows(audit, audit.url(), /All figures agree[^]*Saving as recorded then\s+150\.00\sETB\s+150\.00/);
  });
});

test('Estimated rows do not make the proven saving of two members visible in the plan', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, members, clusterId } = await found(server, 'village', 3);
  await by.coordinator.does('adoptClusterPlan', { clusterId, ...plan });
  const rows = members.map(({ enterpriseId }) => ({ enterpriseId, amount: birr(100), alone: birr(210) }));
  const happenedAt = '2025-11-14T09:00:00Z';
  const proof = { ...papers, comparedAt: happenedAt };

  async function savedAfter(input: object, readAt: string) {
    await by.coordinator.doesApproved('recordJointAction', {
      kind: 'PURCHASE',
      settlement: 'OUTSIDE',
      happenedAt,
      rows,
      ...input,
    });
    await moveClock(server, readAt);
    await caughtUp(server);
    const { cluster } = await members[0]!.by.ask(`{ cluster(id: "${clusterId}") { targets { reached achieved } } }`);
    return cluster.targets[2];
  }

  await savedAfter({ title: 'Salt' }, '2026-01-20T08:00:00Z');
  expect(await savedAfter({ title: 'Tea', rows: rows.slice(0, 2), ...proof }, '2026-04-02T08:00:00Z')).toEqual({
    reached: null,
    achieved: null,
  });
  expect(await savedAfter({ title: 'Oil', ...proof }, '2026-07-02T08:00:00Z')).toEqual({
    reached: '300',
    achieved: '300',
  });
});
