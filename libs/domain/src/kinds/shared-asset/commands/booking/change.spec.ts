import type { Instant, JsonObject, Money } from '@jointly/kernel';
import { allCommands } from '../../../../catalogue/catalogue';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  idIn,
  january,
  memberId,
  paper,
  treasurer,
  type AssetSetting,
} from '../../../../testing';
import { ApproveBooking, ChangeBooking, DeclineBooking, ReleaseBooking, RequestBooking } from '..';
import { EndMembership } from '../../../../parties/enterprise/commands';

const first = memberId(1);
const wednesday = (time: string): Instant => january(7, time);

/** The first member has the filter on Wednesday from eight to twelve. Until Tuesday at eight, a release is free. */
function booked(setting: AssetSetting = {}) {
  const story = new AssetStory(setting);
  const id = story.book(1, wednesday('08:00'), wednesday('12:00'));
  const change = (start: Instant, end: Instant, more: JsonObject = {}) =>
    story.tries(ChangeBooking, { bookingId: id, enterpriseId: first, start, end, ...more }, delegateOf(first));
  return { story, id, change };
}

describe('A booking that is shortened', () => {
  it('stays confirmed, and the freed time is held for the waitlist', () => {
    const { story, id, change } = booked();
    const early = story.waits(2, wednesday('08:00'), wednesday('09:00'));
    const whole = story.waits(3, wednesday('08:00'), wednesday('12:00'));
    const answer = change(wednesday('09:00'), wednesday('12:00'));
    expect(answer.events.map(({ type }) => type)).toEqual([
      'BookingReleased',
      'BookingRequested',
      'BookingConfirmed',
      'BookingPromoted',
    ]);
    const kept = answer.events[1]!.data as { bookingId: string };
    expect(story.booking(kept.bookingId)).toMatchObject({
      status: 'CONFIRMED',
      start: wednesday('09:00'),
      enterpriseId: first,
    });
    expect([id, early, whole].map((bookingId) => story.booking(bookingId)?.status)).toEqual([
      'RELEASED',
      'HELD',
      'WAITLISTED',
    ]);
  });

  it('still needs approval if it came from the waitlist and was not approved yet', () => {
    const story = new AssetStory({ rules: { approval: 'REQUIRED' } });
    const from = wednesday('08:00');
    const until = wednesday('12:00');
    const declined = story.book(1, from, until);
    const bookingId = story.book(2, from, until, { orWait: true });
    story.does(DeclineBooking, { ...story.naming(declined), reason: 'Not then.' }, custodian);
    const { expiresAt } = story.booking(bookingId)!;
    const shorter = { bookingId, enterpriseId: memberId(2), start: from, end: wednesday('10:00') };
    const { events } = story.does(ChangeBooking, shorter, delegateOf(memberId(2)));
    expect(events[1]).toMatchObject({ type: 'BookingRequested', data: { decideBy: expiresAt } });
  });

  it('costs no fee before the cut-off, and afterwards a fee in proportion to the freed time', () => {
    const fees = (at: Instant) => {
      const { story, change } = booked();
      story.at(at);
      const { events } = change(wednesday('08:00'), wednesday('11:00'));
      return events.flatMap(({ type, data }) => (type === 'BookingFeeCharged' ? [data] : []));
    };
    expect(fees(january(6, '07:59'))).toEqual([]);
    expect(fees(january(6, '08:00'))).toMatchObject([{ cause: 'LATE_RELEASE', amount: { minor: 12_50 } }]);
  });

  it('costs no more than one late-release fee in total, however often it is changed', () => {
    const { story, change } = booked();
    story.at(january(6, '08:00'));
    const { events } = change(wednesday('08:00'), wednesday('11:00'));
    const kept = (events.find(({ type }) => type === 'BookingRequested')!.data as { bookingId: string }).bookingId;
    const again = { bookingId: kept, enterpriseId: first, start: wednesday('08:00'), end: wednesday('10:00') };
    const shorter = story.does(ChangeBooking, again, delegateOf(first));
    const last = (shorter.events.find(({ type }) => type === 'BookingRequested')!.data as { bookingId: string })
      .bookingId;
    story.does(ReleaseBooking, { bookingId: last, enterpriseId: first }, delegateOf(first));
    const fees = story.events.flatMap(({ type, data }) =>
      type === 'BookingFeeCharged' ? [(data as { amount: Money }).amount.minor] : [],
    );
    expect(fees).toEqual([12_50, 12_50, 25_00]);
    const missed = story.facts('obligationDischarged').filter(({ outcome }) => outcome === '0');
    expect(missed.map(({ share }) => share)).toEqual(['0.125', '0.166667', '0.5']);
  });

  it('gives the freed time back to the quota', () => {
    const { story, change } = booked({ rules: { quota: { period: 'DAY', minutes: 240 } } });
    const more = { enterpriseId: first, start: wednesday('14:00'), end: wednesday('15:00') };
    const again = () => story.tries(RequestBooking, more, delegateOf(first)).refusal?.code;
    expect(again()).toBe('QUOTA_EXCEEDED');
    expect(change(wednesday('08:00'), wednesday('11:00')).refusal).toBeUndefined();
    expect(again()).toBeUndefined();
  });

  it('stays approved if it was, and otherwise keeps its deadline for approval', () => {
    const statuses = [false, true].map((isApproved) => {
      const { story, id, change } = booked({ rules: { approval: 'REQUIRED' } });
      const { expiresAt } = story.booking(id)!;
      if (isApproved) story.does(ApproveBooking, story.naming(id), custodian);
      change(wednesday('08:00'), wednesday('11:00'));
      const kept = story.asset.bookings.find(({ end }) => end === wednesday('11:00'))!;
      return [kept.status, kept.expiresAt === expiresAt];
    });
    expect(statuses).toEqual([
      ['REQUESTED', true],
      ['CONFIRMED', false],
    ]);
  });

  it.each([
    ['the same', '08:00', '12:00', 'NOT_A_SHORTER_PART'],
    ['shorter than the rules allow', '08:00', '08:30', 'TOO_SHORT'],
    ['without an end after its start', '09:00', '09:00', 'ENDS_BEFORE_IT_STARTS'],
  ])('can’t be %s', (_, from, until, code) => {
    expect(booked().change(wednesday(from), wednesday(until)).refusal?.code).toBe(code);
  });

  it('can begin later although it was booked as far ahead as possible', () => {
    const story = new AssetStory({ rules: { horizonDays: 2 } });
    const bookingId = story.book(1, wednesday('08:00'), wednesday('12:00'));
    const part = { start: wednesday('10:00'), end: wednesday('12:00') };
    const asked = { bookingId, enterpriseId: first, ...part };
    expect(story.tries(RequestBooking, { enterpriseId: first, ...part }, delegateOf(first)).refusal?.code).toBe(
      'TOO_FAR_AHEAD',
    );
    expect(story.tries(ChangeBooking, asked, delegateOf(first)).refusal).toBeUndefined();
  });

  it("can't be changed if it belongs to another member, is in use or is on the waitlist", () => {
    const { story, id, change } = booked();
    const part = { start: wednesday('09:00'), end: wednesday('12:00') };
    const otherMembersChange = { enterpriseId: memberId(2), ...part };
    expect(
      story.tries(ChangeBooking, { bookingId: id, ...otherMembersChange }, delegateOf(memberId(2))).refusal?.code,
    ).toBe('NOT_FOUND');
    const waiting = story.waits(2, wednesday('08:00'), wednesday('12:00'));
    expect(
      story.tries(ChangeBooking, { bookingId: waiting, ...otherMembersChange }, delegateOf(memberId(2))).refusal?.code,
    ).toBe('ALREADY_WAITING');
    story.handsOver(id, wednesday('08:00'));
    expect(change(wednesday('09:00'), wednesday('12:00')).refusal?.code).toBe('NOT_RELEASABLE');
  });
});

describe('A booking that is moved', () => {
  const thursday = [january(8, '08:00'), january(8, '12:00')] as const;
  const listBooked = ({ asset }: AssetStory) =>
    [...asset.bookings.values()].flatMap(({ status, start }) => (status === 'RELEASED' ? [] : `${status} ${start}`));

  it('frees its time, and counts only once for the quota', () => {
    const { story, change } = booked({ rules: { quota: { period: 'WEEK', minutes: 240 } } });
    expect(change(thursday[0], january(8, '13:00')).refusal?.code).toBe('QUOTA_EXCEEDED');
    change(...thursday);
    expect([listBooked(story), story.owes(first)]).toEqual([[`CONFIRMED ${thursday[0]}`], 0]);
  });

  it('stays as it is if the new time is taken', () => {
    const { story, id, change } = booked();
    story.book(2, ...thursday);
    expect([change(...thursday).refusal?.code, story.booking(id)?.status]).toEqual(['SLOT_TAKEN', 'CONFIRMED']);
  });

  it('needs a new approval where bookings need one', () => {
    const { story, id, change } = booked({ rules: { approval: 'REQUIRED' } });
    story.does(ApproveBooking, story.naming(id), custodian);
    change(...thursday);
    expect(listBooked(story)).toEqual([`REQUESTED ${thursday[0]}`]);
  });

  it.each([
    ['another day', ...thursday, 50_00],
    ['an hour earlier', wednesday('07:00'), wednesday('11:00'), 12_50],
    ['a time around it', wednesday('07:00'), wednesday('12:00'), 0],
  ])('costs a fee for the time that is given back, if it is moved to %s after the cut-off', (_, start, end, fee) => {
    const { story, change } = booked();
    story.at(january(6, '09:00'));
    const { events } = change(start, end);
    expect([story.owes(first), events[0]?.data]).toMatchObject([fee, { late: fee > 0 }]);
  });

  it('still costs the late-release fee if it is moved by an hour after the cut-off and then released', () => {
    const { story, change } = booked();
    story.at(january(6, '09:00'));
    change(wednesday('07:00'), wednesday('11:00'));
    const bookingId = story.asset.bookings.findKey(({ status }) => status === 'CONFIRMED') ?? '';
    story.wait(0.01).does(ReleaseBooking, { bookingId, enterpriseId: first }, delegateOf(first));
    expect(story.owes(first)).toBe(50_00);
  });

  it.each([false, true])('by a paper is rejected when the member leaves (non-members may book: %s)', (nonMembers) => {
    const { story, id } = booked({ rules: { nonMembers } });
    const move = { ...story.naming(id), start: thursday[0], end: thursday[1], evidence: paper };
    const wordId = idIn(story.does(ChangeBooking, move, coordinator), 'wordId');
    story.does(EndMembership, { enterpriseId: first, reason: 'Moved.' });
    const aboutPaper = story.world.log.filter(({ data }) => data['wordId'] === wordId);
    expect(aboutPaper.at(-1)?.type).toBe('WordTurnedDown');
  });

  it('waits for a second person if the move is recorded from a signed paper', () => {
    const { story, id } = booked();
    const move = { ...story.naming(id), start: thursday[0], end: thursday[1], evidence: paper };
    const wordId = idIn(story.does(ChangeBooking, move, coordinator), 'wordId');
    expect(listBooked(story)).toEqual([`CONFIRMED ${wednesday('08:00')}`]);
    const confirm = allCommands.find(({ type }) => type === 'ConfirmSharedAssetWord')!;
    story.does(confirm, { wordId, enterpriseId: first } as never, treasurer);
    expect(listBooked(story)).toEqual([`CONFIRMED ${thursday[0]}`]);
  });
});
