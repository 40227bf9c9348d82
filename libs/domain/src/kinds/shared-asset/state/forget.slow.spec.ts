import { days, instant, later, type DomainEvent, type RecordedEvent, type Instant } from '@jointly/kernel';
import { sharedAssetStream } from '../../../framework/streams';
import { AssetStory, happened, hourlyTariff, memberId, monday, testAssociation, filterPressId } from '../../../testing';
import { sharedAsset } from '../aggregate';
import { snapshot } from './snapshot';
import type { Asset, SharedAssetState } from './asset';

const stream = sharedAssetStream(testAssociation, filterPressId);
const hour = 3_600_000;

/** Folds as time goes by, without keeping what was folded. */
class AssetHistory {
  state: SharedAssetState = sharedAsset.initial;
  private revision = 0;

  tell(at: Instant, event: DomainEvent): void {
    const next = { ...template, ...event, revision: this.revision++, occurredAt: at, recordedAt: at };
    this.state = sharedAsset.evolve(this.state, next as never);
  }

  get asset(): Asset {
    return this.state as Asset;
  }

  get size(): number {
    return JSON.stringify(snapshot.toJson(this.state)).length;
  }
}

const template: RecordedEvent = happened(stream, 0, { type: 'AssetCommissioned', data: {} });

function shared(reviewDays = 0): AssetHistory {
  const history = new AssetHistory();
  const rules = { quota: { period: 'MONTH', minutes: 50_000 }, reviewDays } as const;
  for (const event of new AssetStory({ meterUnit: 'h', rules }).events) history.tell(monday('08:00'), event);
  return history;
}

/** A use of an hour from `start`, booked a day before, billed at once; the meter shows an hour more. */
function use(history: AssetHistory, index: number, start: Instant): void {
  const end = later(start, hour);
  const bookingId = `booking_${index}`;
  const of = { assetId: filterPressId, bookingId, enterpriseId: memberId(1 + (index % 3)) };
  const amount = { minor: 200_00, currency: 'ETB' };
  const terms = {
    start,
    end,
    member: true,
    rulesVersion: 1,
    cutOffAt: later(start, -hour),
    noShowAt: later(start, hour / 2),
  };
  const weighed = { lateReleaseOutcome: '0.5', returnGraceHours: 4, expectedCharge: amount, paymentDueDays: 30 };
  const quota = { quotaPeriod: start.slice(0, 7) };
  const consent = { how: 'DELEGATE', mandateId: 'mandate_1' };
  const reading = (count: number) => ({ readingId: `reading_${index}_${count}`, reading: String(100 + index + count) });
  const asked = { ...of, ...terms, ...weighed, ...quota, reference: amount, consent };
  const day = later(start, -days(1));
  history.tell(day, { type: 'BookingRequested', data: asked });
  history.tell(day, { type: 'BookingConfirmed', data: { ...of, by: 'RULE' } });
  history.tell(later(start, -hour), { type: 'ReleaseCutOffPassed', data: of });
  history.tell(start, { type: 'AssetHandedOver', data: { ...of, at: start, condition: 'GOOD', ...reading(0) } });
  const back = { at: end, condition: 'GOOD', usedMinutes: 60, lateMinutes: 0, reviewEndsAt: end, ...reading(1) };
  history.tell(end, { type: 'AssetReturned', data: { ...of, ...back } });
  const bill = { chargeId: `charge_${index}`, dueAt: later(end, days(30)), quantity: { value: '1', unit: 'h' } };
  history.tell(end, { type: 'UsageBilled', data: { ...of, ...bill, minimumApplied: false, amount, baselines: [] } });
}

const first = monday('12:00');

describe('the state of an asset', () => {
  it('drops uses and their meter readings 400 days after they are over', () => {
    const history = shared();
    use(history, 0, first);
    use(history, 1, later(first, days(20)));
    expect(history.asset.bookings.size).toBe(2);
    use(history, 2, later(first, days(402)));
    expect([...history.asset.bookings.keys()].sort()).toEqual(['booking_1', 'booking_2']);
    expect(history.asset.quotaUse.reduce((sum, minutes) => sum + minutes, 0)).toBe(120);
    expect(history.asset.readings.map(({ readingId }) => readingId).toArray()).not.toContain('reading_0_0');
    expect(history.asset.readings.map(({ readingId }) => readingId).toArray()).toContain('reading_1_0');
    expect(Math.min(...history.asset.calendar.byDay.keys())).toBeGreaterThan(Date.parse(first) / 86_400_000);
  });

  it('still counts a booking from the first of the month toward the monthly quota on the last day', () => {
    const history = shared();
    use(history, 0, instant('2026-03-01T00:00Z'));
    use(history, 1, instant('2026-03-31T22:00Z'));
    expect(history.asset.quotaUse.get(`${memberId(1)}|2026-03`)).toBe(60);
    expect(history.asset.bookings.has('booking_0')).toBe(true);
  });

  it('still holds a use after 100 days if the asset has not been returned', () => {
    const history = shared(100);
    const bookingId = 'booking_0';
    use(history, 0, first);
    expect(history.asset.bookings.get(bookingId)?.status).toBe('BILLED');
    const open = shared();
    const tell = open.tell.bind(open);
    open.tell = (at, event) =>
      event.type === 'AssetReturned' || event.type === 'UsageBilled' ? undefined : tell(at, event);
    use(open, 0, first);
    open.tell(later(first, days(100)), {
      type: 'CustodiansNamed',
      data: { assetId: filterPressId, custodians: ['person_1'] },
    });
    expect(open.asset.bookings.get(bookingId)?.status).toBe('IN_USE');
    expect(open.asset.readings.last()?.readingId).toBe('reading_0_0');
  });

  it('still holds the last meter reading and the current tariff after 410 days without a use', () => {
    const history = shared();
    use(history, 0, first);
    const cheaper = { ...hourlyTariff, startsAt: later(first, days(1)), assetId: filterPressId, tariffId: 'tariff_2' };
    history.tell(first, { type: 'TariffSet', data: cheaper });
    history.tell(later(first, days(410)), {
      type: 'CustodiansNamed',
      data: { assetId: filterPressId, custodians: ['person_1'] },
    });
    expect(history.asset.readings.map(({ readingId }) => readingId).toArray()).toEqual(['reading_0_1']);
    expect(history.asset.tariffs.map(({ tariffId }) => tariffId).toArray()).toEqual(['tariff_2']);
  });

  it('is less than 30 % larger after 5,000 uses than after 3,000', () => {
    const history = shared();
    const everyHour = (from: number, until: number): void => {
      for (let index = from; index < until; index++) use(history, index, later(first, index * hour));
    };
    everyHour(0, 3_000);
    const soon = history.size;
    everyHour(3_000, 5_000);
    expect(history.size).toBeLessThan(soon * 1.3);
    expect(history.asset.bookings.size).toBeLessThan(2_000 + 41 * 24);
    history.tell(later(first, (5_000 + 410 * 24) * hour), {
      type: 'CustodiansNamed',
      data: { assetId: filterPressId, custodians: ['person_1'] },
    });
    expect(history.asset.bookings.size).toBe(0);
    expect(history.size).toBeLessThan(shared().size * 1.5);
  });
});
