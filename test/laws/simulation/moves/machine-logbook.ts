// Uses that are entered from a logbook, disputed, corrected and withdrawn.
import * as domain from '@jointly/domain';
import { memberId } from '@jointly/domain/testing';
import { later, type EnterpriseId } from '@jointly/kernel';
import { members } from '../founding';
import type { Play } from '../play';
import { reason, type Detours } from './course';
import { anyPieces, assetOf, book, handOver, readMeter, use as bookAndUse } from './machine-bookings';

function enter(play: Play, assetId: string, enterpriseId: EnterpriseId = play.dice.pick(members)) {
  play.wait(1);
  const lastReading = readMeter(play);
  const entry = { startsAt: later(play.now, -7_200_000), endsAt: play.now };
  const readings = anyPieces(play, assetId) || { firstReading: String(Number(lastReading) - 2), lastReading };
  play.officer(domain.RecordPastUse, { assetId, enterpriseId, ...entry, ...readings });
}

/** The latest use, or an earlier one. */
function pickUse(play: Play, assetId: string) {
  const uses = assetOf(play, assetId).bookings.filter(({ usage }) => usage?.returnedAt !== undefined);
  const latestFirst = [...uses.sortBy(({ start }) => start).values()].toReversed();
  return latestFirst.length > 0 ? play.dice.pick(latestFirst) : undefined;
}

export const logbookDetours: Detours = {
  'a use is entered from the logbook': enter,
  'the logbook shows that a missed or open booking was used': (play, assetId) => {
    const booking = book(play, assetId);
    if (play.dice.oneIn(2)) handOver(play, booking);
    else play.wait(play.dice.pick([3, 4]) / 24);
    const start = { startsAt: play.now, firstReading: readMeter(play) };
    play.wait(2 / 24);
    const end = { endsAt: play.now, lastReading: readMeter(play) };
    play.wait(play.dice.pick([1, 40]));
    const ids = { assetId, enterpriseId: booking.enterpriseId };
    const pieces = anyPieces(play, assetId);
    const entry = pieces ? { startsAt: start.startsAt, endsAt: end.endsAt, ...pieces } : { ...start, ...end };
    play.officer(domain.RecordPastUse, { ...ids, ...entry });
    const [bookingId = ''] = play.ids(assetId, 'bookingId');
    if (play.dice.oneIn(3)) play.officer(domain.WithdrawUse, { ...ids, bookingId, reason });
  },
  'a member disputes a use, and it is upheld': (play, assetId) => {
    enter(play, assetId);
    const { bookingId, enterpriseId } = pickUse(play, assetId) ?? {};
    if (!bookingId || !enterpriseId) return;
    play.member(domain.DisputeUse, { assetId, bookingId, enterpriseId, reason });
    play.officer(domain.UpholdUse, { assetId, bookingId, enterpriseId, reason });
  },
  'a use was that of another member': (play, assetId) => {
    if (!play.dice.oneIn(2)) bookAndUse(play, assetId);
    const use = pickUse(play, assetId);
    if (!use) return;
    const entry = { enterpriseId: play.dice.pick(members), startsAt: use.start, endsAt: use.end };
    play.officer(domain.RecordPastUse, { assetId, ...entry, corrects: use.bookingId });
  },
  'a use is withdrawn': (play, assetId) => {
    // This is an officer's firm, so the withdrawal takes two people.
    if (!play.dice.oneIn(2)) enter(play, assetId, memberId(2));
    const { bookingId, enterpriseId } = pickUse(play, assetId) ?? {};
    if (bookingId && enterpriseId) play.officer(domain.WithdrawUse, { assetId, bookingId, enterpriseId, reason });
  },
};
