import {
  AssetStory,
  custodian,
  delegateOf,
  etb,
  idIn,
  kg,
  memberId,
  paper,
  price,
  tomorrow,
  verifier,
} from '../../testing';
import * as commands from './commands';
import { listFreePieces } from './rules/free-times';
import { asks, book, change, setNumber, tables } from './tables.fixture';

describe('Of 20 tables', () => {
  it('one member books 12 and another 8, and a third is told when the next are free', () => {
    const story = tables();
    book(story, 1, 12);
    expect(asks(story, 2, 9)?.message).toContain('8 of 20 left.');
    book(story, 2, 8);
    expect(asks(story, 3, 1)).toMatchObject({
      code: 'SLOT_TAKEN',
      message: expect.stringContaining('None of 20 left. Free next: 2026-01-06 15:00–17:00'),
    });
    expect(asks(story, 3, 21, [14, 16])?.field).toBe('pieces');
  });

  it('bookings that follow each other use the same ones, after their pause', () => {
    const story = tables({ pauseMinutes: 60 });
    book(story, 1, 12, [8, 10]);
    expect(asks(story, 2, 12, [10, 12])?.code).toBe('SLOT_IN_PAUSE');
    book(story, 2, 12, [11, 13]);
    expect(asks(story, 3, 8, [8, 13])).toBeUndefined();
  });

  it('the calendar shows how many are free', () => {
    const story = tables();
    book(story, 1, 12, [8, 12]);
    book(story, 2, 8, [10, 14]);
    book(story, 3, 8, [14, 15]);
    const parts = listFreePieces(story.asset, { from: tomorrow(7), until: tomorrow(16) });
    expect(parts).toEqual(
      [
        [7, 8, 20],
        [8, 10, 8],
        [12, 15, 12],
        [15, 16, 20],
      ].map(([from, until, pieces]) => ({ start: tomorrow(from!), end: tomorrow(until!), pieces })),
    );
  });

  it('a joint run needs all', () => {
    const story = tables();
    book(story, 1, 1);
    const run = {
      title: 'Fair',
      start: tomorrow(11),
      end: tomorrow(13),
      joiningEndsAt: tomorrow(2),
      estimatedCost: etb(10),
      sharing: 'EQUAL',
      capacity: kg(10),
    } as const;
    expect(story.tries(commands.ScheduleRun, run).refusal?.code).toBe('SLOT_TAKEN');
  });
});

describe('Each piece counts', () => {
  it.each([
    ['by the hour', {}, 120_00],
    ['by the booking', { basis: 'BOOKING' }, 60_00],
    ['with a minimum charge', { minimumCharge: etb(11) }, 132_00],
  ] as const)('for a price %s, and for the saving', (_how, terms, bill) => {
    const story = tables({}, { tariff: { member: price('5'), ...terms } });
    const quote = {
      basis: 'HIRE_RATE',
      per: 'HOUR',
      rate: price('20'),
      source: 'A firm',
      quotedAt: story.world.now,
      evidence: paper,
    } as const;
    const baselineId = idIn(story.does(commands.DeclareHireBaseline, quote), 'baselineId');
    story.does(commands.VerifyHireBaseline, { baselineId }, verifier);
    const bookingId = book(story, 1, 12);
    expect(story.booking(bookingId)?.expectedCharge?.minor).toBe(bill);
    story.handsOver(bookingId, tomorrow(10)).takesBack(bookingId, tomorrow(12));
    expect([story.owes(memberId(1)), story.facts('saving')[0]?.baselineCost]).toEqual([bill, etb(480)]);
  });

  it('for the fees, of which a late change costs only the part that is given back', () => {
    const story = tables();
    const bookingId = book(story, 1, 12);
    change(story.at(tomorrow(1)), bookingId, { pieces: 8 });
    expect(story.owes(memberId(1))).toBe(4 * 50_00);
    expect(story.at(tomorrow(13)).owes(memberId(1))).toBe(4 * 50_00 + 8 * 100_00);
  });

  it('for a hire price by the booking', () => {
    const story = tables();
    const quote = {
      basis: 'HIRE_RATE',
      per: 'BOOKING',
      rate: price('12'),
      source: 'A firm',
      quotedAt: story.world.now,
      evidence: paper,
    } as const;
    story.does(
      commands.VerifyHireBaseline,
      { baselineId: idIn(story.does(commands.DeclareHireBaseline, quote), 'baselineId') },
      verifier,
    );
    const bookingId = book(story, 1, 12);
    story.handsOver(bookingId, tomorrow(10)).takesBack(bookingId, tomorrow(12));
    story.does(commands.WithdrawUse, { ...story.naming(bookingId), reason: 'It never happened.' }, custodian);
    expect(story.facts('saving').map(({ baselineCost }) => baselineCost)).toEqual([etb(144), etb(0)]);
  });

  it('for the quota', () => {
    const story = tables({ quota: { period: 'DAY', minutes: 1200 } });
    book(story, 1, 6);
    expect(asks(story, 1, 5, [14, 16])?.code).toBe('QUOTA_EXCEEDED');
    expect(asks(story, 1, 4, [14, 16])).toBeUndefined();
  });
});

describe('The waiting list', () => {
  it('never gets more than there are, after their number was lowered', () => {
    const story = tables();
    const bookingId = book(story, 1, 10);
    const waitingId = book(story, 2, 15, [10, 12], { orWait: true });
    story.does(commands.ChangeAccessRules, setNumber(story, 10));
    story.does(commands.ReleaseBooking, story.naming(bookingId), delegateOf(memberId(1)));
    expect(story.booking(waitingId)?.status).toBe('WAITLISTED');
  });

  it('gets the pieces that are given back, in its order and as far as they go', () => {
    const story = tables();
    const bookingId = book(story, 1, 20);
    const waiting = [6, 5, 2].map((pieces, index) => book(story, 2 + index, pieces, [10, 12], { orWait: true }));
    change(story, bookingId, { pieces: 12 });
    expect(waiting.map((id) => story.booking(id)?.status)).toEqual(['HELD', 'WAITLISTED', 'HELD']);
  });

  it('gets the pieces that officers add', () => {
    const story = tables();
    book(story, 1, 20);
    const waitingId = book(story, 2, 4, [10, 12], { orWait: true });
    story.does(commands.ChangeAccessRules, setNumber(story, 24));
    expect(story.booking(waitingId)?.status).toBe('HELD');
  });
});

it('A moved booking keeps its number, and a series skips the days with too few', () => {
  const story = tables();
  const moved = change(story, book(story, 1, 12), { start: tomorrow(34), end: tomorrow(36) });
  expect(moved.events.find(({ type }) => type === 'BookingRequested')?.data).toMatchObject({ pieces: 12 });
  const series = {
    enterpriseId: memberId(2),
    start: tomorrow(10),
    end: tomorrow(12),
    pieces: 9,
    every: 'DAY',
    lastAt: tomorrow(58),
    onConflict: 'SKIP',
  } as const;
  const { events } = story.does(commands.RequestRecurringBooking, series, delegateOf(memberId(2)));
  expect(events.find(({ type }) => type === 'RecurringBookingRequested')?.data).toMatchObject({
    booked: 2,
    skipped: [{ start: tomorrow(34) }],
  });
});

describe('The number of pieces', () => {
  it('can’t fall below what is booked or out, and earlier uses can still be entered afterwards', () => {
    const story = tables();
    const bookingId = book(story, 1, 12);
    expect(story.tries(commands.ChangeAccessRules, setNumber(story, 11)).refusal?.message).toContain('at least 12');
    story.handsOver(bookingId, tomorrow(10)).at(tomorrow(13));
    expect(story.tries(commands.ChangeAccessRules, setNumber(story, 11)).refusal?.field).toBe('rules.pieces');
    story.does(commands.ChangeAccessRules, setNumber(story, 12));
    story.does(
      commands.RecordPastUse,
      { enterpriseId: memberId(2), startsAt: tomorrow(10), endsAt: tomorrow(11), pieces: 8 },
      custodian,
    );
    expect(asks(story, 2, 13, [20, 22])?.field).toBe('pieces');
  });

  it('is one for an asset with a meter', () => {
    const story = new AssetStory({ meterUnit: 'h' });
    expect(story.tries(commands.ChangeAccessRules, setNumber(story, 2)).refusal?.field).toBe('rules.pieces');
    const details = { kind: 'EQUIPMENT', meterUnit: 'h', owner: { kind: 'ASSOCIATION' } } as const;
    expect(tables({}, { until: 'REGISTERED' }).tries(commands.CorrectAssetDetails, details).refusal?.field).toBe(
      'meterUnit',
    );
  });
});
