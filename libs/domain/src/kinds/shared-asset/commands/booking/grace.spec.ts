import { AssetStory, delegateOf, etb, idIn, memberId, monday } from '../../../../testing';
import { ChangeBooking, quoteRelease, ReleaseBooking } from '..';

const member = memberId(1);
const release = (story: AssetStory, bookingId: string) =>
  story.tries(ReleaseBooking, story.naming(bookingId), delegateOf(member));
const book = (story: AssetStory) => story.book(1, monday('10:00'), monday('14:00'));

describe('A booking that is made after the cut-off for free releases', () => {
  it.each([
    ['08:04', false, 0],
    ['08:05', true, 50_00],
  ])('can be released at %s (counted as a late release: %s)', (time, late, owed) => {
    const story = new AssetStory();
    const bookingId = book(story);
    const { events } = release(story.at(monday(time)), bookingId);
    expect([events[0]?.data['late'], story.owes(member)]).toEqual([late, owed]);
  });

  it('can be released for free right after booking, but not if the member books an overlapping time again', () => {
    const story = new AssetStory();
    release(story, book(story));
    release(story, story.book(1, monday('15:00'), monday('16:00')));
    expect(story.owes(member)).toBe(0);
    release(story, story.book(1, monday('11:00'), monday('13:00')));
    expect(story.owes(member)).toBe(50_00);
  });

  it('does not get a new grace period for a free release when it is shortened', () => {
    const story = new AssetStory();
    const shorter = { ...story.naming(book(story)), start: monday('10:00'), end: monday('12:00') };
    const shortened = story.at(monday('08:04')).does(ChangeBooking, shorter, delegateOf(member));
    expect(story.owes(member)).toBe(0);
    release(story.at(monday('08:06')), idIn(shortened, 'bookingId'));
    expect(story.owes(member)).toBe(50_00);
  });

  it('can’t be released once its use has begun', () => {
    const story = new AssetStory({ rules: { isBilledAsBooked: true } });
    const bookingId = story.book(1, monday('08:01'), monday('10:00'));
    expect(release(story.at(monday('08:02')), bookingId).refusal?.code).toBe('NOT_RELEASABLE');
  });

  it('is quoted no release fee at first, and later the full fee, or half of it for half of its time', () => {
    const story = new AssetStory();
    const booking = story.booking(book(story));
    const half = { start: monday('10:00'), end: monday('12:00') };
    const quote = (time: string, kept?: typeof half) =>
      booking && quoteRelease(story.asset, booking, monday(time), kept).fee;
    expect([quote('08:01'), quote('09:00'), quote('09:00', half)]).toEqual([null, etb(50), etb(25)]);
  });
});
