import { later, type EnterpriseId, type Instant, type JsonObject } from '@jointly/kernel';
import { enterpriseStream } from '../../../../framework/streams';
import {
  AssetStory,
  custodian,
  delegateOf,
  memberId,
  monday,
  testAssociation,
  filterPressId,
} from '../../../../testing';
import { ApproveBooking, ConfirmBooking, DeclineBooking, ReleaseBooking, RequestBooking } from '..';

const first = memberId(1);
const second = memberId(2);
const third = memberId(3);

const joins = (story: AssetStory, enterpriseId: EnterpriseId, start: Instant, end: Instant) =>
  story.tries(RequestBooking, { orWait: true, enterpriseId, start, end }, delegateOf(enterpriseId));

const waits = (story: AssetStory, enterpriseId: EnterpriseId, from = '12:00', until = '13:00'): string => {
  const { refusal, events } = joins(story, enterpriseId, monday(from), monday(until));
  if (refusal) throw new Error(refusal.message);
  return (events.at(-1)!.data as { bookingId: string }).bookingId;
};

const releases = (story: AssetStory, bookingId: string, enterpriseId = first) =>
  story.does(ReleaseBooking, { bookingId, enterpriseId }, delegateOf(enterpriseId));

const leaves = ({ world }: AssetStory, enterpriseId: EnterpriseId) =>
  world.tell(enterpriseStream(testAssociation, enterpriseId), {
    type: 'MembershipEnded',
    data: { enterpriseId, reason: 'Moved away.' },
  });

/** The first member has the filter from twelve to one, two others wait for it. */
const queue = (rules: JsonObject = {}) => {
  const story = new AssetStory({ members: 4, rules });
  const booked = story.book(1, monday('12:00'), monday('13:00'));
  return { story, booked, waiting: [waits(story, second), waits(story, third)] as const };
};

describe('the waitlist of a shared asset', () => {
  it('is bypassed if the requested slot is free, which is then booked at once', () => {
    const story = new AssetStory();
    const free = joins(story, first, monday('12:00'), monday('13:00'));
    expect(free.events.map(({ type }) => type)).toEqual(['BookingRequested', 'BookingConfirmed']);
    expect(joins(story, second, monday('12:30'), monday('12:45')).refusal?.code).toBe('TOO_SHORT');
    expect(joins(story, second, monday('12:30'), monday('13:30')).refusal).toBeUndefined();
  });

  it('skips an enterprise that is no longer a member when the slot comes free', () => {
    const { story, booked, waiting } = queue();
    releases(story, booked);
    leaves(story, second);
    const confirms = { bookingId: waiting[0], enterpriseId: second };
    expect(story.tries(ConfirmBooking, confirms, delegateOf(second)).refusal?.code).toBe('NOT_A_MEMBER');
  });

  it('refuses an enterprise that already has or waits for that time', () => {
    const { story } = queue();
    expect(joins(story, second, monday('12:30'), monday('13:30')).refusal?.code).toBe('ALREADY_WAITING');
    expect(joins(story, first, monday('12:30'), monday('13:30')).refusal?.code).toBe('ALREADY_BOOKED');
  });

  it('refuses a request when 100 are already waiting', () => {
    const story = new AssetStory({ members: 102 });
    story.book(1, monday('12:00'), monday('13:00'));
    const answers = story.members.slice(1).map((member) => joins(story, member, monday('12:00'), monday('13:00')));
    expect(answers.map(({ refusal }) => refusal?.code)).toEqual([...Array<undefined>(100), 'WAITLIST_FULL']);
  });

  it('refuses a request from an enterprise that already has 20 waiting', () => {
    const story = new AssetStory();
    const day = 24 * 3_600_000;
    const answers = Array.from({ length: 21 }, (_, index) => {
      const slot = [later(monday('12:00'), (index + 3) * day), later(monday('13:00'), (index + 3) * day)] as const;
      story.book(1, ...slot);
      return joins(story, second, ...slot).refusal?.code;
    });
    expect(answers).toEqual([...Array<undefined>(20), 'WAITLIST_FULL']);
  });

  it('holds a freed slot for the member that joined first', () => {
    const { story, booked, waiting } = queue();
    const { events } = releases(story, booked);
    expect(events.filter(({ type }) => type === 'BookingPromoted')).toMatchObject([
      { data: { bookingId: waiting[0], enterpriseId: second, expiresAt: monday('10:00') } },
    ]);
    expect(story.booking(waiting[0])?.status).toBe('HELD');
    expect(story.booking(waiting[1])?.status).toBe('WAITLISTED');
  });

  it('offers the slot to the next in line when a hold expires', () => {
    const { story, booked, waiting } = queue();
    releases(story, booked);
    story.at(monday('10:00'));
    expect(story.booking(waiting[0])?.status).toBe('LAPSED');
    expect(story.booking(waiting[1])).toMatchObject({ status: 'HELD', expiresAt: monday('12:00') });
  });

  it('gives the next in line the full time to confirm, even if the previous hold’s expiry is processed late', () => {
    const { story, booked, waiting } = queue();
    releases(story, booked);
    story.at(monday('11:00'));
    expect(story.booking(waiting[0])?.status).toBe('LAPSED');
    expect(story.booking(waiting[1])).toMatchObject({ status: 'HELD', expiresAt: monday('12:00') });
  });

  it('books a slot that is confirmed in time', () => {
    const { story, booked, waiting } = queue();
    releases(story, booked);
    story.does(ConfirmBooking, { bookingId: waiting[0], enterpriseId: second }, delegateOf(second));
    expect(story.booking(waiting[0])?.status).toBe('CONFIRMED');
  });

  it('holds a freed slot for two members if their times do not overlap', () => {
    const story = new AssetStory();
    const booked = story.book(1, monday('12:00'), monday('14:00'));
    const early = waits(story, second, '12:00', '13:00');
    const late = waits(story, third, '13:00', '14:00');
    releases(story, booked);
    expect([early, late].map((id) => story.booking(id)?.status)).toEqual(['HELD', 'HELD']);
  });

  it('skips a member that has used up its quota', () => {
    const { story, booked, waiting } = queue({ quota: { period: 'DAY', minutes: 60 } });
    story.book(2, monday('15:00'), monday('16:00'));
    releases(story, booked);
    expect(waiting.map((id) => story.booking(id)?.status)).toEqual(['WAITLISTED', 'HELD']);
  });

  it('removes a waiting request when its slot begins', () => {
    const { story, waiting } = queue({ noShowMinutes: 60 });
    story.at(monday('12:00'));
    expect(waiting.map((id) => story.booking(id))).toEqual([undefined, undefined]);
    expect(story.asset.waitlist.size).toBe(0);
    expect(story.world.log.at(-1)).toMatchObject({ type: 'WaitlistLeft', data: { cause: 'TIME_CAME' } });
  });

  it('can be left only by the waiting enterprise itself', () => {
    const { story, booked, waiting } = queue();
    const leave = (enterpriseId: EnterpriseId) =>
      story.tries(ReleaseBooking, { bookingId: waiting[0], enterpriseId }, delegateOf(enterpriseId));
    expect(leave(third).refusal?.code).toBe('NOT_FOUND');
    expect(leave(second).refusal).toBeUndefined();
    releases(story, booked);
    expect(story.booking(waiting[1])?.status).toBe('HELD');
  });

  it('is offered the slot of a booking request that was declined', () => {
    const { story, booked, waiting } = queue({ approval: 'REQUIRED' });
    story.does(DeclineBooking, { ...story.naming(booked), reason: 'Not then.' }, custodian);
    expect(story.booking(waiting[0])?.status).toBe('HELD');
  });

  it('is offered the slot of a booking request that lapsed without a decision', () => {
    const { story, waiting } = queue({ approval: 'REQUIRED', approvalHours: 1 });
    story.at(monday('09:00'));
    expect(story.booking(waiting[0])?.status).toBe('HELD');
  });

  it('holds a freed slot for the next in line, who still needs approval if the rules require it', () => {
    const { story, booked, waiting } = queue({ approval: 'REQUIRED', approvalHours: 3 });
    const promoted = releases(story, booked).events.at(-1)!;
    expect(promoted.data).toMatchObject({ requestedBy: delegateOf(second), expiresAt: monday('11:00') });
    const confirming = { bookingId: waiting[0], enterpriseId: second };
    expect(story.tries(ConfirmBooking, confirming, delegateOf(second)).refusal?.code).toBe('APPROVAL_REQUIRED');
    story.does(ApproveBooking, { ...story.naming(waiting[0]) }, custodian);
    expect(story.booking(waiting[0])?.status).toBe('CONFIRMED');
  });

  it('is offered the remaining time of a booking that became a no-show', () => {
    const story = new AssetStory();
    story.book(1, monday('12:00'), monday('15:00'));
    const sooner = waits(story, second, '12:00', '13:00');
    const after = waits(story, third, '13:00', '14:00');
    story.at(monday('12:30'));
    expect(story.types()).toContain('BookingMissed');
    expect(story.booking(sooner)).toBeUndefined();
    expect(story.booking(after)).toMatchObject({ status: 'HELD', expiresAt: monday('13:00') });
  });

  it('can be joined during a downtime without a known end', () => {
    const down = { downtimeId: 'downtime_1', start: monday('08:00'), expectedEndAt: monday('09:00') };
    const story = new AssetStory().tell({
      type: 'DowntimeReported',
      data: { assetId: filterPressId, ...down, cause: 'BREAKDOWN', reportedBy: custodian },
    });
    story.at(monday('09:30'));
    expect(joins(story, second, monday('12:00'), monday('13:00')).refusal).toBeUndefined();
  });

  it('can’t be overtaken by a new booking, since a free slot is held at once', () => {
    const { story, booked } = queue();
    releases(story, booked);
    const fourth = memberId(4);
    const slot = { enterpriseId: fourth, start: monday('12:00'), end: monday('13:00') };
    expect(story.tries(RequestBooking, slot, delegateOf(fourth)).refusal?.code).toBe('SLOT_TAKEN');
  });
});
