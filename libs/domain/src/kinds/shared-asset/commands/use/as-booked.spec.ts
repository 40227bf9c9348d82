import { instant, neutral } from '@jointly/kernel';
import { AssetStory, custodian, etb, january, memberId, monday } from '../../../../testing';
import { ExcuseBooking, ReportDowntime } from '..';

describe('An asset whose booked time is billed', () => {
  const asBooked = () => new AssetStory({ rules: { isBilledAsBooked: true } });

  it('bills bookings even though no hand-over or return was recorded', () => {
    const story = asBooked();
    const ids = [story.book(1, monday('10:00'), monday('12:00')), story.book(2, monday('12:00'), monday('13:00'))];
    story.at(monday('15:00'));
    expect(ids.map((id) => story.booking(id)!.bill!.amount)).toEqual([etb(400), etb(200)]);
    const outcomes = story.world.facts().flatMap((fact) => (fact.fact === 'obligationDischarged' ? fact.outcome : []));
    expect(outcomes.toSorted()).toEqual(['1', '1', neutral, neutral]);
  });

  it('bills only the time until the return, if an officer records an early one', () => {
    const story = asBooked();
    const bookingId = story.book(1, monday('10:00'), monday('14:00'));
    expect(story.takesBack(bookingId, monday('11:00')).booking(bookingId)!.bill!.amount).toEqual(etb(200));
  });

  it('bills nothing for a booking that a custodian has excused', () => {
    const story = asBooked();
    const bookingId = story.book(1, monday('10:00'), monday('14:00'));
    story.at(monday('15:00')).does(ExcuseBooking, { ...story.naming(bookingId), reason: 'Ill' }, custodian);
    expect(story.booking(bookingId)!.bill!.amount).toEqual(etb(0));
  });

  it.each([{}, { minimumCharge: etb(50) }, { basis: 'BOOKING' as const }])(
    'bills nothing during a downtime that is entered late, with the tariff %j',
    (tariff) => {
      const story = new AssetStory({ rules: { isBilledAsBooked: true }, tariff });
      story.book(1, monday('10:00'), monday('12:00'));
      story
        .at(monday('15:00'))
        .does(ReportDowntime, { expectedEndAt: monday('20:00'), cause: 'BREAKDOWN' }, custodian, monday('09:30'));
      expect(story.owes(memberId(1))).toBe(0);
    },
  );

  it('still needs a hand-over if the price is by the meter', () => {
    const story = new AssetStory({ rules: { isBilledAsBooked: true }, meterUnit: 'km', tariff: { basis: 'METER' } });
    const bookingId = story.book(1, monday('10:00'), monday('14:00'));
    expect(story.at(monday('15:00')).booking(bookingId)!.status).toBe('NO_SHOW');
  });
});

it('A monthly invoice lists a member’s uses of an asset, and a later correction goes on a credit note', () => {
  const story = new AssetStory({ rules: { isBilledAsBooked: true, isInvoicedMonthly: true } });
  const books = (member: number, day: number) => story.book(member, january(day, '06:00'), january(day, '08:00'));
  books(1, 6);
  books(2, 7);
  const last = books(1, 30);
  const invoices = () => story.world.log.filter(({ type }) => type === 'UsesInvoiced');
  story.at(january(31, '12:00'));
  expect(invoices()).toEqual([]);
  story.at(instant('2026-02-02T08:00:00Z')).does(ExcuseBooking, { ...story.naming(last), reason: 'Ill' }, custodian);
  story.at(instant('2026-03-02T08:00:00Z'));
  const lines = [{ name: '2026-01-06 09:00–11:00', quantity: '2' }, { name: '2026-01-30 09:00–11:00' }];
  expect(invoices()).toMatchObject([
    {
      occurredAt: '2026-01-31T20:59:59.999Z',
      data: { enterpriseId: memberId(1), memberInvoice: { lines, total: etb(800) } },
    },
    { data: { enterpriseId: memberId(2), memberInvoice: { total: etb(400) } } },
    { data: { enterpriseId: memberId(1), memberInvoice: { total: etb(-400) } } },
  ]);
});
