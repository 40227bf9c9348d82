import * as commands from '@jointly/domain';
import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  idIn,
  january,
  kg,
  memberId,
  price,
  treasurer,
  workdays,
  type AssetSetting,
} from '@jointly/domain/testing';
import { instant, type Instant } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';

/** The second one of the asset, which is open from Monday to Friday from five to three in UTC. */
const week = [january(12, '00:00'), january(19, '00:00')] as const;
const press = (setting: AssetSetting = {}) =>
  new AssetStory({
    meterUnit: 'kg',
    rules: { openingHours: [...workdays], nonMembers: true, noShowMinutes: 60 },
    ...setting,
  });

/** The association's last event is one of others, at the period's end. */
const stated = (story: AssetStory, from: Instant, until: Instant, asOf = until) =>
  lookAt(story, async ({ sharedAssets }) => {
    const statement = await sharedAssets.statement(story.id, { from, until }, { sequence: 1_000, asOf });
    return statement!;
  });

const costs = (story: AssetStory, variable: boolean, birr: number, incurredAt: Instant): string => {
  const cost = { category: 'OTHER', variable, amount: etb(birr) } as const;
  return idIn(story.does(commands.RecordAssetCost, cost, treasurer, incurredAt), 'costId');
};

/** A week of fifty open hours: two uses, a no-show, five hours of maintenance and a night without power. */
function weekOfUse(story = press()) {
  story.admit(memberId(9));
  const own = story.book(1, january(12, '07:00'), january(12, '09:00'));
  const others = story.book(9, january(13, '06:00'), january(13, '09:00'));
  const missed = story.book(3, january(16, '07:00'), january(16, '11:00'));
  const maintenance = { title: 'Oil change', start: january(14, '05:00'), end: january(14, '10:00') };
  story.does(commands.ScheduleMaintenance, maintenance);
  story.handsOver(own, january(12, '07:00'), { reading: '100' });
  story.takesBack(own, january(12, '09:00'), { reading: '350' });
  story.handsOver(others, january(13, '06:00'), { reading: '350' });
  story.takesBack(others, january(13, '10:00'), { reading: '600' });
  const down = { expectedEndAt: january(16, '05:00'), cause: 'OTHER' } as const;
  story.at(january(15, '13:00')).does(commands.ReportDowntime, down, custodian);
  story.at(january(16, '06:00')).does(commands.EndDowntime, {}, custodian);
  story.at(january(17, '08:00'));
  const fixed = costs(story, false, 100, january(14, '00:00'));
  const variable = costs(story, true, 60, january(15, '00:00'));
  return { story, missed, fixed, variable };
}

describe('The statement of an asset', () => {
  it('counts the nights in which a member may keep it as available', async () => {
    const rules = { openingHours: [...workdays], maximumMinutes: 4_320, isBilledAsBooked: true };
    const story = press({ rules: { ...rules, canBeKeptOvernight: true } });
    story.book(1, january(12, '05:00'), january(14, '15:00'));
    const { utilisation } = await stated(story.at(week[1]), ...week);
    expect(utilisation).toMatchObject({ usedHours: '58.000000', availableHours: '78.000000' });
  });

  it('gives its utilisation and cost recovery', async () => {
    const { story } = weekOfUse();
    costs(story.at(week[1]), true, 70, week[1]);
    const statement = await stated(story, ...week);
    expect(statement).toMatchObject({ asOf: week[1], sequence: 1_000 });
    expect(statement.utilisation).toEqual({
      openHours: '50.000000',
      scheduledHours: '45.000000',
      downtimeHours: '3.000000',
      availableHours: '42.000000',
      bookedHours: '6.000000',
      usedHours: '6.000000',
      usedByMembers: '2.000000',
      usedByOthers: '4.000000',
      usedByRuns: '0.000000',
      utilisation: '0.142857',
      availability: '0.933333',
      noShows: { k: 1, n: 3, value: '0.333333' },
      formulaVersion: 2,
    });
    // It loses 540 000 in ten years of 365 days.
    expect(statement.costRecovery).toEqual({
      usageIncomeOfMembers: etb(400),
      usageIncomeOfOthers: etb(1_200),
      feeIncome: etb(100),
      runIncome: etb(0),
      income: etb(1_700),
      fixedCosts: etb(100),
      variableCosts: etb(60),
      runCosts: etb(0),
      depreciation: etb(1_035.62),
      cost: etb(1_195.62),
      result: etb(504.38),
      recovery: '1.421856',
      breakEvenPerHour: '199.270000',
      breakEvenPerUnit: '2.391240',
      formulaVersion: 1,
    });
    expect(statement).toMatchObject({ bookings: 3, uses: 2, runs: 0 });
  });

  it('splits hours and costs between two periods, so that they add up to the whole', async () => {
    const { story } = weekOfUse();
    const first = await stated(story, week[0], january(13, '08:00'));
    const second = await stated(story, january(13, '08:00'), week[1]);
    const both = await stated(story, ...week);
    const hours = [first, second, both].map(({ utilisation }) => [utilisation.openHours, utilisation.usedHours]);
    expect(hours).toEqual([
      ['13.000000', '4.000000'],
      ['37.000000', '2.000000'],
      ['50.000000', '6.000000'],
    ]);
    expect([first, second, both].map(({ uses }) => uses)).toEqual([2, 1, 2]);
    const costs = [first, second, both].map(({ costRecovery }) => costRecovery.cost.minor);
    expect(costs[0]! + costs[1]!).toBe(costs[2]);
  });

  it('is dated as of the asset’s last event if the caller passes an older log position', async () => {
    const { story } = weekOfUse();
    await lookAt(story, async ({ sharedAssets }) => {
      const { sequence, asOf } = (await sharedAssets.asset(story.id))!;
      const period = { from: week[0], until: week[1] };
      const found = await sharedAssets.statement(story.id, period, {
        sequence: 1,
        asOf: january(1, '00:00'),
      });
      expect(found).toMatchObject({ sequence, asOf });
    });
  });

  it('counts a use that is still under way up to the present, however long ago it began', async () => {
    const story = press();
    const id = story.book(1, january(12, '06:00'), january(12, '09:00'));
    story.handsOver(id, january(12, '06:00'), { reading: '100' });
    const used = async (from: Instant, until: Instant, now: Instant) => {
      const { utilisation, uses } = await stated(story, from, until, now);
      return [utilisation.usedHours, uses];
    };
    expect(await used(...week, january(12, '08:30'))).toEqual(['2.500000', 1]);
    expect(await used(week[0], january(13, '00:00'), january(15, '00:00'))).toEqual(['18.000000', 1]);
    expect(await used(january(20, '00:00'), january(21, '00:00'), january(20, '06:00'))).toEqual(['6.000000', 1]);
  });

  it('counts a completed joint run as used time, with its income and cost', async () => {
    const story = press();
    const slot = { start: january(15, '05:00'), end: january(15, '09:00'), joiningEndsAt: january(14, '12:00') };
    const terms = { capacity: kg(500), sharing: 'EQUAL', estimatedCost: etb(90) } as const;
    const runId = idIn(story.does(commands.ScheduleRun, { title: 'Pressing day', ...slot, ...terms }), 'runId');
    const third = memberId(3);
    story.does(commands.JoinRun, { runId, enterpriseId: third, quantity: kg(100) }, delegateOf(third));
    weekOfUse(story);
    const ahead = await stated(story, ...week);
    expect(ahead.utilisation).toMatchObject({ bookedHours: '10.000000', usedHours: '6.000000' });

    story.does(commands.CompleteRun, { runId, cost: etb(80) }, undefined, january(15, '08:00'));
    const { utilisation, costRecovery, runs } = await stated(story, ...week);
    const hours = { bookedHours: '9.000000', usedHours: '9.000000', usedByMembers: '2.000000', usedByRuns: '3.000000' };
    expect(utilisation).toMatchObject({ ...hours, utilisation: '0.214286' });
    const money = { runIncome: etb(80), income: etb(1_780), runCosts: etb(80), cost: etb(1_275.62) };
    expect(costRecovery).toMatchObject({ ...money, result: etb(504.38), breakEvenPerHour: '199.270000' });
    expect(runs).toBe(1);
  });

  it('leaves a waived fee out of the income', async () => {
    const { story, missed } = weekOfUse();
    const excused = { ...story.naming(missed), reason: 'The road was flooded.' };
    story.does(commands.ExcuseBooking, excused, custodian);
    const { feeIncome, income } = (await stated(story, ...week)).costRecovery;
    expect([feeIncome, income]).toEqual([etb(0), etb(1_600)]);
  });

  it('leaves a voided cost out of every period, and the list of costs shows it as voided', async () => {
    const { story, fixed, variable } = weekOfUse();
    const nextWeek = costs(story.at(week[1]), true, 70, week[1]);
    const voidedAt = january(21, '08:00');
    story.at(voidedAt).does(commands.VoidAssetCost, { costId: variable, reason: 'Of another asset.' }, treasurer);
    const { costRecovery } = await stated(story, ...week);
    expect(costRecovery).toMatchObject({ variableCosts: etb(0), fixedCosts: etb(100), cost: etb(1_135.62) });
    const { entries } = await lookAt(story, ({ sharedAssets }) => sharedAssets.costs(story.id, { first: 10 }));
    expect(entries.map(({ id, voidedAt }) => [id, voidedAt])).toEqual([
      [nextWeek, null],
      [variable, voidedAt],
      [fixed, null],
    ]);
  });

  it('deducts the reduction of a bill in the period in which the bill was corrected', async () => {
    const story = press({ tariff: { basis: 'METER', member: price('1') } });
    const id = story.uses(1, january(12, '07:00'), january(12, '09:00'), ['100', '350']);
    const misread = { readingId: story.booking(id)!.usage!.inReadingId!, reading: '320', reason: 'Misread.' };
    story.at(january(20, '08:00')).does(commands.CorrectMeterReading, misread, custodian);
    expect((await stated(story, ...week)).costRecovery.income).toEqual(etb(250));
    const { costRecovery } = await stated(story, week[1], january(31, '00:00'));
    const back = { income: etb(-30), usageIncomeOfMembers: etb(-30), breakEvenPerHour: null };
    expect(costRecovery).toMatchObject(back);
  });

  it('counts open hours by the opening hours that applied at each time, from commissioning to retirement', async () => {
    const story = press();
    const { rules, rulesVersion } = story.asset;
    const openingHours = [...workdays.slice(2, 3), { weekday: 'TH', start: '09:00', end: '12:00' } as const];
    story.at(january(14, '00:00'));
    story.does(commands.ChangeAccessRules, { rules: { ...rules, openingHours }, rulesVersion });
    expect((await stated(story, ...week)).utilisation.openHours).toBe('33.000000');
    story.at(january(14, '06:00')).does(commands.RetireAsset, { reason: 'Sold.' });
    const { utilisation, costRecovery } = await stated(story, ...week);
    expect([utilisation.openHours, costRecovery.depreciation]).toEqual(['21.000000', etb(332.88)]);
    const before = await stated(story, january(1, '00:00'), january(5, '00:00'));
    expect(before.utilisation).toMatchObject({ openHours: '0.000000', utilisation: null, availability: null });
    expect(before.costRecovery).toMatchObject({ cost: etb(0), recovery: null });
  });

  it.each([
    ['23 hours on the Sunday that summer time begins', '2026-03-26', '2026-04-01', '23.000000'],
    ['25 hours on the Sunday that it ends', '2026-10-22', '2026-10-28', '25.000000'],
  ])('counts as open hours %s', async (_, from, until, openHours) => {
    const openingHours = [{ weekday: 'SU', start: '00:00', end: '24:00' } as const];
    const story = press({ timeZone: 'Europe/Berlin', rules: { openingHours } });
    expect((await stated(story, instant(from), instant(until))).utilisation.openHours).toBe(openHours);
  });

  it('is undefined for an unknown asset', async () => {
    const [from, until] = week;
    const found = await lookAt(press(), ({ sharedAssets }) =>
      sharedAssets.statement('asset_2', { from, until }, { sequence: 1, asOf: until }),
    );
    expect(found).toBeUndefined();
  });
});
