import { AssetStory, delegateOf, etb, idIn, memberId, monday } from '../../../../testing';
import { ChangeBooking, quoteRelease, ReleaseBooking } from '..';

const member = memberId(1);
const release = (story: AssetStory, bookingId: string) =>
  story.tries(ReleaseBooking, story.naming(bookingId), delegateOf(member));
const book = (story: AssetStory) => story.book(1, monday('10:00'), monday('14:00'));

describe('A booking that is made after its cut-off', () => {
  it.each([
    ['08:04', false, 0],
    ['08:05', true, 50_00],
  ])('is released at %s, and counts as a late release: %s', (time, late, owed) => {
    const story = new AssetStory();
    const bookingId = book(story);
    const { events } = release(story.at(monday(time)), bookingId);
    expect([events[0]?.data['late'], story.owes(member)]).toEqual([late, owed]);
  });

  it('is free to take back only once, so that nobody keeps a time for nothing', () => {
    const story = new AssetStory();
    release(story, book(story));
    release(story, story.book(1, monday('15:00'), monday('16:00')));
    expect(story.owes(member)).toBe(0);
    release(story, story.book(1, monday('11:00'), monday('13:00')));
    expect(story.owes(member)).toBe(50_00);
  });

  it('gets no longer grace period by being shortened', () => {
    const story = new AssetStory();
    const shorter = { ...story.naming(book(story)), start: monday('10:00'), end: monday('12:00') };
    const shortened = story.at(monday('08:04')).does(ChangeBooking, shorter, delegateOf(member));
    expect(story.owes(member)).toBe(0);
    release(story.at(monday('08:06')), idIn(shortened, 'bookingId'));
    expect(story.owes(member)).toBe(50_00);
  });

  it('can’t be taken back once its use has begun', () => {
    const story = new AssetStory({ rules: { isBilledAsBooked: true } });
    const bookingId = story.book(1, monday('08:01'), monday('10:00'));
    expect(release(story.at(monday('08:02')), bookingId).refusal?.code).toBe('NOT_RELEASABLE');
  });

  it('has its release fee quoted, also for a part of its time', () => {
    const story = new AssetStory();
    const booking = story.booking(book(story));
    const half = { start: monday('10:00'), end: monday('12:00') };
    const quote = (time: string, kept?: typeof half) =>
      booking && quoteRelease(story.asset, booking, monday(time), kept).fee;
    expect([quote('08:01'), quote('09:00'), quote('09:00', half)]).toEqual([null, etb(50), etb(25)]);
  });
});
