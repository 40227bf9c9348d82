import { Mutex } from 'es-toolkit';
import { days, instant, later, type Instant } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';

/**
 * Moves the time of the demo's server. That server's clock stands still until its operator moves it, so years can be
 * played in a minute. The server passes the deadlines on the way in the order in which they are due. A story can also
 * schedule work of its own, as appointments.
 */
export class ServerClock {
  /** What people will do later, the earliest first. */
  private readonly appointments: { readonly at: Instant; readonly act: () => Promise<unknown> }[] = [];
  private readonly hold = new Mutex();

  private constructor(
    readonly url: string,
    private readonly token: string,
    private time: Instant,
  ) {}

  /** Reads the server's time with the operator's token. @throws Failure if the server uses real time */
  static async of(url: string, token: string): Promise<ServerClock> {
    const clock = new ServerClock(url, token, instant(0));
    clock.time = await clock.ask('GET');
    return clock;
  }

  get now(): Instant {
    return this.time;
  }

  /** The time after this many days. */
  in(count: number): Instant {
    return later(this.time, days(count));
  }

  /** Moves the clock by this many days. */
  async pass(count: number): Promise<void> {
    await this.passTo(this.in(count));
  }

  /** Does something when the clock passes this time. `act` may make appointments, but must not move the clock. */
  at(at: Instant, act: () => Promise<unknown>): void {
    const firstLaterIndex = this.appointments.findIndex((appointment) => appointment.at > at);
    const position = firstLaterIndex < 0 ? this.appointments.length : firstLaterIndex;
    this.appointments.splice(position, 0, { at, act });
  }

  /** Moves the clock to a time, unless it has passed already, and carries out the appointments on the way. */
  async passTo(to: Instant): Promise<void> {
    let next = this.appointments[0];
    while (next && next.at <= to) {
      this.appointments.shift();
      await this.moveTo(next.at);
      await next.act();
      next = this.appointments[0];
    }
    await this.moveTo(to);
  }

  /** Does some work during which no story moves the clock. */
  async holdDuring<Result>(work: () => Promise<Result>): Promise<Result> {
    await this.hold.acquire();
    return work().finally(() => this.hold.release());
  }

  private async moveTo(to: Instant): Promise<void> {
    if (to > this.time) this.time = await this.holdDuring(() => this.ask('POST', { to }));
  }

  private async ask(method: 'GET' | 'POST', body?: object): Promise<Instant> {
    const response = await fetch(`${this.url}/demo/clock`, {
      method,
      headers: { authorization: `Bearer ${this.token}`, ...(body && { 'content-type': 'application/json' }) },
      ...(body && { body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Failure(`The server's clock can't be moved (HTTP ${response.status}).`);
    return ((await response.json()) as { now: Instant }).now;
  }
}

export const afterDays = (from: string, count: number): Instant => later(instant(from), days(count));

/** Nine o’clock in Addis Ababa. */
export const morningOf = (day: string): Instant => instant(`${day}T06:00:00.000Z`);
