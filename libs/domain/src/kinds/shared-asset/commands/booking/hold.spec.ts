import { later, type DomainEvent, type Instant, type PersonId } from '@jointly/kernel';
import { enterpriseStream } from '../../../../framework/streams';
import {
  AssetStory,
  custodian,
  delegateAppointed,
  delegateOf,
  memberId,
  monday,
  testAssociation,
  filterPressId,
} from '../../../../testing';
import { ApproveBooking, ConfirmBooking, DeclineBooking, ReleaseBooking, RequestBooking, ReportDowntime } from '..';

const first = memberId(1);
const second = memberId(2);
const hour = 3_600_000;

const codeFor = (story: AssetStory, start: Instant, end: Instant) =>
  story.tries(RequestBooking, { enterpriseId: second, start, end }, delegateOf(second)).refusal?.code;

const holds = (story: AssetStory): string => {
  const slot = { start: monday('12:00'), end: monday('13:00') };
  const { events } = story.does(RequestBooking, { hold: true, enterpriseId: first, ...slot }, delegateOf(first));
  return (events[0]!.data as { bookingId: string }).bookingId;
};

const confirms = (story: AssetStory, bookingId: string, enterpriseId = first) =>
  story.tries(ConfirmBooking, { bookingId, enterpriseId }, delegateOf(enterpriseId));

describe('a hold on a slot', () => {
  it('keeps the slot until it is confirmed', () => {
    const story = new AssetStory();
    const id = holds(story);
    expect(story.booking(id)).toMatchObject({ status: 'HELD', expiresAt: monday('10:00') });
    expect(codeFor(story, monday('12:30'), monday('13:30'))).toBe('SLOT_TAKEN');
    expect(confirms(story, id).refusal).toBeUndefined();
    expect(story.booking(id)?.status).toBe('CONFIRMED');
    expect(confirms(story, id).refusal?.code).toBe('NOT_HELD');
  });

  it('lapses at its expiry, which frees the slot', () => {
    const story = new AssetStory();
    const id = holds(story);
    story.at(monday('10:00'));
    expect(story.booking(id)?.status).toBe('LAPSED');
    expect(confirms(story, id).refusal?.code).toBe('NOT_HELD');
    expect(codeFor(story, monday('12:30'), monday('13:30'))).toBeUndefined();
  });

  it('expires no later than the start of the slot', () => {
    const story = new AssetStory({ rules: { holdMinutes: 10_000 } });
    expect(story.booking(holds(story))?.expiresAt).toBe(monday('12:00'));
  });

  it('can’t be confirmed by another enterprise', () => {
    const story = new AssetStory();
    expect(confirms(story, holds(story), second).refusal?.code).toBe('NOT_FOUND');
  });

  it('is refused if bookings need approval', () => {
    const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
    const slot = { start: monday('12:00'), end: monday('13:00') };
    const { refusal } = story.tries(RequestBooking, { hold: true, enterpriseId: first, ...slot }, delegateOf(first));
    expect(refusal?.code).toBe('APPROVAL_REQUIRED');
  });
});

describe('a booking that waits for approval', () => {
  const asked = () => {
    const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
    return { story, id: story.book(1, monday('12:00'), monday('13:00')) };
  };

  it('holds its slot', () => {
    const { story, id } = asked();
    expect(story.booking(id)).toMatchObject({ status: 'REQUESTED', expiresAt: monday('12:00') });
    expect(codeFor(story, monday('12:30'), monday('13:30'))).toBe('SLOT_TAKEN');
  });

  it('is confirmed when a custodian approves it', () => {
    const { story, id } = asked();
    expect(story.tries(ApproveBooking, { ...story.naming(id) }, delegateOf(second)).refusal?.code).toBe(
      'NOT_PERMITTED',
    );
    story.does(ApproveBooking, { ...story.naming(id) }, custodian);
    expect(story.booking(id)?.status).toBe('CONFIRMED');
    expect(story.tries(ApproveBooking, { ...story.naming(id) }).refusal?.code).toBe('NOT_AWAITING_APPROVAL');
    expect(story.tries(ApproveBooking, { ...story.naming('booking_none') }).refusal?.code).toBe('NOT_FOUND');
  });

  it('can’t be approved by the person who made the booking', () => {
    const { story, id } = asked();
    story.tell({ type: 'CustodiansNamed', data: { assetId: filterPressId, custodians: [delegateOf(first)] } });
    expect(story.tries(ApproveBooking, { ...story.naming(id) }, delegateOf(first)).refusal?.code).toBe('OWN_MATTER');
  });

  it('can’t be decided by anybody who acts for the enterprise', () => {
    const { story, id } = asked();
    const colleague = 'person_colleague' as PersonId;
    story.tell({ type: 'CustodiansNamed', data: { assetId: filterPressId, custodians: [colleague] } });
    story.world.tell(enterpriseStream(testAssociation, first), delegateAppointed(colleague, { enterpriseId: first }));
    const decides = { ...story.naming(id), reason: 'Not then.' };
    expect(story.tries(ApproveBooking, story.naming(id), colleague).refusal?.code).toBe('OWN_MATTER');
    expect(story.tries(DeclineBooking, decides, colleague).refusal?.code).toBe('OWN_MATTER');
  });

  it.each<[string, DomainEvent]>([
    ['NOT_A_MEMBER', { type: 'MembershipEnded', data: { enterpriseId: first, reason: 'Moved away.' } }],
    ['ENTERPRISE_ERASED', { type: 'EntryErased', data: { subjectId: first, reason: 'OBJECTION' } }],
  ])('can be declined but not approved if the enterprise may no longer book: %s', (code, event) => {
    const { story, id } = asked();
    story.world.tell(enterpriseStream(testAssociation, first), event);
    expect(story.tries(ApproveBooking, story.naming(id), custodian).refusal?.code).toBe(code);
    story.does(DeclineBooking, { ...story.naming(id), reason: 'No member.' }, custodian);
  });

  it('frees its slot when a custodian declines it', () => {
    const { story, id } = asked();
    story.does(DeclineBooking, { ...story.naming(id), reason: 'It is being cleaned then.' }, custodian);
    expect(story.booking(id)?.status).toBe('DECLINED');
    expect(codeFor(story, monday('12:30'), monday('13:30'))).toBeUndefined();
  });

  it('lapses when nobody decides in time', () => {
    const { story, id } = asked();
    story.at(monday('12:00'));
    expect(story.booking(id)?.status).toBe('LAPSED');
    expect(story.world.log.at(-1)?.data).toMatchObject({ cause: 'NOT_DECIDED' });
  });

  it('can’t be confirmed by the enterprise itself', () => {
    const { story, id } = asked();
    expect(confirms(story, id).refusal?.code).toBe('NOT_HELD');
  });
});

describe('the release of a booking', () => {
  const releases = (story: AssetStory, bookingId: string, enterpriseId = first) =>
    story.tries(ReleaseBooking, { bookingId, enterpriseId }, delegateOf(enterpriseId));
  const tomorrow = (time: string) => later(monday(time), 24 * hour);

  it('is free before the cut-off', () => {
    const story = new AssetStory();
    const id = story.book(1, tomorrow('10:00'), tomorrow('12:00'));
    expect(releases(story, id).events.map(({ type }) => type)).toEqual(['BookingReleased']);
    expect(story.booking(id)?.status).toBe('RELEASED');
    expect(codeFor(story, tomorrow('11:00'), tomorrow('13:00'))).toBeUndefined();
  });

  it('counts as late and costs the fee after the cut-off', () => {
    const story = new AssetStory();
    const id = story.book(1, tomorrow('10:00'), tomorrow('12:00'));
    const { events } = releases(story.at(monday('10:00')), id);
    expect(events).toMatchObject([
      { type: 'BookingReleased', data: { late: true } },
      { type: 'BookingFeeCharged', data: { cause: 'LATE_RELEASE', amount: { minor: 50_00 } } },
    ]);
  });

  it('does not count as late after the cut-off if the asset is still out of service past the expected end', () => {
    const story = new AssetStory();
    const id = story.book(1, tomorrow('10:00'), tomorrow('12:00'));
    const down = { expectedEndAt: tomorrow('09:00'), cause: 'BREAKDOWN' as const };
    story.at(monday('12:00')).does(ReportDowntime, down, custodian);
    expect(releases(story.at(tomorrow('09:30')), id).events).toMatchObject([{ data: { late: false } }]);
  });

  it('does not count as late after the cut-off if the previous user has not returned the asset in time', () => {
    const late = (time: string) => {
      const story = new AssetStory();
      const kept = story.book(2, tomorrow('08:00'), tomorrow('10:00'));
      const id = story.book(1, tomorrow('10:00'), tomorrow('12:00'));
      story.at(tomorrow('08:00')).tell({
        type: 'AssetHandedOver',
        data: {
          assetId: filterPressId,
          bookingId: kept,
          enterpriseId: second,
          at: tomorrow('08:00'),
          condition: 'GOOD',
        },
      });
      return releases(story.at(tomorrow(time)), id).events.map(({ type, data }) => data['late'] ?? type);
    };
    expect(late('09:59')).toEqual([true, 'BookingFeeCharged']);
    expect(late('10:00')).toEqual([false]);
  });

  it('does not count as late if the booking was never confirmed', () => {
    const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
    const id = story.book(1, monday('12:00'), monday('13:00'));
    expect(releases(story, id).events).toMatchObject([{ data: { late: false } }]);
  });

  it('is refused for another enterprise’s booking, and for one that is handed over or has ended', () => {
    const story = new AssetStory();
    const id = story.book(1, monday('10:00'), monday('12:00'));
    expect(releases(story, id, second).refusal?.code).toBe('NOT_FOUND');
    const handedOver = {
      assetId: filterPressId,
      bookingId: id,
      enterpriseId: first,
      at: monday('10:00'),
      condition: 'GOOD',
    };
    story.tell({ type: 'AssetHandedOver', data: handedOver });
    expect(releases(story, id).refusal?.code).toBe('NOT_RELEASABLE');
  });
});
