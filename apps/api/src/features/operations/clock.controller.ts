import { Body, Controller, Get, HttpCode, Post, UseFilters, UseGuards } from '@nestjs/common';
import { MovableClock } from '@jointly/installation';
import { instant, type Instant } from '@jointly/kernel';
import { NeedsToken } from '../../core/auth/bearer';
import { OperatorsGuard } from '../../core/auth/operators.guard';
import { Fault } from '../../core/http/fault';
import { FaultFilter } from '../../core/http/fault.filter';

/** Moves the clock in demonstrations and tests. This address does not exist on a server with real time. */
@Controller('/demo/clock')
@UseGuards(OperatorsGuard)
@UseFilters(FaultFilter)
export class ClockController {
  constructor(private readonly clock: MovableClock) {}

  @Get()
  @NeedsToken()
  read(): { now: Instant } {
    return { now: this.clock.now() };
  }

  /** Moves the clock forward to the time in the body, such as `{"to": "2026-03-01T00:00:00.000Z"}`. */
  @Post()
  @NeedsToken()
  @HttpCode(200)
  async move(@Body() body: { to?: unknown } | null): Promise<{ now: Instant }> {
    try {
      // A missing time becomes an empty text, for which `instant` throws a RangeError as for any invalid time.
      await this.clock.advance(instant(typeof body?.to === 'string' ? body.to : ''));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      throw new Fault(
        'BAD_REQUEST',
        `{"to": "..."} must be a point in time that is not before ${this.clock.now()}.`,
        400,
      );
    }
    return this.read();
  }
}
