import * as domain from '@jointly/domain';
import { delegateOf, memberId, paper, testAssociation } from '@jointly/domain/testing';
import { later } from '@jointly/kernel';
import { foundedAt, members } from '../founding';
import { created, type Play } from '../play';
import { leave } from './association';
import { reason, type Detours } from './course';

const hour = 3_600_000;

export const assetOf = ({ world }: Play, assetId: string): domain.Asset =>
  world.state(domain.sharedAssetStream(testAssociation, assetId));

/** The meter counts the hours since the founding. */
export const readMeter = ({ now }: Play): string =>
  String(Math.floor((Date.parse(now) - Date.parse(foundedAt)) / hour));

export const readingOf = (play: Play, { assetId }: Pick<Booked, 'assetId'>) =>
  assetOf(play, assetId).meterUnit && { reading: readMeter(play) };

/** Some of the pieces, if the asset has several. */
export const anyPieces = (play: Play, assetId: string) =>
  assetOf(play, assetId).rules?.pieces && { pieces: play.dice.pick([12, 8, 20, 1, 5]) };

export function changeRules(play: Play, assetId: string, change: Partial<domain.AccessRules>): void {
  const { rules, rulesVersion } = assetOf(play, assetId);
  play.officer(domain.ChangeAccessRules, { assetId, rulesVersion, rules: { ...rules, ...change } });
}

/** Three hours, from the whole minute three hours after now. */
export function nextSlot({ now }: Play) {
  const start = later(now, 3 * hour - (Date.parse(now) % 60_000));
  return { start, end: later(start, 3 * hour) };
}

export function book(play: Play, assetId: string, details: object = {}, enterpriseId = play.dice.pick(members)) {
  const sinceEvent = play.world.log.length;
  const { refusal } = play.member(domain.RequestBooking, {
    assetId,
    enterpriseId,
    ...nextSlot(play),
    ...anyPieces(play, assetId),
    ...details,
  });
  return {
    assetId,
    enterpriseId,
    bookingId: created({ refusal, events: play.world.log.slice(sinceEvent) }, 'bookingId'),
  };
}
type Booked = ReturnType<typeof book>;

export function handOver(play: Play, booking: Booked): Booked {
  play.wait(3 / 24);
  play.officer(domain.RecordHandOver, { ...booking, condition: 'GOOD', ...readingOf(play, booking) });
  return booking;
}

export function takeBack(play: Play, booking: Booked): Booked {
  play.wait(play.dice.pick([3, 2, 9]) / 24);
  play.officer(domain.RecordReturn, { ...booking, condition: 'GOOD', ...readingOf(play, booking) });
  return booking;
}

export const use = (play: Play, assetId: string): Booked => takeBack(play, handOver(play, book(play, assetId)));

function stayAway(play: Play, assetId: string, enterpriseId = play.dice.pick(members)): Booked {
  const booking = book(play, assetId, {}, enterpriseId);
  play.wait(1);
  return booking;
}

export const bookingDetours: Detours = {
  'a member uses it': use,
  'a member books by phone': (play, assetId) =>
    play.officer(domain.RequestBookingByPhone, { assetId, enterpriseId: play.dice.pick(members), ...nextSlot(play) }),
  'a reading is corrected': (play, assetId) => {
    use(play, assetId);
    const [readingId = ''] = play.ids(assetId, 'readingId');
    play.officer(domain.CorrectMeterReading, {
      assetId,
      readingId,
      reading: String(Number(readMeter(play)) - 1),
      reason,
    });
  },
  'a timely cancellation on paper is entered late': (play, assetId) => {
    const askedAt = play.now;
    const { start, end } = nextSlot(play);
    const booking = book(play, assetId, { start: later(start, 24 * hour), end: later(end, 24 * hour) });
    play.wait(1);
    play.officer(domain.ReleaseBooking, { ...booking, askedAt, evidence: paper });
  },
  'a member stays away': stayAway,
  'an officer’s firm stays away and is excused': (play, assetId) =>
    play.officer(domain.ExcuseBooking, { ...stayAway(play, assetId, memberId(2)), reason }),
  'an earlier booking is excused': (play, assetId) => {
    const bookingId = play.anyId(assetId, 'bookingId');
    const enterpriseId = assetOf(play, assetId).bookings.get(bookingId)?.enterpriseId;
    if (enterpriseId) play.officer(domain.ExcuseBooking, { assetId, bookingId, enterpriseId, reason });
  },
  'a held booking is confirmed and shortened': (play, assetId) => {
    const booking = book(play, assetId, { hold: true, start: play.inDays(3), end: play.inDays(3.125) });
    play.member(domain.ConfirmBooking, booking);
    play.member(domain.ChangeBooking, { ...booking, start: play.inDays(3), end: play.inDays(3.0625) });
  },
  'a booking is moved to another day': (play, assetId) => {
    const booking = book(play, assetId, { start: play.inDays(5), end: play.inDays(5.125) });
    play.member(domain.ChangeBooking, { ...booking, start: play.inDays(6), end: play.inDays(6.125) });
  },
  'a member with bookings leaves the association': leave,
  'a booking is released late, while another member waits': (play, assetId) => {
    const booking = book(play, assetId);
    book(play, assetId, { orWait: true }, memberId(5));
    play.wait(play.dice.pick([1, 0]) / 24);
    play.member(domain.ReleaseBooking, booking);
    play.wait(1);
  },
  'a member books every week': (play, assetId) => {
    const series = { ...nextSlot(play), every: 'WEEK', lastAt: play.inDays(15), onConflict: 'SKIP' } as const;
    play.member(domain.RequestRecurringBooking, {
      assetId,
      enterpriseId: play.dice.pick(members),
      ...series,
      ...anyPieces(play, assetId),
    });
    play.wait(0.5);
  },
  'a running booking is extended': (play, assetId) => {
    const end = later(nextSlot(play).end, 2 * hour);
    const booking = handOver(play, book(play, assetId));
    play.member(domain.ExtendBooking, { ...booking, end });
    takeBack(play, booking);
  },
  'a member books the adjoining time, and keeps it': (play, assetId) => {
    const { end: start } = nextSlot(play);
    const booking = book(play, assetId);
    book(play, assetId, { start, end: later(start, 2 * hour) }, booking.enterpriseId);
    handOver(play, booking);
    play.wait(1 / 24);
    takeBack(play, booking);
  },
  'it breaks down in use': (play, assetId) => {
    const booking = handOver(play, book(play, assetId));
    play.member(domain.ReportBreakdown, { ...booking, summary: 'It stopped.' });
    takeBack(play, booking);
    play.officer(domain.ReportDamage, { assetId, bookingId: booking.bookingId, summary: 'The belt tore.' });
    play.officer(domain.EndDowntime, { assetId });
    play.officer(domain.ReportDowntime, { assetId, cause: 'INSPECTION', expectedEndAt: play.inDays(1) });
    play.wait(1);
    play.officer(domain.EndDowntime, { assetId });
  },
  'a request is declined, and a use is reviewed': (play, assetId) => {
    changeRules(play, assetId, { approval: 'REQUIRED', reviewDays: 3 });
    const enterpriseId = play.dice.pick(members);
    const request = play.send(domain.RequestBooking, { assetId, enterpriseId, ...nextSlot(play) }, [
      delegateOf(enterpriseId),
    ]);
    play.officer(domain.DeclineBooking, { assetId, enterpriseId, bookingId: created(request, 'bookingId'), reason });
    play.officer(domain.BillBooking, { assetId, bookingId: use(play, assetId).bookingId });
  },
  'hours are billed as booked': (play, assetId) => {
    changeRules(play, assetId, { isBilledAsBooked: true, approval: 'NONE', reviewDays: 3 });
    const { start } = nextSlot(play);
    const booking = stayAway(play, assetId);
    if (!play.dice.oneIn(2)) play.member(domain.CorrectUse, { ...booking, start, end: later(start, 4 * hour) });
  },
  'the logbook confirms hours that were billed as booked': (play, assetId) => {
    changeRules(play, assetId, { isBilledAsBooked: true, approval: 'NONE', reviewDays: 3 });
    const { start: startsAt, end: endsAt } = nextSlot(play);
    const { enterpriseId } = book(play, assetId, { start: startsAt, end: endsAt });
    play.world.passTime(endsAt);
    play.officer(domain.RecordPastUse, { assetId, enterpriseId, startsAt, endsAt });
  },
};
