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
  treasurer,
} from '../../testing';
import type { AssetSetting } from '../../testing/asset-story';
import * as commands from './commands';
import type { AccessRules } from './events/schemas';
import { listFreePieces } from './rules/free-times';

const tables = (rules: Partial<AccessRules> = {}, setting: AssetSetting = {}) =>
  new AssetStory({ members: 4, rules: { pieces: 20, ...rules }, tariff: { member: price('5') }, ...setting });

/** Hours count from tomorrow's midnight. */
const book = (story: AssetStory, member: number, pieces: number, [from, until] = [10, 12], more = {}) =>
  story.book(member, tomorrow(from!), tomorrow(until!), { pieces, ...more });

const asks = (story: AssetStory, member: number, pieces: number, [from, until] = [10, 12]) => {
  const request = { enterpriseId: memberId(member), start: tomorrow(from!), end: tomorrow(until!), pieces };
  return story.tries(commands.RequestBooking, request, delegateOf(memberId(member))).refusal;
};

const change = (story: AssetStory, bookingId: string, more: object) => {
  const { start, end, enterpriseId } = story.booking(bookingId)!;
  return story.tries(
    commands.ChangeBooking,
    { bookingId, enterpriseId, start, end, ...more },
    delegateOf(enterpriseId),
  );
};

const setNumber = ({ asset }: AssetStory, pieces: number) => ({
  rulesVersion: asset.rulesVersion,
  rules: { ...asset.rules, pieces },
});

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
    story.grant(treasurer, 'VERIFIER');
    story.does(commands.VerifyHireBaseline, { baselineId }, treasurer);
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

  it('for the quota', () => {
    const story = tables({ quota: { period: 'DAY', minutes: 1200 } });
    book(story, 1, 6);
    expect(asks(story, 1, 5, [14, 16])?.code).toBe('QUOTA_EXCEEDED');
    expect(asks(story, 1, 4, [14, 16])).toBeUndefined();
  });
});

describe('The waiting list', () => {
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

describe('If 12 tables come back late', () => {
  function beLate(rules: Partial<AccessRules> = {}) {
    const story = tables(rules);
    const ids = [book(story, 1, 12, [8, 10]), book(story, 2, 8), book(story, 3, 12)] as const;
    return [story.handsOver(ids[0], tomorrow(8)).at(tomorrow(10)), ...ids] as const;
  }

  it('the other 8 are handed over, and only the booking without tables is displaced', () => {
    const [story, lateId, servedId, waitingId] = beLate();
    story.handsOver(servedId, tomorrow(10));
    const handOver = { ...story.naming(waitingId), condition: 'GOOD' } as const;
    expect(story.tries(commands.RecordHandOver, handOver, custodian).refusal?.code).toBe('ASSET_IN_HAND');
    const displaced = story.at(tomorrow(11)).events.filter(({ type }) => type === 'BookingDisplaced');
    expect(displaced).toMatchObject([{ data: { bookingId: waitingId, cause: 'LATE_RETURN', causeId: lateId } }]);
  });

  it('a member for whom enough were there is a no-show', () => {
    const [story, , servedId] = beLate();
    expect(story.at(tomorrow(11)).booking(servedId)?.status).toBe('NO_SHOW');
  });
});

it('Uses as booked follow each other while others run', () => {
  const story = tables({ isBilledAsBooked: true });
  const ids = [book(story, 1, 12, [8, 10]), book(story, 2, 8, [8, 12]), book(story, 3, 12)];
  expect(ids.map((id) => story.at(tomorrow(13)).booking(id)?.bill?.amount)).toEqual([etb(120), etb(160), etb(120)]);
});

it('The logbook takes several members at once, but no use twice and not more pieces than exist', () => {
  const story = tables().at(tomorrow(20));
  const enter = (member: number, pieces: number) =>
    story.tries(
      commands.RecordPastUse,
      { enterpriseId: memberId(member), startsAt: tomorrow(10), endsAt: tomorrow(12), pieces },
      custodian,
    ).refusal?.code;
  expect([enter(1, 5), enter(1, 5), enter(2, 15), enter(3, 1)]).toEqual([
    undefined,
    'USE_OVERLAPS',
    undefined,
    'USE_OVERLAPS',
  ]);
});
