import { mapValues, sumBy } from 'es-toolkit';
import { caughtUp } from '../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { cheeseDelivered, shopPrice } from '../support/scenes/cheese';
import { birr, evidence, found, giveRole, plan, type Village } from '../support/scenes/village';

const saved = 'saved { amount }';
const happened = (end: string) => `periodStartsAt: "2026-01-01T00:00:00Z", periodEndsAt: "2026-${end}T00:00:00Z"`;
const recorded = (end: string) => `start: "2026-01-01T00:00:00Z", end: "2026-${end}T00:00:00Z"`;
const quarter = `quarterTotals(at: "2026-02-01T00:00:00Z") { ${saved} achieved { amount } participants { k n } takingPart }`;
const yearEndsAt = '2026-12-31T21:00:00.000Z';

const addUp = (rows: readonly { saved: { amount: string } }[]) => sumBy(rows, (row) => Number(row.saved.amount));

/** The total of each report that takes a period. */
async function totalsIn({ by, clusterId }: Village, period: string) {
  const { results, cluster } = await by.coordinator.ask(`{ results(${period}) { total { ${saved} } }
    cluster(id: "${clusterId}") { targets(${period}) { achieved } months(${period}) { saved } results(${period}) { ${saved} } } }`);
  return {
    results: addUp([results.total]),
    target: Number(cluster.targets[2].achieved),
    months: Number(cluster.months.at(-1).saved),
    actions: addUp(cluster.results),
  };
}

/** The total of each report that has all that is known now. */
async function totalsNow(village: Village) {
  const { coordinator } = village.by;
  const { savingTrace, quarterTotals, cluster } = await coordinator.ask(`{ ${quarter}
    savingTrace { total { ${saved} } parts { ${saved} } } cluster(id: "${village.clusterId}") { targets { reached } } }`);
  const { programmeStrategy } = await coordinator.ask('{ programmeStrategy { targets { achieved reached } } }');
  const { replayIndicators } = await coordinator.ask(
    '{ replayIndicators { state { field after { money { amount } } } } }',
  );
  return {
    ...(await totalsIn(village, happened('04-01'))),
    reached: Number(cluster.targets[2].reached),
    strategy: Number(programmeStrategy.targets[0].achieved),
    quarter: Number(quarterTotals.achieved.amount),
    trace: addUp([savingTrace.total]),
    traceParts: addUp(savingTrace.parts),
    replay: Number(
      replayIndicators.state.find(({ field }: { field: string }) => field === 'saved').after[0].money.amount,
    ),
  };
}

const expectAll = (totals: Record<string, number>, total: number) =>
  expect(totals).toEqual(mapValues(totals, () => total));

/** Members' savings, what the association bore, and the total. */
async function statement({ by }: Village, endsAt: string, column = 'amount'): Promise<number[]> {
  const row = `{ ${column} { amount } }`;
  const { annualStatement: shown } = await by.treasurer.ask(
    `{ annualStatement(yearEndsAt: "${endsAt}") { membersSaved ${row} borneByAssociation ${row} saved ${row} } }`,
  );
  return [...shown.membersSaved, shown.borneByAssociation, shown.saved].map((line) => Number(line[column].amount));
}

const lastPaidBy = (members: Village['members']) => ({
  basis: 'LAST_PAID',
  memberPrices: members.map(({ enterpriseId }) => ({ enterpriseId, unitPrice: birr(13) })),
});

/** Cheese for 180 alone arrives in February. In March it is invoiced at 210, of which three members pay 165. */
async function buyCheese(server: SpawnedServer, village: Village, baselines: readonly object[]): Promise<string> {
  const { by, supplierId } = village;
  const members = village.members.slice(0, 3);
  const purchaseId = await cheeseDelivered(server, { ...village, members }, {}, baselines);
  await moveClock(server, '2026-03-10T08:00:00Z');
  const lines = [
    { kind: 'GOODS', amount: birr(150) },
    { kind: 'DUTY', amount: birr(60) },
  ];
  const invoice = await by.treasurer.does(
    'recordInvoice',
    { purchaseId, supplierId, number: 'D-1', lines, evidence },
    proposals,
  );
  await by.cashier.does('decide', verdict(invoice));
  await by.cashier.does('absorbExcessCost', { purchaseId, asLoss: true });
  await caughtUp(server);
  return purchaseId;
}

test('A purchase shows the same saving in every report, also when the association bears an excess cost', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4);
  const { by, clusterId } = village;
  await by.coordinator.does('adoptClusterPlan', { clusterId, ...plan });
  await by.coordinator.does('adoptProgrammeStrategy', {
    title: 'Oil',
    endsAt: '2028-01-01T00:00:00Z',
    targets: [{ name: 'Saved', indicator: 'SAVED', value: '1000' }],
  });
  const ministry = await giveRole(server, village, 'ministry', { role: 'PROGRAMME' });
  const purchaseId = await buyCheese(server, village, [shopPrice, lastPaidBy(village.members.slice(0, 3))]);
  await moveClock(server, '2026-04-02T08:00:00Z');
  const quarterTotals = { saved: { amount: '-30.00' }, achieved: null, participants: { k: 3, n: 4 }, takingPart: 0 };

  await step('has the same total in every report', async () => {
    expectAll(await totalsNow(village), -30);
    expectAll(await totalsIn(village, recorded('04-01')), -30);
    expect(await statement(village, yearEndsAt)).toEqual([15, 45, -30]);
    expect(await ministry.ask(`{ ${quarter} }`)).toEqual({ quarterTotals });
    const { savingTrace } = await by.coordinator.ask(
      `{ savingTrace(actionId: "${purchaseId}") { parts { ${saved} } } }`,
    );
    expect(savingTrace.parts).toEqual(Array(3).fill({ saved: { amount: '5.00' } }));
  });

  await step('counts in the month of its delivery, unless a program asks what was recorded', async () => {
    expectAll(await totalsIn(village, happened('02-20')), -30);
    expectAll(await totalsIn(village, recorded('02-20')), 0);
    await expect(totalsIn(village, `${happened('02-20')}, ${recorded('02-20')}`)).rejects.toThrow('Give either');
  });

  await step('can be asked for by the earlier version of the formula, and by no unknown one', async () => {
    const ask = (version: number) =>
      by.coordinator.ask(`{ results(formulaVersion: ${version}) { formulaVersion total { ${saved} } } }`);
    expect(await ask(3)).toEqual({ results: { formulaVersion: 3, total: { saved: { amount: '-30.00' } } } });
    await expect(ask(2)).rejects.toThrow('3 or more');
  });

  await step('has three participants, although nobody has paid', async () => {
    const { cluster, idle, unpaid, fewest } = await by.coordinator.ask(`{
      idle: enterprises(first: 9, only: IDLE) { nodes { name } } unpaid: enterprises(first: 9, only: NOT_TAKEN_PART) { nodes { name } }
      fewest: enterprises(first: 1, orderBy: ACTIONS) { nodes { name } }
      cluster(id: "${clusterId}") { targets { achieved reached } results { participants } months(${happened('02-20')}) { participants takingPart } } }`);
    expect(cluster.targets[0]).toEqual({ achieved: '3', reached: '0' });
    expect([cluster.results[0], cluster.months[1]]).toEqual([{ participants: 3 }, { participants: 3, takingPart: 0 }]);
    expect([...idle.nodes, ...fewest.nodes]).toEqual([{ name: 'Presser 3' }, { name: 'Presser 3' }]);
    expect(unpaid.nodes).toHaveLength(4);
  });

  await step(
    'is corrected by a later write-off, except in the closed statement and a programme’s quarter',
    async () => {
      await moveClock(server, '2027-01-10T08:00:00Z');
      await by.treasurer.doesApproved('closeYear', { yearEndsAt, cashCounted: birr(0) });
      const unpaid = await village.members[0]?.by.ask('{ myObligations { id } }');
      await by.treasurer.doesApproved('writeOff', { itemId: unpaid.myObligations[0].id, reason: 'It has closed.' });
      await caughtUp(server);
      expectAll(await totalsNow(village), -90);
      expectAll(await totalsIn(village, recorded('04-01')), -30);
      expect(await statement(village, yearEndsAt)).toEqual([15, 45, -30]);
      expect(await statement(village, '2027-12-31T21:00:00.000Z', 'previous')).toEqual([10, 100, -90]);
      expect(await ministry.ask(`{ ${quarter} }`)).toEqual({ quarterTotals });
      const { enterprises } = await by.coordinator.ask(
        `{ enterprises(first: 9, orderBy: SAVED) { nodes { results { ${saved} } } } }`,
      );
      expect(enterprises.nodes).toEqual(
        ['0.00', '0.00', '5.00', '5.00'].map((amount) => ({ results: { saved: { amount } } })),
      );
    },
  );
});

test('A programme sees no saving for a quarter in which only one member has a proven baseline price', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const ministry = await giveRole(server, village, 'ministry', { role: 'PROGRAMME' });
  await buyCheese(server, village, [{ ...shopPrice, basis: 'BUDGET' }, lastPaidBy(village.members.slice(0, 1))]);
  await moveClock(server, '2026-04-02T08:00:00Z');
  const { quarterTotals } = await ministry.ask(`{ ${quarter} }`);
  expect(quarterTotals).toMatchObject({ participants: { k: 3 }, saved: null, achieved: null });
});
