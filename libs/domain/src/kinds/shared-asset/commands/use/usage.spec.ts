import { days, instant, later, type EnterpriseId, type PersonId } from '@jointly/kernel';
import { enterpriseStream } from '../../../../framework/streams';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateAppointed,
  delegateOf,
  hourlyTariff,
  memberAdmitted,
  memberId,
  monday,
  price,
  testAssociation,
  filterPressId,
  type AssetSetting,
} from '../../../../testing';
import { BillBooking, RecordHandOver, RecordReturn, ReportDamage, RequestBooking, SetTariff, ReportDowntime } from '..';

const good = { condition: 'GOOD' } as const;

/** Member 1 has the press from ten to twelve; it is ten o'clock. */
function tenToTwelve(setting: AssetSetting = {}) {
  const story = new AssetStory(setting);
  const bookingId = story.book(1, monday('10:00'), monday('12:00'));
  return { story: story.at(monday('10:00')), bookingId };
}

const colleague = 'person_colleague' as PersonId;

/** A colleague of member 1's delegate may commit for it from now on, or not any more. */
function acts(how: 'DelegateAppointed' | 'MandateEnded', { world }: AssetStory) {
  const enterpriseId = memberId(1);
  const ended = { type: how, data: { enterpriseId, mandateId: `mandate_${colleague}` } };
  const event = how === 'MandateEnded' ? ended : delegateAppointed(colleague, { enterpriseId });
  world.tell(enterpriseStream(testAssociation, enterpriseId), event);
}

const bills = (story: AssetStory) =>
  story.world.log.filter(({ type }) => type === 'UsageBilled').map(({ data }) => data);

describe('the hand-over of an asset', () => {
  it('changes a confirmed booking to IN_USE', () => {
    const { story, bookingId } = tenToTwelve();
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good, note: 'With both hoses.' }, custodian);
    expect(story.booking(bookingId)).toMatchObject({ status: 'IN_USE', usage: { handedOverAt: monday('10:00') } });
  });

  it('can’t be recorded by the person who made the booking', () => {
    const { story, bookingId } = tenToTwelve();
    const delegate = delegateOf(memberId(1));
    const handOver = (actor: typeof custodian) =>
      story.tries(RecordHandOver, { ...story.naming(bookingId), ...good }, actor).refusal;
    expect(handOver(delegate)?.code).toBe('NOT_PERMITTED');
    story.grant(delegate, 'COORDINATOR');
    expect(handOver(delegate)?.code).toBe('OWN_MATTER');
    expect(handOver(coordinator)).toBeUndefined();
    const returns = () => story.tries(RecordReturn, { ...story.naming(bookingId), ...good }, delegate).refusal?.code;
    expect(returns()).toBe('OWN_MATTER');
    story.does(RecordReturn, { ...story.naming(bookingId), ...good }, custodian);
    expect(story.tries(BillBooking, { bookingId }, delegate).refusal?.code).toBe('OWN_MATTER');
  });

  it('can’t be recorded by anybody who acts for the enterprise that booked', () => {
    const { story, bookingId } = tenToTwelve();
    const code = (of: typeof RecordHandOver) =>
      story.tries(of, { ...story.naming(bookingId), ...good }, colleague).refusal?.code;
    story.tell({ type: 'CustodiansNamed', data: { assetId: filterPressId, custodians: [colleague] } });
    acts('DelegateAppointed', story);
    expect(code(RecordHandOver)).toBe('OWN_MATTER');
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good });
    expect(code(RecordReturn)).toBe('OWN_MATTER');
    acts('MandateEnded', story);
    // Whoever acted for it at the hand-over has an interest in this use.
    expect(code(RecordReturn)).toBe('OWN_MATTER');
  });

  it('is refused to the person who made the booking, even after their mandate has ended', () => {
    const { story, bookingId } = tenToTwelve();
    const enterpriseId = memberId(1);
    const delegate = delegateOf(memberId(1));
    story.world.tell(enterpriseStream(testAssociation, enterpriseId), {
      type: 'MandateEnded',
      data: { enterpriseId, mandateId: `mandate_${delegate}` },
    });
    story.tell({ type: 'CustodiansNamed', data: { assetId: filterPressId, custodians: [delegate] } });
    const { refusal } = story.tries(RecordHandOver, { ...story.naming(bookingId), ...good }, delegate);
    expect(refusal?.code).toBe('OWN_MATTER');
  });

  it('is refused for an erased enterprise, which can still return what it has', () => {
    const { story, bookingId } = tenToTwelve();
    const other = tenToTwelve();
    const erased = { type: 'EntryErased', data: { subjectId: memberId(1), reason: 'OBJECTION' } };
    const of = { ...story.naming(bookingId), ...good };
    story.world.tell(enterpriseStream(testAssociation, memberId(1)), erased);
    expect(story.tries(RecordHandOver, of, custodian).refusal?.code).toBe('ENTERPRISE_ERASED');
    const had = { ...other.story.naming(other.bookingId), ...good };
    other.story.does(RecordHandOver, had, custodian);
    other.story.world.tell(enterpriseStream(testAssociation, memberId(1)), erased);
    other.story.does(RecordReturn, had, custodian);
  });

  it('is refused if it names another enterprise than the booking does', () => {
    const { story, bookingId } = tenToTwelve();
    const code = (enterpriseId: EnterpriseId) =>
      story.tries(RecordHandOver, { bookingId, enterpriseId, ...good }, custodian).refusal?.code;
    expect([code(memberId(2)), code(memberId(1))]).toEqual(['NOT_FOUND', undefined]);
  });

  it('is refused for an unknown booking, and for one that has become a no-show', () => {
    const { story, bookingId } = tenToTwelve();
    const code = (id: string) => story.tries(RecordHandOver, { ...story.naming(id), ...good }, custodian).refusal?.code;
    expect(code('booking_none')).toBe('NOT_FOUND');
    story.at(monday('10:30'));
    expect(code(bookingId)).toBe('NOT_CONFIRMED');
  });

  it('is refused before the booking’s start, unless the time in between is free', () => {
    const story = new AssetStory();
    const free = story.book(1, monday('12:00'), monday('14:00'));
    story.book(2, monday('15:00'), monday('17:00'));
    const kept = story.book(3, monday('18:00'), monday('20:00'));
    const tomorrow = story.book(1, later(monday('13:00'), days(1)), later(monday('15:00'), days(1)));
    story.at(monday('11:00'));
    const code = (bookingId: string) =>
      story.tries(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian).refusal?.code;
    expect([code(kept), code(tomorrow), code(free)]).toEqual(['TOO_EARLY', 'TOO_EARLY', undefined]);
    const untilThen = { enterpriseId: memberId(2), start: monday('11:00'), end: monday('12:00') };
    expect(story.tries(RequestBooking, untilThen, delegateOf(memberId(2))).refusal?.code).toBe('SLOT_TAKEN');
  });

  it('is refused while the asset is out of service or with another member', () => {
    const { story, bookingId } = tenToTwelve();
    const next = story.book(2, monday('12:00'), monday('14:00'));
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    story.at(monday('12:00'));
    expect(story.tries(RecordHandOver, { ...story.naming(next), ...good }, custodian).refusal?.code).toBe(
      'ASSET_IN_HAND',
    );
    const late = new AssetStory();
    const ahead = late.book(1, monday('20:00'), monday('22:00'));
    const expectedEndAt = monday('12:00');
    late.at(monday('11:00')).does(ReportDowntime, { expectedEndAt, cause: 'BREAKDOWN' }, custodian);
    late.at(monday('20:00'));
    expect(late.tries(RecordHandOver, { ...late.naming(ahead), ...good }, custodian).refusal?.code).toBe(
      'OUT_OF_SERVICE',
    );
  });
});

describe('the return of an asset', () => {
  it('is refused before the hand-over, and when it is already recorded', () => {
    const { story, bookingId } = tenToTwelve();
    const code = () => story.tries(RecordReturn, { ...story.naming(bookingId), ...good }, custodian).refusal?.code;
    expect(code()).toBe('NOT_IN_USE');
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    expect(code()).toBeUndefined();
    expect(code()).toBe('NOT_IN_USE');
  });

  it('says how long the asset was used and how late it came back, in whole minutes', () => {
    const { story, bookingId } = tenToTwelve();
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    story.at(instant('2026-01-05T12:20:59Z'));
    const { events } = story.does(RecordReturn, { ...story.naming(bookingId), condition: 'DAMAGED' }, custodian);
    expect(events[0]!.data).toMatchObject({ usedMinutes: 140, lateMinutes: 20, condition: 'DAMAGED' });
  });

  it('frees the remaining time for others if it is before the booking’s end', () => {
    const { story, bookingId } = tenToTwelve();
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    story.at(monday('11:00')).does(RecordReturn, { ...story.naming(bookingId), ...good }, custodian);
    story.book(2, monday('11:00'), monday('12:00'));
  });
});

describe('the bill for a use', () => {
  const used = (setting: AssetSetting, returnedAt: string) => {
    const { story, bookingId } = tenToTwelve(setting);
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    story.at(monday(returnedAt)).does(RecordReturn, { ...story.naming(bookingId), ...good }, custodian);
    return { story, bookingId };
  };

  it('ends at the return, since an early return frees the time for others', () => {
    const { story, bookingId } = used({}, '11:00');
    expect(bills(story)).toEqual([
      expect.objectContaining({
        bookingId,
        tariffId: story.asset.tariffs.first()!.tariffId,
        basis: 'HOUR',
        quantity: { value: '1', unit: 'h' },
        amount: { minor: 200_00, currency: 'ETB' },
        minimumApplied: false,
        dueAt: later(monday('11:00'), days(30)),
      }),
    ]);
    expect(story.booking(bookingId)).toMatchObject({ status: 'BILLED', bill: { amount: { minor: 200_00 } } });
  });

  it('starts at the booked time or at the hand-over, whichever is earlier', () => {
    const fetched = (time: string) => {
      const story = new AssetStory();
      const bookingId = story.book(1, monday('10:00'), monday('12:00'));
      story.at(monday(time)).does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
      story.at(monday('11:30')).does(RecordReturn, { ...story.naming(bookingId), ...good }, custodian);
      return (bills(story)[0] as { quantity: { value: string } }).quantity.value;
    };
    expect([fetched('10:20'), fetched('09:30')]).toEqual(['1.5', '2']);
  });

  it('never includes an hour that another enterprise is billed for', () => {
    const { story } = used({}, '11:00');
    const next = story.book(2, monday('11:00'), monday('12:00'));
    story.does(RecordHandOver, { ...story.naming(next), ...good }, custodian);
    story.at(monday('12:00')).does(RecordReturn, { ...story.naming(next), ...good }, custodian);
    expect(bills(story)).toMatchObject([{ quantity: { value: '1' } }, { quantity: { value: '1' } }]);
  });

  it('covers the whole time until a late return, and is rounded once', () => {
    const { story } = used({}, '12:50');
    expect(bills(story)[0]).toMatchObject({
      quantity: { value: '2.833333', unit: 'h' },
      amount: { minor: 566_67, currency: 'ETB' },
    });
  });

  it('is never below the minimum charge', () => {
    const { story } = used({ tariff: { minimumCharge: { minor: 450_00, currency: 'ETB' } } }, '12:00');
    expect(bills(story)[0]).toMatchObject({ minimumApplied: true, amount: { minor: 450_00 } });
    const { story: above } = used({ tariff: { minimumCharge: { minor: 400_00, currency: 'ETB' } } }, '12:00');
    expect(bills(above)[0]).toMatchObject({ minimumApplied: false, amount: { minor: 400_00 } });
  });

  it('is a fixed price if the tariff is per booking', () => {
    const { story } = used({ tariff: { basis: 'BOOKING' } }, '14:00');
    expect(bills(story)[0]).toMatchObject({ quantity: { value: '1', unit: 'booking' }, amount: { minor: 200_00 } });
  });

  it('is zero if no tariff was in force', () => {
    const { story } = used({ tariff: null }, '12:00');
    expect(bills(story)[0]).toMatchObject({ amount: { minor: 0 }, quantity: { value: '2', unit: 'h' } });
    expect(bills(story)[0]).not.toHaveProperty('tariffId');
  });

  it('uses the tariff in force at the hand-over, even if another one starts during the use', () => {
    const { story, bookingId } = tenToTwelve();
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    const { tariffId } = story.asset.tariffs.first()!;
    story.does(SetTariff, { ...hourlyTariff, member: price('100'), startsAt: monday('11:00') });
    story.at(monday('12:00')).does(RecordReturn, { ...story.naming(bookingId), ...good }, custodian);
    expect(bills(story)[0]).toMatchObject({ tariffId, amount: { minor: 400_00 } });
  });

  it('uses the price for non-members if the enterprise was not a member when it booked', () => {
    const story = new AssetStory({ rules: { nonMembers: true } });
    story.admit(memberId(9));
    const bookingId = story.book(9, monday('10:00'), monday('12:00'));
    story.world.tell(`enterprise-reop.${memberId(9)}` as never, memberAdmitted(memberId(9)));
    story.at(monday('10:00')).does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    story.at(monday('12:00')).does(RecordReturn, { ...story.naming(bookingId), ...good }, custodian);
    expect(bills(story)[0]).toMatchObject({ rate: { amount: '300' }, amount: { minor: 600_00 } });
  });

  it('is issued when the review period after the return ends, or earlier if a custodian asks', () => {
    const { story, bookingId } = used({ rules: { reviewDays: 2 } }, '12:00');
    expect([bills(story).length, story.booking(bookingId)?.status]).toEqual([0, 'RETURNED']);
    story.at(later(monday('12:00'), days(2)));
    expect(bills(story)).toEqual([expect.objectContaining({ dueAt: later(monday('12:00'), days(32)) })]);
    const { story: byHand, bookingId: id } = used({ rules: { reviewDays: 2 } }, '12:00');
    byHand.does(BillBooking, { bookingId: id }, custodian);
    expect(byHand.tries(BillBooking, { bookingId: id }, custodian).refusal?.code).toBe('ALREADY_BILLED');
    expect(bills(byHand.at(later(monday('12:00'), days(3))))).toHaveLength(1);
  });

  it('is not made before the return', () => {
    const { story, bookingId } = tenToTwelve();
    expect(story.tries(BillBooking, { bookingId }, custodian).refusal?.code).toBe('NOT_RETURNED');
  });
});

describe('damage to an asset', () => {
  it('can be reported without a booking, or for a booking that was handed over', () => {
    const { story, bookingId } = tenToTwelve();
    const of = (id?: string) =>
      story.tries(ReportDamage, { summary: 'A cracked plate', ...(id && { bookingId: id }) }, custodian);
    expect(of(bookingId).refusal?.code).toBe('NOT_FOUND');
    story.does(RecordHandOver, { ...story.naming(bookingId), ...good }, custodian);
    expect(of(bookingId).events[0]!.data).toMatchObject({ bookingId, reportedBy: custodian });
    expect(of().refusal).toBeUndefined();
  });
});
