import * as commands from '@jointly/domain';
import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  idIn,
  january,
  memberId,
  price,
  type AssetSetting,
} from '@jointly/domain/testing';
import { later } from '@jointly/kernel';
import { lookAt, sealed } from '../testing/look-at';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);
const slot = (day: number, from: string, until: string) => ({ start: january(day, from), end: january(day, until) });

/** Wednesday’s. */
const morning = slot(7, '07:00', '09:00');

const bookingIn = (story: AssetStory, id: string) =>
  lookAt(story, async ({ bookings }) => (await bookings.bookingsById([id]))[0]!);

/** A press with a meter, of which the first member has the morning. */
function booked(setting: AssetSetting = {}, more: object = {}) {
  const story = new AssetStory({ meterUnit: 'kg', ...setting });
  return { story, id: story.book(1, morning.start, morning.end, more) };
}

describe('A booking in the read model', () => {
  it('shows each step from its request to its bill', async () => {
    const { story, id } = booked({ rules: { reviewDays: 1 } }, { purpose: 'Niger seed' });
    story.at(january(7, '06:00'));
    expect(await bookingIn(story, id)).toMatchObject({
      assetId: story.id,
      enterpriseId: first,
      ...morning,
      status: 'CONFIRMED',
      takenUntil: morning.end,
      cutOffPassed: true,
      expectedCharge: etb(400),
      purpose: { field: sealed('Niger seed') },
      confirmedBy: 'RULE',
      handOver: null,
    });
    const from = january(7, '06:45');
    const until = january(7, '08:30');
    story.handsOver(id, from, { reading: '100', note: 'Clean' }).takesBack(id, until, { reading: '350' });
    expect(await bookingIn(story, id)).toMatchObject({
      status: 'RETURNED',
      takenFrom: from,
      takenUntil: until,
      handOver: { at: from, reading: '100', recordedById: custodian, note: { field: sealed('Clean') } },
      return: { at: until, reading: '350', usedMinutes: 105 },
      bill: null,
    });
    story.at(later(until, 86_400_000));
    expect(await bookingIn(story, id)).toMatchObject({
      status: 'BILLED',
      bill: { amount: etb(350), interval: { from: '100', to: '350' }, replaced: null },
    });
  });

  it('is shown as overdue if the machine is not back when the grace period ends', async () => {
    const { story, id } = booked();
    const overdueAt = january(7, '13:00');
    story.handsOver(id, morning.start, { reading: '100' }).at(overdueAt);
    expect(await bookingIn(story, id)).toMatchObject({ status: 'IN_USE', overdueAt });
    story.takesBack(id, morning.end, { reading: '350' });
    expect(await bookingIn(story, id)).toMatchObject({ status: 'BILLED', overdueAt: null });
    const other = story.book(1, january(8, '07:00'), january(8, '09:00'));
    story.handsOver(other, january(8, '07:00'), { reading: '350' });
    story.takesBack(other, january(8, '15:00'), { reading: '600' });
    expect(await bookingIn(story, other)).toMatchObject({ status: 'BILLED', overdueAt: january(8, '13:00') });
  });

  it('shows both the corrected and the earlier amount of its bill after a meter reading was corrected', async () => {
    const { story, id } = booked({ tariff: { basis: 'METER', member: price('1') } });
    story.handsOver(id, morning.start, { reading: '100' }).takesBack(id, morning.end, { reading: '350' });
    const readingId = story.booking(id)!.usage!.inReadingId!;
    story.does(commands.CorrectMeterReading, { readingId, reading: '320', reason: 'Misread' }, custodian);
    expect(await bookingIn(story, id)).toMatchObject({
      status: 'BILLED',
      return: { reading: '320' },
      bill: {
        amount: etb(220),
        interval: { from: '100', to: '320' },
        replaced: etb(250),
      },
    });
    await lookAt(story, async ({ sharedAssets }) => {
      const { entries } = await sharedAssets.readings(story.id, { first: 1 });
      expect(entries).toMatchObject([{ id: readingId, of: 'RETURN', bookingId: id, reading: '320' }]);
      const ledger = await sharedAssets.ledger(story.id, {
        from: morning.end,
        until: january(8, '00:00'),
      });
      expect(ledger.map(({ kind, minor, units }) => [kind, minor, units])).toEqual([
        ['USE', 250_00, '250'],
        ['USE', -30_00, '-30'],
      ]);
    });
  });

  it('shows the cause and alternative slots if a breakdown displaced it', async () => {
    const { story, id } = booked();
    const down = { expectedEndAt: january(7, '10:00'), cause: 'BREAKDOWN' } as const;
    const causeId = idIn(story.does(commands.ReportDowntime, down, custodian), 'downtimeId');
    const displaced = await bookingIn(story, id);
    expect(displaced).toMatchObject({ status: 'DISPLACED', takenUntil: null });
    const [alternative] = displaced.displacement!.alternatives;
    expect(displaced.displacement).toMatchObject({ cause: 'DOWNTIME', causeId });
    expect(alternative).toEqual(slot(7, '10:00', '12:00'));
    const instead = story.book(1, alternative!.start, alternative!.end, { insteadOf: id });
    expect(await bookingIn(story, instead)).toMatchObject({ status: 'CONFIRMED', insteadOf: id, displacement: null });
  });

  it('can be found by the id of the command that displaced it', async () => {
    const { story, id } = booked();
    const day = (number: number, member: number) =>
      story.book(member, january(number, '07:00'), january(number, '09:00'));
    const extended = day(8, 2);
    const down = { expectedEndAt: morning.end, cause: 'BREAKDOWN' } as const;
    const first = story.does(commands.ReportDowntime, down, custodian);
    const { events } = story.does(commands.ReportDowntime, { ...down, expectedEndAt: january(9, '00:00') }, custodian);
    await lookAt(story, async ({ bookings }) => {
      const ids = async ([event]: typeof events) =>
        (await bookings.displacedBy(story.id, event!.metadata.commandId!)).map((booking) => booking.id);
      expect(await ids(first.events)).toEqual([id]);
      expect(await ids(events)).toEqual([extended]);
    });
  });

  const waits: AssetSetting = { rules: { approval: 'REQUIRED' } };
  const decideBy = january(6, '08:00');

  it.each<[string, AssetSetting, object, (story: AssetStory, id: string) => unknown, string, object]>([
    [
      'was declined',
      waits,
      { status: 'REQUESTED', expiresAt: decideBy },
      (story, id) => story.does(commands.DeclineBooking, { ...story.naming(id), reason: 'Not for seed.' }, custodian),
      'DECLINED',
      { reason: { field: sealed('Not for seed.') } },
    ],
    [
      'found no decision in time',
      waits,
      { status: 'REQUESTED', expiresAt: decideBy },
      (story) => story.at(decideBy),
      'LAPSED',
      { cause: 'NOT_DECIDED' },
    ],
    [
      'was given back too late',
      {},
      { status: 'CONFIRMED', expiresAt: null },
      (story, id) => story.at(january(7, '06:00')).does(commands.ReleaseBooking, story.naming(id), delegateOf(first)),
      'RELEASED',
      { late: true, reason: null },
    ],
  ])('no longer blocks its slot if it %s', async (_, setting, before, ends, status, ending) => {
    const { story, id } = booked(setting);
    expect(await bookingIn(story, id)).toMatchObject(before);
    ends(story, id);
    expect(await bookingIn(story, id)).toMatchObject({ status, takenUntil: null, expiresAt: null, ending });
  });

  const missedAt = january(7, '07:30');

  it('blocks its time until a no-show is recorded, and shows the fee', async () => {
    const { story, id } = booked();
    story.at(missedAt);
    const fee = { cause: 'NO_SHOW', amount: etb(100), waivedAt: null };
    expect(await bookingIn(story, id)).toMatchObject({ status: 'NO_SHOW', takenUntil: missedAt, fee });
  });

  it('shows its no-show fee as waived, with the reason, once the no-show is excused', async () => {
    const { story, id } = booked();
    const at = january(8, '06:00');
    const reason = 'The road was flooded.';
    story.at(at).does(commands.ExcuseBooking, { ...story.naming(id), reason }, custodian);
    expect(await bookingIn(story, id)).toMatchObject({
      status: 'NO_SHOW',
      ending: { late: false },
      excused: { at, reason: { field: sealed(reason) } },
      fee: { cause: 'NO_SHOW', amount: etb(100), waivedAt: at },
    });
  });

  it('is no longer a no-show if its hand-over is recorded late, and its fee is waived', async () => {
    const { story, id } = booked();
    const recordedAt = january(7, '18:00');
    story.at(recordedAt).handsOver(id, morning.start, { reading: '100' });
    story.takesBack(id, morning.end, { reading: '350' });
    expect(await bookingIn(story, id)).toMatchObject({
      status: 'BILLED',
      ending: null,
      takenUntil: morning.end,
      handOver: { at: morning.start },
      fee: { waivedAt: recordedAt },
    });
  });
});

describe('Bookings', () => {
  it('are listed by start time, page by page, whenever they were requested', async () => {
    const story = new AssetStory();
    const hour = (member: number, day: number, from: string, until: string) =>
      story.book(member, january(day, from), january(day, until));
    const noon = hour(1, 8, '09:00', '10:00');
    const next = hour(2, 9, '06:00', '07:00');
    const early = hour(1, 6, '06:00', '07:00');
    const asked = { enterpriseId: first, ...slot(7, '06:00', '07:00') };
    const held = idIn(story.does(commands.RequestBooking, { ...asked, hold: true }, delegateOf(first)), 'bookingId');
    await lookAt(story, async ({ bookings }) => {
      const ids = async (...about: Parameters<typeof bookings.bookings>) =>
        (await bookings.bookings(...about)).entries.map(({ id }) => id);
      const asset = story.id;
      const page = await bookings.bookings({ first: 2 }, { asset });
      expect(page.entries.map(({ id }) => id)).toEqual([early, held]);
      expect(await ids({ first: 9, after: page.entries[1]!.since }, { asset })).toEqual([noon, next]);
      expect(await ids({ first: 9 }, { enterprise: first })).toEqual([early, held, noon]);
      expect(await ids({ first: 9 }, { asset, statuses: ['HELD'] })).toEqual([held]);
      const period = { from: january(7, '06:00'), until: january(9, '06:00') };
      expect(await ids({ first: 9 }, { enterprise: first, period })).toEqual([held, noon]);
      expect(await ids({ first: 9 }, { enterprise: third })).toEqual([]);
    });
  });

  const everyWeek = {
    enterpriseId: first,
    ...slot(6, '06:00', '07:00'),
    every: 'WEEK',
    lastAt: january(20, '06:00'),
    onConflict: 'SKIP',
  } as const;

  it('are found by the id of their series, with its recurrence and the skipped slots', async () => {
    const story = new AssetStory();
    const taken = slot(13, '06:00', '07:00');
    story.book(2, taken.start, taken.end);
    const { events } = story.does(commands.RequestRecurringBooking, everyWeek, delegateOf(first));
    const asked = events.filter(({ type }) => type === 'BookingRequested').map(({ data }) => data['bookingId']);
    const seriesId = idIn({ refusal: undefined, events }, 'seriesId');
    await lookAt(story, async ({ bookings }) => {
      expect(await bookings.series(seriesId)).toMatchObject({
        every: 'WEEK',
        lastAt: everyWeek.lastAt,
        timeZone: 'Africa/Addis_Ababa',
        first: slot(6, '06:00', '07:00'),
        booked: 2,
        skipped: [{ ...taken, code: 'SLOT_TAKEN' }],
      });
      expect((await bookings.bookingsOfSeries(seriesId)).map(({ id }) => id)).toEqual(asked);
    });
  });

  it('all show the reason that was given for releasing their series', async () => {
    const story = new AssetStory();
    const asked = story.does(commands.RequestRecurringBooking, everyWeek, delegateOf(first));
    const seriesId = idIn(asked, 'seriesId');
    const bookingId = [...story.asset.bookings.keys()][0]!;
    const reason = 'The seed did not come.';
    const given = { enterpriseId: first, bookingId, andFollowing: true, reason };
    story.does(commands.ReleaseBooking, given, delegateOf(first));
    const released = await lookAt(story, ({ bookings }) => bookings.bookingsOfSeries(seriesId));
    expect(released.map(({ ending }) => ending?.reason)).toMatchObject(Array(3).fill({ field: sealed(reason) }));
  });
});

describe('The waitlist', () => {
  it('numbers those who wait for the same time, and moves the first up when the slot is released', async () => {
    const story = new AssetStory({ members: 4 });
    const [wednesday, thursday] = [7, 8].map((day) => story.book(4, january(day, '07:00'), january(day, '10:00')));
    const waiting = (member: number, day: number, from: string, until: string) =>
      story.waits(member, january(day, from), january(day, until));
    const moves = waiting(1, 7, '07:00', '09:00');
    const leaves = waiting(2, 8, '07:00', '09:00');
    const stays = waiting(3, 7, '08:00', '10:00');
    const places = () =>
      lookAt(story, async ({ bookings }) =>
        (await bookings.waitlist(story.id)).map(({ booking, place }) => [booking.id, place]),
      );
    expect(await places()).toEqual([
      [moves, 1],
      [leaves, 1],
      [stays, 2],
    ]);
    story.does(commands.ReleaseBooking, { bookingId: leaves, enterpriseId: second }, delegateOf(second));
    story.does(commands.ReleaseBooking, story.naming(wednesday!), delegateOf(memberId(4)));
    expect(await places()).toEqual([[stays, 1]]);
    expect(await bookingIn(story, moves)).toMatchObject({ status: 'HELD', takenUntil: january(7, '09:00') });
    expect(story.booking(thursday!)?.status).toBe('CONFIRMED');
  });
});
