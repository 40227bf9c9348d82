import { days, later } from '@jointly/kernel';
import { AssetStory, custodian, tomorrow } from '../../../testing';
import { CorrectMeterReading, ExcuseBooking } from '../commands';

const reading = { reading: '103', reason: 'Misread.' };
const tariff = { basis: 'METER', member: { amount: '500', currency: 'ETB' } } as const;

describe('an old booking', () => {
  it.each([
    [30, undefined],
    [35, 'NOT_FOUND'],
  ])('can have its reading corrected for a limited time (after %d days)', (count, refusal) => {
    const story = new AssetStory({ meterUnit: 'h', tariff });
    const bookingId = story.uses(1, tomorrow(8), tomorrow(12), ['100', '104']);
    const readingId = story.booking(bookingId)!.usage!.inReadingId!;
    story.at(later(tomorrow(12), days(count)));
    expect(story.tries(CorrectMeterReading, { readingId, ...reading }, custodian).refusal?.code).toBe(refusal);
    expect(story.owes(story.members[0]!)).toBe(refusal ? 2000_00 : 1500_00);
  });

  it.each([
    [30, undefined],
    [35, 'NOT_FOUND'],
  ])('can have its no-show excused for a limited time (after %d days)', (count, refusal) => {
    const story = new AssetStory();
    const bookingId = story.book(1, tomorrow(8), tomorrow(10));
    const named = story.naming(bookingId);
    story.at(tomorrow(12));
    story.at(later(tomorrow(12), days(count)));
    const excuse = { ...named, reason: 'The road was flooded.' };
    expect(story.tries(ExcuseBooking, excuse, custodian).refusal?.code).toBe(refusal);
    expect(story.owes(story.members[0]!)).toBe(refusal ? 100_00 : 0);
  });
});

it('the opening reading of a use that is billed by the hour can be corrected during the use', () => {
  const story = new AssetStory({ meterUnit: 'h' });
  const bookingId = story.book(1, tomorrow(8), tomorrow(12));
  story.handsOver(bookingId, tomorrow(8), { reading: '100' });
  const readingId = story.booking(bookingId)!.usage!.outReadingId!;
  expect(story.tries(CorrectMeterReading, { readingId, ...reading }, custodian).refusal).toBeUndefined();
});
