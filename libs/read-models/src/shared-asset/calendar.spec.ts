import * as commands from '@jointly/domain';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  etb,
  idIn,
  january,
  kg,
  memberId,
} from '@jointly/domain/testing';
import { days, later, type Instant } from '@jointly/kernel';
import { lookAt, sealed } from '../testing/look-at';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const on = (day: number, from: string, until: string) => ({ start: january(day, from), end: january(day, until) });
const wednesday = (time: string) => january(7, time);
const week = [january(5, '00:00'), january(12, '00:00')] as const;

const calendarOf = (story: AssetStory, from: Instant, until: Instant, asOf = story.world.now) =>
  lookAt(story, async ({ sharedAssets }) => {
    const entries = await sharedAssets.calendar(story.id, { from, until }, asOf);
    return entries.map(({ id, start, end }) => [id, start, end]);
  });

const blocksOf = <Of extends 'DOWNTIME' | 'MAINTENANCE' | 'RUN'>(story: AssetStory, of: Of) =>
  lookAt(story, async ({ sharedAssets }) => (await sharedAssets.blocks(story.id, of, { first: 5 })).entries);

/** The first member has it on Wednesday from seven to nine. */
function booked() {
  const story = new AssetStory();
  return { story, id: story.book(1, wednesday('07:00'), wednesday('09:00')) };
}

describe('The calendar of a shared asset', () => {
  it('has every entry that overlaps the period, in order of start, and no adjacent ones', async () => {
    const { story, id: into } = booked();
    const books = (from: string, until: string) => story.book(1, wednesday(from), wednesday(until));
    books('05:00', '07:00');
    const held = { enterpriseId: second, ...on(7, '12:00', '13:00') };
    const asked = idIn(story.does(commands.RequestBooking, { ...held, hold: true }, delegateOf(second)), 'bookingId');
    const maintenance = { title: 'Oil change', ...on(7, '10:00', '12:00') };
    const maintained = idIn(story.does(commands.ScheduleMaintenance, maintenance), 'maintenanceId');
    books('14:00', '15:00');
    story.waits(3, wednesday('12:00'), wednesday('13:00'));
    const givenBack = books('13:00', '14:00');
    story.does(commands.ReleaseBooking, story.naming(givenBack), delegateOf(first));
    expect(await calendarOf(story, wednesday('08:00'), wednesday('14:00'))).toEqual([
      [into, wednesday('07:00'), wednesday('09:00')],
      [maintained, wednesday('10:00'), wednesday('12:00')],
      [asked, wednesday('12:00'), wednesday('13:00')],
    ]);
    expect(await calendarOf(story, wednesday('07:00'), wednesday('07:00'))).toEqual([]);
  });

  it('finds a booking by the times of its hand-over and return', async () => {
    const { story, id } = booked();
    const from = wednesday('06:00');
    const until = wednesday('08:00');
    story.handsOver(id, from).takesBack(id, until);
    expect(await calendarOf(story, from, wednesday('06:30'))).toEqual([[id, from, until]]);
    expect(await calendarOf(story, until, wednesday('09:00'))).toEqual([]);
  });

  it('finds a booking that was handed over long before its start, while it is in use', async () => {
    const { story, id } = booked();
    story.handsOver(id, wednesday('01:00'));
    expect(await calendarOf(story, wednesday('01:00'), wednesday('01:30'))).toEqual([
      [id, wednesday('01:00'), wednesday('09:00')],
    ]);
  });

  it('extends a breakdown beyond its expected end until the asset is back in service', async () => {
    const story = new AssetStory().at(wednesday('07:00'));
    const why = { cause: 'BREAKDOWN', note: 'No power' } as const;
    const down = { ...why, expectedEndAt: wednesday('10:00') };
    const id = idIn(story.does(commands.ReportDowntime, down, custodian), 'downtimeId');
    const lasts = (until: Instant) => [[id, wednesday('07:00'), until]];
    expect(await calendarOf(story, ...week)).toEqual(lasts(wednesday('10:00')));
    const afternoon = [wednesday('12:00'), january(8, '00:00')] as const;
    expect(await calendarOf(story, ...afternoon)).toEqual([]);
    story.at(wednesday('14:00'));
    expect(await calendarOf(story, ...afternoon)).toEqual(lasts(wednesday('14:00')));
    story.does(commands.ReportDowntime, { ...why, expectedEndAt: january(8, '10:00') }, custodian);
    expect(await calendarOf(story, ...week)).toEqual(lasts(january(8, '10:00')));
    story.at(wednesday('16:00')).does(commands.EndDowntime, {}, custodian);
    expect(await calendarOf(story, ...week, january(16, '00:00'))).toEqual(lasts(wednesday('16:00')));
    expect(await blocksOf(story, 'DOWNTIME')).toMatchObject([
      { cause: 'BREAKDOWN', note: { field: sealed('No power') }, end: wednesday('16:00') },
    ]);
  });

  it('has no entries of another asset', async () => {
    const { story } = booked();
    const [from, until] = week;
    await lookAt(story, async ({ sharedAssets }) => {
      expect(await sharedAssets.calendar('asset_2', { from, until }, from)).toEqual([]);
    });
  });
});

describe('Scheduled maintenance of a shared asset', () => {
  it('blocks no time if it is cancelled, and frees the remaining time if it is done early', async () => {
    const story = new AssetStory({ meterUnit: 'kg' });
    const [cancelled, early, before] = [7, 8, 12].map((day) => {
      const planned = { title: 'Oil change', ...on(day, '07:00', '09:00') };
      return idIn(story.does(commands.ScheduleMaintenance, planned), 'maintenanceId');
    });
    story.does(commands.CancelMaintenance, { maintenanceId: cancelled! });
    const completes = (at: Instant, done: object) => story.at(at).does(commands.CompleteMaintenance, done, custodian);
    completes(january(8, '08:00'), { maintenanceId: early, reading: '1100', note: 'New filter' });
    completes(january(9, '08:00'), {});
    completes(january(9, '09:00'), { maintenanceId: before });
    expect(await calendarOf(story, week[0], january(16, '00:00'))).toEqual([
      [early, january(8, '07:00'), january(8, '08:00')],
    ]);
    const entries = await blocksOf(story, 'MAINTENANCE');
    expect(entries.map(({ status, title, completedAt }) => [status, title, completedAt])).toEqual([
      ['COMPLETED', null, january(9, '08:00')],
      ['COMPLETED', 'Oil change', january(9, '09:00')],
      ['COMPLETED', 'Oil change', january(8, '08:00')],
      ['CANCELLED', 'Oil change', null],
    ]);
    expect(entries[2]).toMatchObject({ note: { field: sealed('New filter') } });
  });
});

describe('A run of a machine that several members share', () => {
  const terms = { capacity: kg(500), sharing: 'PROPORTIONAL', estimatedCost: etb(400) } as const;
  const pressing = { title: 'Pressing day', ...on(8, '07:00', '12:00'), joiningEndsAt: wednesday('12:00'), ...terms };
  const schedules = (more: object = {}) => {
    const story = new AssetStory();
    return { story, runId: idIn(story.does(commands.ScheduleRun, { ...pressing, ...more }), 'runId') };
  };

  it('shows each member’s quantity and, once completed, its share of the cost', async () => {
    const { story, runId } = schedules();
    const joins = (enterpriseId: typeof first, quantity: string) =>
      story.does(commands.JoinRun, { runId, enterpriseId, quantity: kg(quantity) }, delegateOf(enterpriseId));
    joins(first, '100');
    joins(second, '150.5');
    joins(third, '40');
    joins(first, '200');
    story.does(commands.LeaveRun, { runId, enterpriseId: third }, delegateOf(third));
    const [run] = await blocksOf(story, 'RUN');
    expect(run).toMatchObject({
      ...terms,
      status: 'JOINING',
      joined: kg('350.5'),
      parts: [
        { enterpriseId: second, quantity: kg('150.5'), share: null },
        { enterpriseId: first, quantity: kg('200'), share: null },
      ],
    });
    const over = pressing.end;
    story.at(over).does(commands.CompleteRun, { runId, cost: etb(350.5) }, coordinator);
    const paid = (birr: number) => ({ attended: true, amount: etb(birr), dueAt: later(over, days(30)) });
    expect((await blocksOf(story, 'RUN'))[0]).toMatchObject({
      status: 'COMPLETED',
      cost: etb(350.5),
      parts: [{ share: paid(150.5) }, { share: paid(200) }],
    });
  });

  it('frees its time in the calendar if it is cancelled', async () => {
    const { story, runId } = schedules({ minimum: kg(100) });
    const day = [january(8, '00:00'), january(9, '00:00')] as const;
    expect(await calendarOf(story, ...day)).toEqual([[runId, pressing.start, pressing.end]]);
    story.at(pressing.joiningEndsAt);
    expect(await calendarOf(story, ...day)).toEqual([]);
  });
});
