import { instant, money, neutral } from '@jointly/kernel';
import { reliability } from './reliability';
import { abebe, bill, bills, disputes, excuses, fifteenth, figureOf, firstOfMay, rules } from '../testing/bills';
import { day, fact, fold, owes, shows } from '../testing/facts';

const punctual = (minor: number) => bills(...[1, 2, 3].map((month) => ({ month, minor })));

/** 40,000 a month: on time in January, 15 days late in February, and in March as given. */
const slipping = (late: number | 'never' = 'never') =>
  bills(
    { month: 1, minor: 40_000_00 },
    { month: 2, minor: 40_000_00, late: 15 },
    { month: 3, minor: 40_000_00, late, id: 'march' },
  );

/** 20,000 on time in each month from March 2025 to February 2026. */
const goodYear = bills(...Array.from({ length: 12 }, (_, n) => ({ month: n - 9, minor: 20_000_00 })));

const inApril = (number: number, minor: number) =>
  bills(...Array.from({ length: number }, () => ({ month: 4, minor })));

describe('A member’s reliability figure', () => {
  test('is high for a member that pays small bills on time, as for one that pays large ones', () => {
    expect(figureOf(punctual(11_44))).toEqual({
      enterpriseId: 'abebe',
      status: 'PUBLISHED',
      expected: '0.933794',
      low: '0.703435',
      high: '0.999992',
      n: 3,
      months: 3,
      commitments: { k: 3, n: 3, value: '1.000000' },
      overdue: 0,
      writtenOff: 0,
      disputed: 0,
      goodRecord: true,
      evidence: '2.531331',
      kept: '2.531331',
      broken: '0.000000',
      asOf: firstOfMay,
      rulesVersion: 4,
      formulaVersion: 7,
    });
    expect(figureOf(punctual(11_440_00))).toEqual(figureOf(punctual(11_44)));
  });

  test('hardly rises when a member in arrears pays twenty tiny bills', () => {
    expect(figureOf(slipping())).toMatchObject({ kept: '1.218465', broken: '1.422249', expected: '0.628883' });
    expect(figureOf([...slipping(), ...inApril(20, 1_00)]).expected).toBe('0.628921');
  });

  test('rises equally whether a month’s amount is paid as one bill or as twenty', () => {
    expect(figureOf([...slipping(), ...inApril(1, 40_000_00)]).expected).toBe('0.691648');
    expect(figureOf([...slipping(), ...inApril(20, 2_000_00)]).expected).toBe('0.691648');
  });

  test('falls further for a large unpaid bill than for a usual one, up to a limit', () => {
    const after = (minor: number) => figureOf([...goodYear, ...bill({ month: 3, minor, late: 'never' })]);
    expect(figureOf(goodYear)).toMatchObject({ kept: '7.505472', expected: '0.968439' });
    expect(after(20_000_00).expected).toBe('0.876255');
    expect(after(2_000_000_00)).toMatchObject({ expected: '0.428053', broken: '12.000000' });
  });

  test('counts a large bill that is paid within 90 days as one late month', () => {
    const broken = (late: number) =>
      Number(figureOf([...goodYear, ...bill({ month: 3, minor: 2_000_000_00, late })], instant('2026-07-01')).broken);
    expect(broken(90)).toBeLessThan(1);
    expect(broken(91)).toBeCloseTo(12 * broken(90), 4);
  });

  test('recovers more in two years if a missed bill was paid late than if it stays unpaid', () => {
    const twoYearsOn = instant('2028-05-01');
    expect(figureOf(slipping(), twoYearsOn).expected).toBe('0.587798');
    expect(figureOf(slipping(47), twoYearsOn).expected).toBe('0.761519');
  });

  test('is unchanged by disputing a missed bill, but leaves the bill out while it is excused', () => {
    const disputed = [...slipping(), disputes('march')];
    expect(figureOf(disputed)).toEqual({ ...figureOf(slipping()), disputed: 1 });
    const excused = [...disputed, excuses('march')];
    expect(figureOf(excused)).toMatchObject({ n: 2, months: 2, disputed: 0, overdue: 1 });
    expect(figureOf([...excused, ...bill({ month: 3, minor: 1_00, late: 40, id: 'march' })]).n).toBe(2);
    expect(figureOf([...excused, ...bill({ month: 3, minor: 1_00, id: 'march' })]).n).toBe(3);
    expect(figureOf([...excused, excuses('march', false)])).toEqual(figureOf(slipping()));
  });

  test('is published only with enough months of bills, however many bills there are', () => {
    const twoMonths = [...bill({ month: 3, minor: 1_00 }), ...inApril(20, 1_00)];
    const unpublished = { status: 'INSUFFICIENT_EVIDENCE', expected: null, low: null, high: null, goodRecord: false };
    expect(figureOf(twoMonths)).toMatchObject({ ...unpublished, n: 21, months: 2 });
    expect(figureOf(twoMonths, firstOfMay, { minimumMonths: 2 }).status).toBe('PUBLISHED');
    expect(figureOf([])).toMatchObject({ ...unpublished, n: 0, evidence: '0.000000' });
  });

  test('is published once the minimum number of obligations is reached, even within one month', () => {
    const statusOf = (count: number) =>
      figureOf(inApril(count, 1_00), firstOfMay, { minimumObservations: 12, minimumMonths: 1 }).status;
    expect([11, 12].map(statusOf)).toEqual(['INSUFFICIENT_EVIDENCE', 'PUBLISHED']);
  });

  test('takes a bill that was paid early into account only once the month of its due date has begun', () => {
    const early = bill({ month: 6, minor: 1_00, late: -60 });
    expect(figureOf(early)).toMatchObject({ n: 1, months: 0, evidence: '0.000000' });
    expect(figureOf(early, instant('2026-06-01'))).toMatchObject({ months: 1, evidence: '1.000000' });
  });

  test('does not rate the member as having a good record while a bill or dues are overdue', () => {
    const dues = { obligation: 'dues', enterprise: abebe, dueAt: fifteenth(4), value: money(5_00, 'ETB') };
    const owed = [bill({ month: 4, minor: 1_00, late: 'open' }), [fact({ fact: 'otherDebt', ...dues, unpaid: 5_00 })]];
    for (const debt of owed) {
      expect(figureOf([...punctual(11_44), ...debt], fifteenth(4)).goodRecord).toBe(true);
      expect(figureOf([...punctual(11_44), ...debt])).toMatchObject({
        expected: '0.933794',
        overdue: 1,
        goodRecord: false,
      });
    }
  });

  test('counts a bill as a quarter kept if only a quarter of it was paid on time', () => {
    const parts = [shows('abebe', 'o1', { share: '0.25' }), shows('abebe', 'o1', { share: '0.75', outcome: '0' })];
    expect(figureOf([owes('abebe', 'o1'), ...parts], day(0))).toMatchObject({
      n: 1,
      kept: '0.250000',
      broken: '0.750000',
    });
  });

  test('ignores obligations that were cancelled, worth nothing or never owed', () => {
    const cancelled = [owes('abebe', 'o1'), shows('abebe', 'o1', { outcome: neutral })];
    const free = [owes('abebe', 'o2', { birr: 0 }), shows('abebe', 'o2')];
    expect(figureOf([...cancelled, ...free, shows('abebe', 'ghost')])).toMatchObject({ n: 0, months: 0 });
  });

  test('ignores an outcome that a correction has superseded', () => {
    const wrong = shows('abebe', 'o1', { outcome: '0' });
    const right = shows('abebe', 'o1', { outcome: '1' }, { supersedes: wrong.id });
    expect(figureOf([owes('abebe', 'o1'), wrong], day(0)).broken).toBe('1.000000');
    expect(figureOf([owes('abebe', 'o1'), wrong, right], day(0))).toMatchObject({
      kept: '1.000000',
      broken: '0.000000',
    });
  });

  test('uses only outcomes that were observed by the date asked for', () => {
    const facts = [owes('abebe', 'o1', { due: 10 }), shows('abebe', 'o1', { on: 20, outcome: '0.666667' })];
    expect([figureOf(facts, day(19)).n, figureOf(facts, day(20)).n]).toEqual([0, 1]);
  });

  test('is computed separately for each enterprise, and the enterprises are listed in order', () => {
    const facts = [...bill({ month: 1, minor: 1_00, of: 'chala' }), ...punctual(1_00)];
    const all = reliability.view(fold(reliability, facts), firstOfMay, rules);
    expect(all.map(({ enterpriseId, n }) => `${enterpriseId} ${n}`)).toEqual(['abebe 3', 'chala 1']);
  });
});
