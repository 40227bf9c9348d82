import { omit } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import {
  approvalsIn,
  AssetStory,
  delegateOf,
  etb,
  january,
  memberId,
  paper,
  workdays,
  type Answer,
} from '../../../../testing';
import { listProposalChanges } from '../../../../catalogue/changes';
import { ChangeAccessRules, ChangeBooking, ExtendBooking, ReleaseBooking, RequestBooking } from '..';
import { freeSlots } from '../../rules/free-times';
import { slotRefusal } from '../../rules/slots';

// The asset is open from 5:00 to 15:00 in UTC.
const friday = (time: string) => january(9, time);
const saturday = (time: string) => january(10, time);
const nextMonday = (time: string) => january(12, time);
const delegate = delegateOf(memberId(1));

const rules = { openingHours: [...workdays], maximumMinutes: 4_320, isBilledAsBooked: true, canBeKeptOvernight: true };
const machine = (changes = {}) => new AssetStory({ rules: { ...rules, ...changes } });
const codeFor = ({ asset, world }: AssetStory, start: Instant, end: Instant) =>
  slotRefusal(asset, { start, end }, world.now)?.code;

describe('A booking over the weekend', () => {
  it('is billed at the price that was expected', () => {
    const story = machine();
    const bookingId = story.book(1, friday('13:00'), nextMonday('06:00'));
    expect(story.at(nextMonday('12:00')).booking(bookingId)).toMatchObject({
      expectedCharge: etb(13_000),
      bill: { amount: etb(13_000) },
    });
  });

  it('shows its price to the person who confirms it from a paper', () => {
    const story = machine();
    const findPrice = ({ events }: Answer) =>
      listProposalChanges(events.at(-1)!, { state: story.asset, now: story.world.now }).find(
        ({ field }) => field === 'expectedCharge',
      )?.after[0]?.value;
    const start = friday('13:00');
    const wish = { enterpriseId: memberId(1), end: nextMonday('06:00'), evidence: paper };
    expect(findPrice(story.does(RequestBooking, { ...wish, start }))).toEqual(etb(13_000));
    const bookingId = story.book(1, start, friday('15:00'));
    expect(findPrice(story.does(ExtendBooking, { ...wish, bookingId }))).toEqual(etb(13_000));
    expect(findPrice(story.does(ChangeBooking, { ...wish, bookingId, start: friday('14:00') }))).toEqual(etb(12_800));
  });

  it('needs the rule, and has to begin and end within the opening hours', () => {
    expect([
      codeFor(machine({ canBeKeptOvernight: false }), friday('13:00'), nextMonday('06:00')),
      codeFor(machine(), friday('15:01'), nextMonday('06:00')),
      codeFor(machine(), friday('13:00'), nextMonday('04:59')),
    ]).toEqual(Array(3).fill('OUTSIDE_OPENING_HOURS'));
    expect(codeFor(machine(), friday('15:00'), nextMonday('05:00'))).toBeUndefined();
  });

  it('can be extended or shortened only to a time when somebody takes the asset back', () => {
    const story = machine();
    const start = friday('13:00');
    const ids = story.naming(story.book(1, start, friday('15:00')));
    const extend = (end: Instant) => story.tries(ExtendBooking, { ...ids, end }, delegate).refusal?.code;
    const shorten = (end: Instant) => story.tries(ChangeBooking, { ...ids, start, end }, delegate).refusal?.code;
    expect([extend(saturday('06:00')), extend(nextMonday('06:00'))]).toEqual(['OUTSIDE_OPENING_HOURS', undefined]);
    expect([shorten(saturday('06:00')), shorten(friday('14:00'))]).toEqual(['OUTSIDE_OPENING_HOURS', undefined]);
  });
});

describe('The pause between bookings', () => {
  function booked() {
    const story = machine({ pauseMinutes: 30 });
    return { story, ids: story.naming(story.book(1, friday('08:00'), friday('10:00'))) };
  }

  it('stays free on both sides, and is not billed', () => {
    const { story, ids } = booked();
    expect(codeFor(story, friday('06:00'), friday('07:31'))).toBe('SLOT_IN_PAUSE');
    expect(codeFor(story, friday('10:29'), friday('12:00'))).toBe('SLOT_IN_PAUSE');
    expect(codeFor(story, friday('09:59'), friday('12:00'))).toBe('SLOT_TAKEN');
    expect(codeFor(story, friday('10:30'), friday('12:00'))).toBeUndefined();
    expect(story.at(friday('14:00')).booking(ids.bookingId)?.bill?.amount).toEqual(etb(400));
  });

  it('moves with an extension', () => {
    const { story, ids } = booked();
    story.book(2, friday('12:00'), friday('13:00'));
    const extend = (time: string) => story.tries(ExtendBooking, { ...ids, end: friday(time) }, delegate).refusal?.code;
    expect([extend('11:31'), extend('11:30')]).toEqual(['NOT_FREE_FOR_LONGER', undefined]);
  });

  it('goes to the waiting list when its booking is released', () => {
    const { story, ids } = booked();
    const waiting = story.waits(2, friday('10:00'), friday('11:00'));
    expect(story.booking(waiting)?.status).toBe('WAITLISTED');
    story.does(ReleaseBooking, ids, delegate);
    expect(story.booking(waiting)?.status).toBe('HELD');
  });

  it('goes to the waiting list when the rules drop it', () => {
    const { story } = booked();
    const waiting = story.waits(2, friday('10:00'), friday('11:00'));
    story.does(ChangeAccessRules, { rules: { ...story.asset.rules, pauseMinutes: 0 }, rulesVersion: 1 });
    expect(story.booking(waiting)?.status).toBe('HELD');
  });

  it('stays if a change of the rules leaves it out, and the approver sees no change of it', () => {
    const { story } = booked();
    const earlierRules = omit(story.asset.rules, ['pauseMinutes', 'canBeKeptOvernight']);
    story.does(ChangeAccessRules, { rules: { ...earlierRules, horizonDays: 33 }, rulesVersion: 1 });
    expect(story.asset.rules).toMatchObject({ pauseMinutes: 30, canBeKeptOvernight: true, horizonDays: 33 });
    const { changes = [] } = approvalsIn(story.world).at(-1) ?? {};
    const pause = changes.find(({ field }) => field === 'rules.pauseMinutes');
    expect(pause).toMatchObject({ before: [{ value: 30 }], after: [{ value: 30 }] });
  });

  it.each([1, 3, 15, 24, 65])('is kept by every free time of %i hours that is offered', (hours) => {
    const { story } = booked();
    const slots = freeSlots(story.asset, {
      from: friday('00:00'),
      until: january(30, '00:00'),
      minutes: hours * 60,
      count: 3,
    });
    expect(slots.map(({ start, end }) => codeFor(story, start, end))).toEqual([undefined, undefined, undefined]);
  });
});
