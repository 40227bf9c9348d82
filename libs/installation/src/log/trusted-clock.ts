import { TransientFault, type Status } from '@jointly/event-store';
import { days, instant, type Clock, type Instant } from '@jointly/kernel';

/** The machine's clock shows an impossible time. No decision is made with it, and no deadline passes. */
export class ClockInDoubt extends TransientFault {
  constructor(reason: string) {
    super(`${reason} Until then nothing is recorded and no deadline passes.`);
  }
}

/** The milliseconds by which the machine's clock may jump without being questioned. */
const toleratedJump = 3_600_000;
/** The milliseconds by which the machine's clock may provably differ from that of the EventStoreDB server. */
const toleratedBetweenServers = 1_000;
/** The longest plausible time without an event, such as between two harvests. */
const longestSilence = days(180);

/** The two clocks of a machine. */
interface Machine {
  /** The milliseconds since 1970. */
  readonly wall: () => number;
  /** The milliseconds since the process began. Nobody can set this clock. */
  readonly steady: () => number;
}

const thisMachine: Machine = { wall: () => Date.now(), steady: () => performance.now() };

/**
 * The machine's clock, with checks that refuse an implausible time. A decision with a wrong time could not be undone,
 * since deadlines pass and the time of a stream never goes back.
 *
 * At the start, the clock must be near a known time, such as that of the last event. Afterwards it must keep pace with
 * the steady clock, which nobody can set, and agree with the clock of the EventStoreDB server.
 */
export class TrustedClock implements Clock {
  readonly kind = 'wall';
  /** What both clocks showed when the time was last trusted. */
  private lastReading: { readonly wall: number; readonly steady: number };

  /**
   * @param knownTimes the time of the log's last event, and a time that the operator has confirmed
   * @param ahead the milliseconds by which the machine's clock is at least ahead of that of the EventStoreDB server;
   * negative if it is behind
   * @throws ClockInDoubt
   */
  constructor(
    knownTimes: readonly Instant[],
    private readonly ahead: () => number = () => 0,
    private readonly machine = thisMachine,
  ) {
    this.lastReading = this.read();
    const now = this.lastReading.wall;
    const isNearNow = (time: number): boolean => now > time - toleratedJump && now < time + longestSilence;
    if (knownTimes.length === 0 || knownTimes.map(Date.parse).some(isNearNow)) return;
    throw new ClockInDoubt(
      `The machine's clock says ${instant(now)}, and the log’s last event is dated ${knownTimes[0]}. ` +
        'Correct the clock. If it is right, set JOINTLY_CLOCK_CONFIRMED to today’s date and start again.',
    );
  }

  /** @throws ClockInDoubt */
  now(): Instant {
    const reason = this.reasonForDoubt();
    if (reason !== undefined) throw new ClockInDoubt(reason);
    this.lastReading = this.read();
    return instant(this.lastReading.wall);
  }

  status(): Status {
    const error = this.reasonForDoubt();
    return error === undefined ? { state: 'running' } : { state: 'retrying', error };
  }

  private reasonForDoubt(): string | undefined {
    const { wall, steady } = this.read();
    const expectedWallTime = this.lastReading.wall + steady - this.lastReading.steady;
    if (Math.abs(wall - expectedWallTime) < toleratedJump) return this.doubtBetweenServers();
    return (
      `The machine's clock jumped to ${instant(wall)}, and it should be ${instant(expectedWallTime)}. ` +
      'Correct the clock. If it is right now, start the server again.'
    );
  }

  private doubtBetweenServers(): string | undefined {
    const ahead = this.ahead();
    if (Math.abs(ahead) < toleratedBetweenServers) return undefined;
    const difference = `${Math.round(Math.abs(ahead) / 1_000)} s or more ${ahead > 0 ? 'ahead of' : 'behind'}`;
    return (
      `The machine's clock is ${difference} the clock of the EventStoreDB server. Let a time server set both ` +
      '(`timedatectl set-ntp true`).'
    );
  }

  private read(): TrustedClock['lastReading'] {
    return { wall: this.machine.wall(), steady: this.machine.steady() };
  }
}
