import { AssetStory, custodian, delegateOf, etb, memberId, monday, tomorrow } from '../../../../testing';
import { EndDowntime, ReleaseBooking, ReportBreakdown, ReportDowntime } from '..';

const first = delegateOf(memberId(1));
const second = delegateOf(memberId(2));

describe('A member whose booking is delayed by the previous user’s late return', () => {
  /** The asset comes back 20 minutes late, before the next booking would be a no-show. */
  function lateReturn() {
    const story = new AssetStory();
    const early = story.book(1, monday('10:00'), monday('12:00'));
    const next = story.book(2, monday('12:00'), monday('14:00'));
    story.handsOver(early, monday('10:00')).takesBack(early, monday('12:20'));
    return { story, next };
  }

  it('has its booking displaced without a fee if it never picks the asset up', () => {
    const { story, next } = lateReturn();
    expect(story.at(monday('13:00')).booking(next)).toMatchObject({ status: 'DISPLACED' });
    expect(story.booking(next)!.fee).toBeUndefined();
  });

  it('can release its booking without a late-release fee', () => {
    const { story, next } = lateReturn();
    expect(story.does(ReleaseBooking, story.naming(next), second).events).toMatchObject([{ data: { late: false } }]);
  });

  it.each(['12:25', '13:00'])(
    'is not billed for the time it waited, if the hand-over is recorded at %s',
    (recordedAt) => {
      const { story, next } = lateReturn();
      story.at(monday(recordedAt)).handsOver(next, monday('12:24')).takesBack(next, monday('13:54'));
      expect(story.booking(next)!.bill!.amount).toEqual(etb(300));
    },
  );
});

it('A booking that is not picked up is displaced, and is not a no-show, if a repair ended only after its start', () => {
  const story = new AssetStory();
  const bookingId = story.book(1, monday('12:00'), monday('14:00'));
  story.does(ReportDowntime, { cause: 'BREAKDOWN', expectedEndAt: monday('11:00') }, custodian);
  story.at(monday('12:20')).does(EndDowntime, {}, custodian);
  expect(story.at(monday('13:00')).booking(bookingId)!.status).toBe('DISPLACED');
});

it('A breakdown that is recorded after a use was billed lowers the bill for that use', () => {
  const story = new AssetStory();
  const bookingId = story.book(1, monday('10:00'), monday('14:00'));
  story.handsOver(bookingId, monday('10:00')).takesBack(bookingId, monday('14:00'));
  const report = { cause: 'BREAKDOWN', expectedEndAt: tomorrow(8) } as const;
  story.does(ReportDowntime, report, custodian, monday('11:00'));
  expect(story.booking(bookingId)!.bill!.amount).toEqual(etb(200));
});

describe('A breakdown that a member reports', () => {
  function reported() {
    const story = new AssetStory();
    const bookingId = story.book(1, monday('10:00'), monday('14:00'));
    story.handsOver(bookingId, monday('10:00')).at(monday('11:00'));
    story.does(ReportBreakdown, { ...story.naming(bookingId), summary: 'The belt tore' }, first);
    return { story, bookingId, billed: () => story.booking(bookingId)!.bill!.amount };
  }

  it('lowers the bill only once somebody else confirms it, and then from the time of the report', () => {
    const { story, bookingId, billed } = reported();
    story.takesBack(bookingId, monday('14:00'));
    expect(billed()).toEqual(etb(800));
    story.does(ReportDowntime, { cause: 'BREAKDOWN', expectedEndAt: tomorrow(8) }, custodian);
    expect(billed()).toEqual(etb(200));
  });

  it('lowers no bill if it is dismissed', () => {
    const { story, bookingId, billed } = reported();
    story.at(monday('12:00')).does(EndDowntime, {}, custodian);
    story.takesBack(bookingId, monday('14:00'));
    expect(billed()).toEqual(etb(800));
  });

  it.each(['misses', 'cancels'])(
    'waives the fee of the member that %s its booking, once a custodian confirms the breakdown',
    (what) => {
      const story = new AssetStory({ tariff: { noShowFee: etb(50), lateReleaseFee: etb(50) } });
      const bookingId = story.book(1, monday('12:00'), monday('14:00'));
      story.at(monday('12:05')).does(ReportBreakdown, { ...story.naming(bookingId), summary: 'No power' }, first);
      if (what === 'cancels') story.does(ReleaseBooking, story.naming(bookingId), first);
      expect(story.at(monday('15:00')).booking(bookingId)!.fee).toBeDefined();
      story.does(ReportDowntime, { cause: 'BREAKDOWN', expectedEndAt: tomorrow(8) }, custodian);
      expect(story.booking(bookingId)).toMatchObject({ excused: true });
      expect(story.booking(bookingId)!.fee).toBeUndefined();
      const { events } = story.does(ReportDowntime, { cause: 'BREAKDOWN', expectedEndAt: tomorrow(9) }, custodian);
      expect(events).toMatchObject([{ type: 'DowntimeReported' }]);
    },
  );

  it('is refused before the member’s booking has begun', () => {
    const story = new AssetStory();
    const report = { ...story.naming(story.book(1, tomorrow(10), tomorrow(14))), summary: 'Broken' };
    expect(story.tries(ReportBreakdown, report, first).refusal?.code).toBe('NOT_IN_USE');
  });
});
