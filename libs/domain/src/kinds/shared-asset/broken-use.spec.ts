import { AssetStory, custodian, monday } from '../../testing';
import { EndDowntime, ReportDowntime } from './commands';

/** The press is booked from ten to twelve, breaks down at half past ten, and comes back at seven in the evening. */
function hoursBilled(repairedAt?: string): unknown {
  const story = new AssetStory();
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  story.handsOver(bookingId, monday('10:00')).at(monday('10:30'));
  story.does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, custodian);
  if (repairedAt) story.at(monday(repairedAt)).does(EndDowntime, {}, custodian);
  story.takesBack(bookingId, monday('19:00'));
  return story.booking(bookingId)!.bill!.quantity.value;
}

describe('A use during which the asset breaks down', () => {
  it('is billed until the breakdown', () => {
    expect(hoursBilled()).toBe('0.5');
  });

  it('is billed again after a repair', () => {
    expect(hoursBilled('18:00')).toBe('1.5');
  });

  it('is not billed less if two reports of the breakdown overlap', () => {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('14:00'));
    story.handsOver(bookingId, monday('10:00'));
    for (const [from, until] of [
      ['11:00', '12:00'],
      ['10:30', '12:30'],
    ] as const) {
      story.at(monday('13:00'));
      story.does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, custodian, monday(from));
      story.does(EndDowntime, {}, custodian, monday(until));
    }
    expect(story.takesBack(bookingId, monday('14:00')).booking(bookingId)!.bill!.quantity.value).toBe('2');
  });
});
