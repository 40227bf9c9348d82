import {
  AssetStory,
  custodian,
  delegateAppointed,
  idIn,
  memberId,
  testAssociation,
  tomorrow,
  treasurer,
  type AssetSetting,
} from '../../../../testing';
import { enterpriseStream } from '../../../../framework/streams';
import { ExcuseBooking, RecordPastUse, WithdrawUse } from '..';

const enterpriseId = memberId(1);

/** The first member has booked from 10 to 12. An hour costs 200, and a no-show 100. */
function booked(setting: AssetSetting = {}) {
  const story = new AssetStory(setting);
  return { story, bookingId: story.book(1, tomorrow(10), tomorrow(12)) };
}

const enter = (story: AssetStory, from: number, until: number, more: object = {}) =>
  story.does(RecordPastUse, { enterpriseId, startsAt: tomorrow(from), endsAt: tomorrow(until), ...more }, custodian);

const findLatestUse = ({ events }: AssetStory) =>
  idIn({ refusal: undefined, events: events.filter(({ type }) => type === 'UseEntered').slice(-1) }, 'bookingId');

describe('A use from the logbook', () => {
  it.each([
    [10, 12, 400, 'RELEASED'],
    [11, 12, 200, 'RELEASED'],
    [9, 13, 800, 'RELEASED'],
    [12, 13, 300, 'NO_SHOW'],
  ])('from %i to %i leaves a debt of %i, and the missed booking %s', (from, until, birr, status) => {
    const { story, bookingId } = booked();
    enter(story.at(tomorrow(24 * 60)), from, until);
    expect([story.owes(enterpriseId), story.booking(bookingId)?.status]).toEqual([birr * 100, status]);
  });

  it('replaces a booking that is not missed yet', () => {
    const { story } = booked();
    enter(story.at(tomorrow(10.25)), 9.25, 10.25);
    expect(story.at(tomorrow(20)).owes(enterpriseId)).toBe(200_00);
  });

  it('brings the no-show back once no use covers it any more', () => {
    const { story, bookingId } = booked();
    const readState = () => [story.owes(enterpriseId), story.booking(bookingId)?.status];
    enter(story.at(tomorrow(20)), 10, 12);
    enter(story, 10, 11, { corrects: findLatestUse(story) });
    expect(readState()).toEqual([200_00, 'RELEASED']);
    story.does(WithdrawUse, { ...story.naming(findLatestUse(story)), reason: 'Wrong day' }, custodian);
    expect(readState()).toEqual([100_00, 'NO_SHOW']);
    enter(story, 10, 12);
    expect(readState()).toEqual([400_00, 'RELEASED']);
    enter(story, 10, 12, { corrects: findLatestUse(story), enterpriseId: memberId(2) });
    expect(readState()).toEqual([100_00, 'NO_SHOW']);
  });

  it('waits for a second person if it clears the no-show of an officer’s firm', () => {
    const { story } = booked();
    story.world.tell(enterpriseStream(testAssociation, enterpriseId), delegateAppointed(treasurer, { enterpriseId }));
    story.approvesChanges = false;
    expect(enter(story.at(tomorrow(20)), 10, 12).events).toMatchObject([{ type: 'ChangeProposed' }]);
  });

  it('waits for a second person if it begins after the recorded hand-over', () => {
    const { story, bookingId } = booked();
    story.handsOver(bookingId, tomorrow(10)).at(tomorrow(20)).approvesChanges = false;
    expect(enter(story, 11, 12).events).toMatchObject([{ type: 'ChangeProposed' }]);
  });
});

it('A use that took longer than booked is corrected, and the next member does not pay for waiting', () => {
  const { story, bookingId } = booked({ rules: { isBilledAsBooked: true } });
  const next = story.book(2, tomorrow(12), tomorrow(14));
  enter(story.at(tomorrow(20)), 13, 14, { corrects: next, enterpriseId: memberId(2) });
  enter(story, 10, 13, { corrects: bookingId });
  expect([story.owes(enterpriseId), story.owes(memberId(2))]).toEqual([600_00, 200_00]);
});

describe('A use that was billed as booked', () => {
  function billed() {
    const { story, bookingId } = booked({ rules: { isBilledAsBooked: true }, meterUnit: 'km' });
    return { story: story.at(tomorrow(24 * 10)), use: { ...story.naming(bookingId), reason: 'Nobody came.' } };
  }
  const entry = { enterpriseId, startsAt: tomorrow(10), endsAt: tomorrow(12) };

  it('keeps one bill and one pair of readings if the logbook confirms it twice, and can be withdrawn', () => {
    const { story, use } = billed();
    const readState = () => [story.owes(enterpriseId), story.asset.readings.size];
    const readings = { firstReading: '5000', lastReading: '5002' };
    expect(enter(story, 10, 12, readings).events).toMatchObject([{ type: 'UseConfirmed' }]);
    enter(story, 10, 12, readings);
    expect(readState()).toEqual([400_00, 3]);
    story.does(WithdrawUse, use, custodian);
    expect(readState()).toEqual([0, 1]);
  });

  it.each([{ endsAt: tomorrow(11) }, { enterpriseId: memberId(2) }])('is not confirmed with %j', (change) => {
    expect(billed().story.tries(RecordPastUse, { ...entry, ...change }, custodian).refusal?.code).toBe('USE_OVERLAPS');
  });

  it('is not confirmed after it was excused', () => {
    const { story, use } = billed();
    story.does(ExcuseBooking, use, custodian);
    expect(story.tries(RecordPastUse, entry, custodian).refusal?.code).toBe('USE_OVERLAPS');
  });

  it('is not confirmed by its own delegate alone', () => {
    const { story } = billed();
    story.world.tell(enterpriseStream(testAssociation, enterpriseId), delegateAppointed(custodian, { enterpriseId }));
    story.approvesChanges = false;
    expect(enter(story, 10, 12).events).toMatchObject([{ type: 'ChangeProposed' }]);
  });
});
