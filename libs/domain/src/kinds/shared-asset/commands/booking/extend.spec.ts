import { AssetStory, delegateOf, etb, memberId, monday } from '../../../../testing';
import { ExtendBooking } from '..';

function inUse(story = new AssetStory()) {
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  const extend = (time: string) =>
    story.tries(ExtendBooking, { ...story.naming(bookingId), end: monday(time) }, delegateOf(memberId(1)));
  return { story, bookingId, extend };
}

function missedDuties({ world }: AssetStory) {
  const results = world.facts().flatMap((fact) => (fact.fact === 'obligationDischarged' ? fact : []));
  return results.filter(({ id, outcome }) => Number(outcome) < 1 && !results.some((later) => later.supersedes === id));
}

describe('Extending a booking', () => {
  it('reserves the added time, and a return at the new end is in time', () => {
    const { story, bookingId, extend } = inUse();
    story.handsOver(bookingId, monday('10:00')).at(monday('12:10'));
    expect(extend('14:00').refusal).toBeUndefined();
    expect(() => story.book(2, monday('13:00'), monday('14:00'))).toThrow();
    story.takesBack(bookingId, monday('14:00'));
    expect([story.booking(bookingId)?.bill?.amount, missedDuties(story)]).toEqual([etb(800), []]);
  });

  it('raises the bill by the added time if the asset bills the booked time', () => {
    const { story, bookingId, extend } = inUse(new AssetStory({ rules: { isBilledAsBooked: true } }));
    story.at(monday('11:00'));
    extend('13:00');
    expect(story.at(monday('15:00')).booking(bookingId)?.bill?.amount).toEqual(etb(600));
  });

  it.each([
    [{}, '11:00', 'NOT_A_LATER_END'],
    [{}, '16:00', 'NOT_FREE_FOR_LONGER'],
    [{ maximumMinutes: 150 }, '13:00', 'TOO_LONG'],
    [{ quota: { period: 'DAY', minutes: 150 } }, '13:00', 'QUOTA_EXCEEDED'],
  ] as const)('is refused under the rules %j for the new end %s, with the code %s', (rules, end, code) => {
    const { story, extend } = inUse(new AssetStory({ rules }));
    story.book(2, monday('15:00'), monday('16:00'));
    expect(extend(end).refusal?.code).toBe(code);
  });

  it('does not excuse a late return that cost another member its booking', () => {
    const { story, bookingId, extend } = inUse();
    story.book(2, monday('12:00'), monday('14:00'));
    story.handsOver(bookingId, monday('10:00')).at(monday('12:45'));
    expect(extend('14:00').refusal?.code).toBe('RETURN_IS_LATE');
  });
});

it.each([
  ['12:00', 4],
  ['12:00', 0],
  ['12:15', 4],
])(
  'A use that overruns is merged with the same member’s next booking, which starts at %s (%i hours of grace)',
  (start, returnGraceHours) => {
    const { story, bookingId } = inUse(new AssetStory({ rules: { returnGraceHours } }));
    story.handsOver(bookingId, monday('10:00'));
    const next = story.book(1, monday(start), monday('14:00'));
    story.at(monday('12:20'));
    expect(story.booking(bookingId)?.end).toBe(monday('14:00'));
    story.takesBack(bookingId, monday('14:00'));
    expect([story.booking(next)?.status, story.owes(memberId(1)), missedDuties(story)]).toEqual([
      'RELEASED',
      800_00,
      [],
    ]);
  },
);
