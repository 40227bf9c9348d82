import { Body, Controller, Get, HttpCode, Post, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { MovableClock } from '@jointly/installation';
import { instant, platform } from '@jointly/kernel';
import { Viewers } from '../../core/auth/viewers';
import { Fault } from '../../core/http/fault';
import { sendFault } from '../../core/http/respond';

export const clockPath = '/demo/clock';

/** Moves the clock in demonstrations and tests. This address does not exist on a server with real time. */
@Controller()
export class ClockController {
  constructor(
    private readonly clock: MovableClock,
    private readonly viewers: Viewers,
  ) {}

  @Get(clockPath)
  async read(@Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    await this.forOperators(request, reply, () => Promise.resolve());
  }

  /** `{"to": "2026-03-01T00:00:00.000Z"}` */
  @Post(clockPath)
  @HttpCode(200)
  async move(@Body() body: { to?: unknown } | null, @Req() request: FastifyRequest, @Res() reply: FastifyReply) {
    await this.forOperators(request, reply, () => this.advance(body?.to));
  }

  private async advance(to: unknown): Promise<void> {
    try {
      // `instant` refuses an empty text like any other that is not a time.
      await this.clock.advance(instant(typeof to === 'string' ? to : ''));
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      throw new Fault(
        'BAD_REQUEST',
        `{"to": "..."} must be a point in time that is not before ${this.clock.now()}.`,
        400,
      );
    }
  }

  private async forOperators(request: FastifyRequest, reply: FastifyReply, work: () => Promise<void>): Promise<void> {
    try {
      // The installation's operators are the people who are registered in `platform`.
      if (!(await this.viewers.personOf(request.holder!, platform)))
        throw new Fault('FORBIDDEN', 'Only an operator of the installation moves its clock.', 403);
      await work();
      await reply.send({ now: this.clock.now() });
    } catch (error) {
      sendFault(request, reply, error);
    }
  }
}
