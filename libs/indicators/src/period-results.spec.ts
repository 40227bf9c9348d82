import { formatMoney, type Fact } from '@jointly/kernel';
import { calculateActionResults, calculatePeriodParticipation } from './period-results';
import { hardShare, periodSavings, savingChanges } from './savings/period-savings';
import { foldFacts, folds } from './states';
import { day, fact, firm, owes, purchase, saves, shows } from './testing/facts';

type Dated = readonly [on: number, ...facts: Fact[]];

/** The results from one day until before another, in months of 30 days. The last event was on day 100. */
function resultsOf(story: readonly Dated[], from: number, until: number) {
  const period = { from: day(from), until: day(until) };
  const monthEnds = Array.from({ length: (until - from) / 30 }, (_, month) => day(from + 30 * (month + 1)));
  const dated = story.flatMap(([on, ...facts]) => (on < until ? facts.map((fact) => ({ on, fact })) : []));
  const facts = dated.map(({ fact }) => fact);
  let saved = folds.savings.initial;
  const changes = dated
    .flatMap(({ on, fact }) =>
      savingChanges(Object.values(saved), Object.values((saved = folds.savings.evolve(saved, fact))), day(on)),
    )
    .filter(({ recordedAt }) => recordedAt >= period.from);
  const isActive = (enterprise: string) =>
    dated.some(({ on, fact }) => on >= from && 'enterprise' in fact && fact.enterprise === enterprise);
  const involvements = Object.values(foldFacts(folds.participation, facts)).filter((involvement) =>
    isActive(involvement.enterprise),
  );
  const obligations = Object.values(foldFacts(folds.reliability, facts)).flatMap((own) => Object.values(own));
  const results = calculateActionResults(involvements, obligations, period, day(100));
  return {
    ...calculatePeriodParticipation([results], monthEnds, ['abebe', 'chala', 'dita'].map(firm)),
    savings: periodSavings(changes, monthEnds),
    hardShare: hardShare(changes, 'ETB'),
  };
}

const oil = { action: purchase('bp2') };

describe('The savings of a period', () => {
  const story: Dated[] = [
    [5, saves('CONTRACTED', 'abebe', 10, 1_000, 800)],
    [10, saves('REALISED', 'abebe', 10, 1_000, 900), saves('REALISED', 'chala', 20, 2_000, 1_700)],
    [40, saves('REALISED', 'abebe', 5, 500, 450, oil)],
    // A credit note lowers Abebe's first bill by 30.
    [70, saves('REALISED', 'abebe', 10, 1_000, 870)],
  ];
  const savingsIn = (from: number, until: number) => resultsOf(story, from, until).savings[0]!;

  test('add up to the same by month, by joint action and by member', () => {
    const { saving, rate, members, byMonth, byAction, byMember } = savingsIn(0, 90);
    expect([formatMoney(saving), rate, members]).toEqual(['480.00', '0.137143', 2]);
    expect(byMonth.map(formatMoney)).toEqual(['400.00', '50.00', '30.00']);
    expect(byAction.map((row) => [row.actionId, formatMoney(row.saving)])).toEqual([
      ['bp1', '430.00'],
      ['bp2', '50.00'],
    ]);
    expect(byMember.map((row) => [row.enterpriseId, formatMoney(row.saving)])).toEqual([
      ['chala', '300.00'],
      ['abebe', '180.00'],
    ]);
  });

  test('include a correction in the period in which it is made, not in the period that it corrects', () => {
    expect([savingsIn(0, 30), savingsIn(60, 90)].map(({ saving }) => formatMoney(saving))).toEqual(['400.00', '30.00']);
  });

  test('are listed separately for firm (hard) and estimated (soft) comparison prices', () => {
    const soft = (fact: Fact) => ({ ...fact, basis: 'BENCHMARK', class: 'SOFT' }) as Fact;
    const hard = saves('REALISED', 'abebe', 10, 1_000, 900);
    const { savings, hardShare } = resultsOf(
      [[1, hard, soft(hard), soft(saves('REALISED', 'chala', 3, 400, 300))]],
      0,
      30,
    );
    expect(savings.map((saving) => [saving.class, formatMoney(saving.saving)])).toEqual([
      ['SOFT', '200.00'],
      ['HARD', '100.00'],
    ]);
    expect(hardShare).toBe('0.750000');
  });
});

describe('The participation of a period', () => {
  const invited = (name: string) => fact({ fact: 'invited', enterprise: firm(name) });
  const story: Dated[] = [
    [1, invited('abebe'), invited('chala'), invited('dita')],
    [2, fact({ fact: 'responded', enterprise: firm('dita'), response: 'DECLINED', reason: 'COST' })],
    [3, owes('abebe', 'seed', { due: 35 }), owes('chala', 'more seed', { due: 35 })],
    [20, shows('abebe', 'seed', { on: 20 })],
    [65, shows('chala', 'more seed', { on: 65, outcome: '0' })],
  ];

  test('counts the members that met an obligation in the period, and lists the other members', () => {
    const { tookPart, inactive, months, funnel, declined } = resultsOf(story, 0, 90);
    expect([tookPart.k, tookPart.n, funnel.invited, months.map((month) => month.tookPart)]).toEqual([
      1,
      3,
      3,
      [1, 1, 1],
    ]);
    expect(inactive).toMatchObject([
      { enterpriseId: 'chala', responded: 0 },
      { enterpriseId: 'dita', responded: 1 },
    ]);
    expect(declined).toEqual([{ reason: 'COST', count: 1 }]);
  });

  test('counts the invitations of every member, whether or not it has paid', () => {
    expect(resultsOf(story, 0, 90).invitations).toMatchObject([
      { enterpriseId: 'abebe', invited: 1 },
      { enterpriseId: 'chala', invited: 1, responded: 0 },
      { enterpriseId: 'dita', invited: 1, responded: 1 },
    ]);
  });

  test('ignores earlier activity, but counts earlier commitments that fall due in the period', () => {
    expect(resultsOf(story, 30, 90)).toMatchObject({ tookPart: { k: 0 }, declined: [], kept: { k: 1, n: 2 } });
  });

  test('counts a commitment in the month in which it was due, also if it was met earlier', () => {
    const { months, keptByKind } = resultsOf(story, 0, 90);
    expect(months.map(({ kept }) => [kept.k, kept.n])).toEqual([
      [0, 0],
      [1, 2],
      [0, 0],
    ]);
    expect(keptByKind).toMatchObject([{ kind: 'PAYMENT', kept: { k: 1, n: 2 } }]);
  });
});
