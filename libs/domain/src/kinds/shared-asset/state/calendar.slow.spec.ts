import * as fc from 'fast-check';
import { is, List as ListOf, Map as MapOf } from 'immutable';
import { later, type DomainEvent, type EnterpriseId, type RecordedEvent, type Instant } from '@jointly/kernel';
import {
  AssetStory,
  custodian,
  delegateOf,
  memberId,
  monday,
  filterPressId,
  isLongRun,
  type Answer,
} from '../../../testing';
import { sharedAsset } from '../aggregate';
import { findBookingBlock, countsToQuota, firstDay, isUpcoming, quotaKey } from './bookings';
import { blocksWithin, overlap, type Block } from './calendar';
import { ConfirmBooking, ReleaseBooking, RequestBooking } from '../commands';
import { CancelRun, RequestRecurringBooking, ScheduleRun } from '../commands';
import { displaceBookings, withPromotions } from '../rules/freeing';
import { isUnderway } from './phase';
import type { Slot } from '../events/schemas';
import { snapshot } from './snapshot';
import { quotaParts } from '../rules/local-time';
import { isTaken } from '../rules/free-times';
import { quotaRefusal } from '../rules/booking-terms';
import type { Asset, Booking, SharedAssetState } from './asset';

const hour = 3_600_000;
const quota = 720;

interface Step {
  readonly what: (typeof verbs)[number];
  readonly member: number;
  readonly from: number;
  readonly hours: number;
  readonly pick: number;
}

const verbs = [
  ...(['request', 'hold', 'confirm', 'release', 'release', 'join', 'join', 'join', 'wait', 'series'] as const),
  ...(['run', 'cancelRun', 'down', 'up', 'handOver', 'return'] as const),
];

const steps = fc.array(
  fc.record<Step>({
    what: fc.constantFrom(...verbs),
    member: fc.integer({ min: 1, max: 5 }),
    from: fc.integer({ min: 0, max: 30 }),
    hours: fc.integer({ min: 1, max: 6 }),
    pick: fc.nat(20),
  }),
  { minLength: 20, maxLength: 60 },
);

/** Five members and their filter press, doing whatever comes to mind. */
class Bustle {
  readonly story = new AssetStory({
    members: 5,
    rules: { quota: { period: 'DAY', minutes: quota }, cutOffHours: 4, holdMinutes: 180, noShowMinutes: 60 },
  });

  get asset(): Asset {
    return this.story.asset;
  }

  take({ what, member, from, hours, pick }: Step): Answer | undefined {
    const { story } = this;
    const enterpriseId = memberId(member);
    const delegate = delegateOf(enterpriseId);
    const start = later(monday('09:00'), from * hour);
    const slot = { start, end: later(start, hours * hour) };
    switch (what) {
      case 'request':
        return story.tries(RequestBooking, { enterpriseId, ...slot }, delegate);
      case 'hold':
        return story.tries(RequestBooking, { hold: true, enterpriseId, ...slot }, delegate);
      case 'series': {
        const series = {
          enterpriseId,
          ...slot,
          every: 'DAY' as const,
          lastAt: later(start, 4 * 24 * hour),
          onConflict: 'SKIP' as const,
        };
        return story.tries(RequestRecurringBooking, series, delegate);
      }
      case 'join':
        return this.ofOne(pick, ({ bookingId }) => {
          const { start: from, end: until } = this.asset.bookings.get(bookingId)!;
          return story.tries(RequestBooking, { orWait: true, enterpriseId, start: from, end: until }, delegate);
        });
      case 'confirm':
        return this.ofOne(pick, (ids) => story.tries(ConfirmBooking, ids, delegateOf(ids.enterpriseId)));
      case 'release':
        return this.ofOne(pick, (ids) => story.tries(ReleaseBooking, ids, delegateOf(ids.enterpriseId)));
      case 'wait':
        story.wait(1);
        return undefined;
      case 'run': {
        const terms = {
          title: 'Trial',
          joiningEndsAt: slot.start,
          capacity: { value: '10', unit: 'kg' },
          sharing: 'EQUAL' as const,
        };
        return story.tries(ScheduleRun, { ...terms, ...slot, estimatedCost: { minor: 0, currency: 'ETB' } });
      }
      case 'cancelRun': {
        const run = this.asset.runs.valueSeq().find(isUnderway);
        return run && story.tries(CancelRun, { runId: run.runId });
      }
      default:
        return this.happens(what, hours, pick);
    }
  }

  /** What other rooms decide, as their events tell it. */
  private happens(what: 'down' | 'up' | 'handOver' | 'return', hours: number, pick: number): undefined {
    const { now } = this.story.world;
    const { downtime, bookings } = this.asset;
    const inUse = bookings.find(({ status }) => status === 'IN_USE');
    if (what === 'down' && !downtime) {
      const slot = { start: now, end: later(now, hours * hour) };
      const down = { downtimeId: `downtime_${pick}`, start: now, expectedEndAt: slot.end, cause: 'BREAKDOWN' };
      const started: DomainEvent = {
        type: 'DowntimeReported',
        data: { assetId: filterPressId, ...down, reportedBy: custodian },
      };
      this.story.tell(started, ...displaceBookings(this.asset, slot, now, 'DOWNTIME'));
    }
    if (what === 'up' && downtime) {
      const data = { assetId: filterPressId, downtimeId: downtime.downtimeId, end: now };
      this.story.tell(...withPromotions(this.asset, [{ type: 'DowntimeEnded', data }], now));
    }
    const ready = bookings.find(({ status, start }) => status === 'CONFIRMED' && start <= now);
    if (what === 'handOver' && ready && !inUse && !downtime) this.tellOf(ready, 'AssetHandedOver', { at: now });
    if (what === 'return' && inUse) {
      const data = {
        at: now,
        usedMinutes: 0,
        lateMinutes: 0,
        reviewEndsAt: now,
        condition: 'GOOD' as const,
        ...idsOf(inUse),
      };
      this.story.tell(...withPromotions(this.asset, [{ type: 'AssetReturned', data }], now));
    }
    return undefined;
  }

  private tellOf(booking: Booking, type: string, data: { readonly at: Instant }): void {
    this.story.tell({ type, data: { ...idsOf(booking), ...data, condition: 'GOOD' } });
  }

  private ofOne(pick: number, ask: (ids: ReturnType<typeof idsOf>) => Answer): Answer | undefined {
    const candidates = this.asset.bookings
      .valueSeq()
      .sortBy(({ start }) => start)
      .toArray();
    const booking = candidates[pick % Math.max(1, candidates.length)];
    return booking && ask(idsOf(booking));
  }
}

const idsOf = ({ bookingId, enterpriseId }: Booking) => ({ assetId: filterPressId, bookingId, enterpriseId });

const blocksOf = ({ calendar }: Asset): readonly Block[] =>
  blocksWithin(calendar, { start: monday('00:00'), end: later(monday('00:00'), 6 * 24 * hour) });

/** Pairs that take the same time, though bookings share it with nothing; only what is in use may be down too. */
function overlapping(asset: Asset): [Slot, Slot][] {
  const bookings = [...asset.bookings.values()];
  const own = bookings.map(findBookingBlock).filter((block) => block !== undefined);
  const others = blocksOf(asset).filter(({ of }) => of !== 'BOOKING');
  const together = own.flatMap((first, index) => own.slice(index + 1).map((second): [Slot, Slot] => [first, second]));
  const apart = bookings.filter(isUpcoming).flatMap((booking) => others.map((block): [Slot, Slot] => [booking, block]));
  return [...together, ...apart].filter(([first, second]) => overlap(first, second));
}

/** Calendar, quota and agenda tell what the bookings tell. */
function expectIndexesToAgree(asset: Asset): void {
  const bookings = [...asset.bookings.values()];
  const own = bookings.map(findBookingBlock).filter((block) => block !== undefined);
  const ids = (blocks: readonly Block[]) => blocks.map(({ id, start, end }) => `${id} ${start} ${end}`).sort();
  expect(ids(blocksOf(asset).filter(({ of }) => of === 'BOOKING'))).toEqual(ids(own));
  const used: Record<string, number> = {};
  for (const booking of bookings.filter(countsToQuota)) {
    for (const { period, minutes } of quotaParts(booking, asset.rules, asset.timeZone)) {
      const key = quotaKey(booking.enterpriseId, period);
      used[key] = (used[key] ?? 0) + minutes;
    }
  }
  expect(asset.quotaUse.toObject()).toEqual(used);
  for (const minutes of Object.values(used)) expect(minutes).toBeLessThanOrEqual(quota);
  const due = [...asset.agenda.values()].flatMap((on) => [...on]).sort();
  expect(due).toEqual(
    bookings
      .filter(({ dueAt }) => dueAt !== undefined)
      .map(({ bookingId }) => bookingId)
      .sort(),
  );
  expect(firstDay(asset.agenda)).toBe(asset.agenda.keySeq().min());
}

/** Who waits for what is free and could be had. */
const unserved = (asset: Asset, now: Instant): Booking[] =>
  [...asset.waitlist]
    .map((id) => asset.bookings.get(id)!)
    .filter((entry) => !asset.downtime && entry.start > now && couldHave(asset, entry));

const couldHave = (asset: Asset, entry: Pick<Booking, 'enterpriseId' | 'start' | 'end'>): boolean =>
  !isTaken(asset, entry) && !quotaRefusal(asset, entry.enterpriseId, entry);

interface Wait extends Slot {
  readonly bookingId: string;
  readonly enterpriseId: EnterpriseId;
}

/** Who was passed over: it joined earlier for some of the time that another was promoted to, and could have had it. */
function passedOver(log: readonly RecordedEvent[]): Wait[] {
  const passed: Wait[] = [];
  let waiting: Wait[] = [];
  let state: SharedAssetState = sharedAsset.initial;
  for (const event of log) {
    const data = event.data as unknown as Wait;
    if (event.type === 'WaitlistJoined') waiting.push(data);
    if (event.type === 'BookingPromoted') {
      const at = waiting.findIndex(({ bookingId }) => bookingId === data.bookingId);
      const earlier = waiting
        .slice(0, at)
        .filter((entry) => overlap(entry, waiting[at]!) && entry.start > event.occurredAt);
      passed.push(...earlier.filter((entry) => couldHave(state as Asset, entry)));
    }
    if (event.type === 'BookingPromoted' || event.type === 'WaitlistLeft')
      waiting = waiting.filter(({ bookingId }) => bookingId !== data.bookingId);
    state = sharedAsset.evolve(state, event as never);
  }
  return passed;
}

describe('for any commands on an asset,', () => {
  const streamOf = (bustle: Bustle) => bustle.story.world.log.filter(({ stream }) => stream.startsWith('sharedAsset-'));
  const folded = (log: readonly RecordedEvent[], from: SharedAssetState = sharedAsset.initial): SharedAssetState =>
    log.reduce<SharedAssetState>((state, event) => sharedAsset.evolve(state, event as never), from);

  it('bookings never overlap, quotas hold, and the waitlist is served in order', async () => {
    await fc.assert(
      fc.property(steps, (taken) => {
        const bustle = new Bustle();
        for (const step of taken) {
          bustle.take(step);
          expect(overlapping(bustle.asset)).toEqual([]);
          expectIndexesToAgree(bustle.asset);
          expect(unserved(bustle.asset, bustle.story.world.now)).toEqual([]);
        }
        expect(passedOver(streamOf(bustle))).toEqual([]);
      }),
      { numRuns: isLongRun ? 60 : 15 },
    );
  });

  it('its log always folds to the same state, also from any snapshot', async () => {
    await fc.assert(
      fc.property(steps, fc.double({ min: 0, max: 1, noNaN: true }), (taken, where) => {
        const bustle = new Bustle();
        for (const step of taken) bustle.take(step);
        const log = streamOf(bustle);
        const at = Math.floor(log.length * where);
        const kept = JSON.stringify(snapshot.toJson(folded(log.slice(0, at))));
        const resumed = folded(log.slice(at), snapshot.fromJson(JSON.parse(kept)));
        expect(same(folded(log), bustle.asset)).toBe(true);
        expect(same(resumed, bustle.asset)).toBe(true);
      }),
      { numRuns: isLongRun ? 50 : 10 },
    );
  });
});

/** Plain objects compare field by field, collections whatever the order they were filled in. */
function same(a: unknown, b: unknown): boolean {
  if (isPlain(a) && isPlain(b)) {
    const names = new Set([...Object.keys(a), ...Object.keys(b)]);
    return [...names].every((name) => same(a[name], b[name]));
  }
  if (isKeyed(a) && isKeyed(b)) return a.size === b.size && [...a].every(([key, value]) => same(value, b.get(key)));
  if (isListed(a) && isListed(b)) return same(Object.assign({}, [...a]), Object.assign({}, [...b]));
  return is(a, b);
}

type Keyed = Iterable<[unknown, unknown]> & { readonly size: number; get(key: unknown): unknown };
const isPlain = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
const isKeyed = (value: unknown): value is Keyed => MapOf.isMap(value);
const isListed = (value: unknown): value is Iterable<unknown> => Array.isArray(value) || ListOf.isList(value);
