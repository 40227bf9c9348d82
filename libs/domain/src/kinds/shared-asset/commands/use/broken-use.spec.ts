import type { PersonId } from '@jointly/kernel';
import { enterpriseStream } from '../../../../framework/streams';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateAppointed,
  delegateOf,
  memberId,
  monday,
  testAssociation,
} from '../../../../testing';
import {
  BillBooking,
  EndDowntime,
  NameCustodians,
  RecordHandOver,
  RecordReturn,
  ReleaseBooking,
  ReportDowntime,
  ScheduleMaintenance,
} from '..';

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

  it('is billed also for the time after the repair', () => {
    expect(hoursBilled('18:00')).toBe('1.5');
  });

  it('has the downtime deducted from its bill only once if two reports of the breakdown overlap', () => {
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

describe.each([
  ['booked it', delegateOf(memberId(1))],
  ['did not book it', custodian],
])('A custodian who acts for the enterprise that uses the asset, and %s,', (_, own) => {
  /** The enterprise has the press for eight hours. These people report that it was broken for the last seven. */
  function usedAndReportedBy(...reporters: PersonId[]) {
    const story = new AssetStory({ rules: { reviewDays: 2 } }).knows(own);
    const enterpriseId = memberId(1);
    const mandate = delegateAppointed(custodian, { enterpriseId, scopes: ['VOTE'] });
    story.world.tell(enterpriseStream(testAssociation, enterpriseId), mandate);
    story.does(NameCustodians, { custodians: [own] });
    const bookingId = story.book(1, monday('10:00'), monday('18:00'));
    const use = { bookingId, enterpriseId, condition: 'GOOD' } as const;
    story.at(monday('10:00')).does(RecordHandOver, use);
    story.at(monday('18:00')).does(RecordReturn, use);
    for (const person of reporters) {
      story.does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, person, monday('11:00'));
      story.does(EndDowntime, {}, person);
    }
    const hours = () => story.wait(48).booking(bookingId)!.bill!.quantity.value;
    return { story, bookingId, hours };
  }

  it('does not lower that enterprise’s bill by reporting a breakdown', () => {
    expect(usedAndReportedBy(own).hours()).toBe('8');
  });

  it('gets that enterprise’s bill lowered once another person reports the breakdown too', () => {
    expect(usedAndReportedBy(own, coordinator).hours()).toBe('1');
  });

  it('can’t bill the use', () => {
    const { story, bookingId } = usedAndReportedBy();
    expect(story.tries(BillBooking, { bookingId }, own).refusal?.code).toBe('OWN_MATTER');
  });
});

describe('A custodian who reports a breakdown just before a booking of its own enterprise', () => {
  const enterpriseId = memberId(1);
  const own = delegateOf(memberId(1));

  function reportedBy(...reporters: PersonId[]) {
    const story = new AssetStory().knows(own);
    story.does(NameCustodians, { custodians: [own] });
    const bookingId = story.book(1, monday('10:00'), monday('12:00'));
    const another = story.book(2, monday('12:00'), monday('13:00'));
    story.at(monday('09:30'));
    for (const person of reporters)
      story.does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, person);
    const statuses = () => [bookingId, another].map((id) => story.at(monday('15:00')).booking(id)!.status);
    return { story, bookingId, statuses };
  }

  it('still has that booking marked as a no-show, while other members’ bookings are displaced', () => {
    expect(reportedBy(own).statuses()).toEqual(['NO_SHOW', 'DISPLACED']);
  });

  it('still has a late release of that booking counted as late', () => {
    const { story, bookingId } = reportedBy(own);
    story.does(ReleaseBooking, { bookingId, enterpriseId }, own);
    expect(story.events.findLast(({ type }) => type === 'BookingReleased')!.data).toMatchObject({ late: true });
  });

  it('can’t avoid the no-show by scheduling maintenance for the booked time', () => {
    const maintenance = { title: 'Oil change', start: monday('10:00'), end: monday('11:00') };
    expect(reportedBy().story.tries(ScheduleMaintenance, maintenance, own).refusal?.code).toBe('OWN_MATTER');
  });

  it('has that booking displaced, and not marked as a no-show, once another person reports the breakdown too', () => {
    expect(reportedBy(own, coordinator).statuses()).toEqual(['DISPLACED', 'DISPLACED']);
  });
});
