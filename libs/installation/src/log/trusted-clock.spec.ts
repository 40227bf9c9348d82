import { instant } from '@jointly/kernel';
import { ClockInDoubt, TrustedClock } from './trusted-clock';

const noon = instant('2026-05-01T12:00:00.000Z');
const hour = 3_600_000;
const day = 24 * hour;

/** A machine on which time passes, and whose clock somebody sets. */
function machine() {
  let wall = Date.parse(noon);
  let steady = 5_000;
  return {
    wall: () => wall,
    steady: () => steady,
    passes: (time: number) => ([wall, steady] = [wall + time, steady + time]),
    isSetBy: (time: number) => (wall += time),
  };
}

describe('TrustedClock', () => {
  it('follows the machine’s clock through small corrections and long pauses', () => {
    const on = machine();
    const clock = new TrustedClock([noon], undefined, on);
    on.passes(400 * day);
    on.isSetBy(-20 * 60_000);
    expect(clock.now()).toBe('2027-06-05T11:40:00.000Z');
    on.isSetBy(40 * 60_000);
    expect(clock.now()).toBe('2027-06-05T12:20:00.000Z');
  });

  it.each([400 * day, -2 * hour])(
    'throws ClockInDoubt after the machine’s clock jumps by %i ms, until that is corrected',
    (by) => {
      const on = machine();
      const clock = new TrustedClock([noon], undefined, on);
      on.isSetBy(by);
      on.passes(60_000);
      expect(() => clock.now()).toThrow(ClockInDoubt);
      expect(clock.status()).toMatchObject({
        state: 'retrying',
        error: expect.stringMatching(/Correct the clock/) as string,
      });
      on.isSetBy(-by);
      expect(clock.now()).toBe('2026-05-01T12:01:00.000Z');
      expect(clock.status()).toEqual({ state: 'running' });
    },
  );

  it('refuses a start long before or after the log’s last event, unless the operator has confirmed the day', () => {
    const at = (...known: string[]) => new TrustedClock(known.map(instant), undefined, machine());
    expect(() => at('2026-05-01T14:00:00Z')).toThrow(/Correct the clock. If it is right, set JOINTLY_CLOCK_CONFIRMED/);
    expect(() => at('2025-10-01')).toThrow(ClockInDoubt);
    expect(at('2025-10-01', '2026-05-01').now()).toBe(noon);
    expect(at('2025-12-01').now()).toBe(noon);
    expect(at().now()).toBe(noon);
  });

  it('throws while the machine’s clock is two seconds or more off the EventStoreDB server’s', () => {
    let ahead = 900;
    const clock = new TrustedClock([noon], () => ahead, machine());
    expect(clock.now()).toBe(noon);
    ahead = 2_000;
    expect(() => clock.now()).toThrow(
      /is 2 s or more ahead of the clock of the EventStoreDB server. .* nothing is recorded/,
    );
    ahead = -61_000;
    expect(clock.status().error).toMatch(/is 61 s or more behind the clock of the EventStoreDB server/);
    ahead = 0;
    expect(clock.now()).toBe(noon);
  });
});
