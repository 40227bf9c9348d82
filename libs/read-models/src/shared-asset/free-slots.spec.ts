import {
  RequestBooking,
  EndDowntime,
  ReleaseBooking,
  RetireAsset,
  ScheduleMaintenance,
  ReportDowntime,
} from '@jointly/domain';
import { AssetStory, custodian, delegateOf, january, memberId, workdays } from '@jointly/domain/testing';
import { lookAt } from '../testing/look-at';

const slot = (from: string, until: string) => ({ start: january(7, from), end: january(7, until) });

/** Of two hours on Wednesday, 7 January, which is open from five to three in UTC. */
const free = (story: AssetStory, now = story.world.now) =>
  lookAt(story, ({ sharedAssets }) => {
    const day = { from: january(7, '00:00'), until: january(8, '00:00') };
    return sharedAssets.freeSlots(story.id, { ...day, minutes: 120, count: 10, now });
  });

const open = () => new AssetStory({ rules: { openingHours: [...workdays] } });

describe('The free slots of a shared asset', () => {
  it('are the opening hours less bookings, holds and maintenance', async () => {
    const story = open();
    const booked = story.book(1, january(7, '07:00'), january(7, '10:00'));
    const second = memberId(2);
    story.does(RequestBooking, { hold: true, enterpriseId: second, ...slot('14:00', '15:00') }, delegateOf(second));
    story.does(ScheduleMaintenance, { title: 'Oil change', ...slot('12:00', '12:30') });
    expect(await free(story)).toEqual([slot('05:00', '07:00'), slot('10:00', '12:00')]);
    story.does(ReleaseBooking, story.naming(booked), delegateOf(memberId(1)));
    expect(await free(story)).toEqual([slot('05:00', '07:00'), slot('07:00', '09:00'), slot('09:00', '11:00')]);
  });

  it('are empty for the rest of the day while the asset is overdue', async () => {
    const story = open();
    const bookingId = story.book(1, january(7, '05:00'), january(7, '07:00'));
    story.handsOver(bookingId, january(7, '05:00'));
    expect(await free(story)).toHaveLength(4);
    expect(await free(story.at(january(7, '07:45')))).toEqual([]);
    expect(await free(story.takesBack(bookingId, january(7, '07:45')))).toHaveLength(3);
  });

  it('are empty in the past, and for an asset that is retired, out of service too long or not in use yet', async () => {
    const story = open();
    expect(await free(story, january(7, '12:00'))).toEqual([slot('12:00', '14:00')]);
    story.does(ReportDowntime, { expectedEndAt: january(5, '09:00'), cause: 'OTHER' }, custodian);
    story.at(january(5, '10:00'));
    expect(await free(story)).toEqual([]);
    story.does(EndDowntime, {}, custodian);
    expect(await free(story)).toHaveLength(5);
    story.does(RetireAsset, { reason: 'Sold.' });
    expect(await free(story)).toEqual([]);
    expect(await free(new AssetStory({ until: 'ACQUIRED' }))).toEqual([]);
  });
});
