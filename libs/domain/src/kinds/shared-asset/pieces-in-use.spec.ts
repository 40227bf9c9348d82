import { custodian, etb, memberId, tomorrow, type AssetStory } from '../../testing';
import * as commands from './commands';
import type { AccessRules } from './events/schemas';
import { book, setNumber, tables } from './tables.fixture';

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

const enterFrom8To10 = (story: AssetStory, member: number, pieces: number) =>
  story.tries(
    commands.RecordPastUse,
    { enterpriseId: memberId(member), startsAt: tomorrow(8), endsAt: tomorrow(10), pieces },
    custodian,
  );

it('The logbook does not replace 12 tables that are out by 3, and a no-show of 12 only with a second person', () => {
  const story = tables();
  book(story, 2, 8, [8, 10]);
  story.handsOver(book(story, 1, 12, [8, 20]), tomorrow(8)).at(tomorrow(11));
  expect(enterFrom8To10(story, 1, 3).refusal?.code).toBe('USE_OVERLAPS');
  enterFrom8To10(story, 2, 1);
  expect(story.types()).toContain('ChangeProposed');
});

it('Another member’s no-show does not keep a use from going on into its next booking', () => {
  const story = tables();
  const useId = book(story, 1, 2, [8, 10]);
  book(story, 1, 2, [11, 13]);
  book(story, 2, 1, [10, 12]);
  story.handsOver(useId, tomorrow(8)).at(tomorrow(12));
  expect(story.booking(useId)).toMatchObject({ status: 'IN_USE', end: tomorrow(13) });
});

it('A use that began before the number was lowered has to fit the lower number too', () => {
  const story = tables().at(tomorrow(9));
  story.does(commands.ChangeAccessRules, setNumber(story, 19));
  story.handsOver(book(story, 2, 10, [9, 12]), tomorrow(9)).at(tomorrow(11));
  expect([10, 9].map((pieces) => enterFrom8To10(story, 1, pieces).refusal?.code)).toEqual(['USE_OVERLAPS', undefined]);
});
