import { Controller, Get, Param, Query, Req, Res } from '@nestjs/common';
import { omit } from 'es-toolkit';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { asRequest, openConsole, sendPage } from '../../core/pages/console';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Fault } from '../../core/http/fault';
import { setFaultHeaders, sendFault, toFault } from '../../core/http/respond';
import { checkPath, MarkChecks } from './checks.service';

/** What one check takes from the caller's work budget. It allows an IP address a few hundred checks per minute. */
const cost = 1_000;

const wantsPage = ({ headers }: FastifyRequest): boolean => headers.accept?.includes('text/html') === true;

/** Lets anybody check a licence: as a page for browsers, and as JSON for programs. */
@Controller()
export class MarkCheckController {
  constructor(
    private readonly checks: MarkChecks,
    private readonly budget: WorkBudget,
  ) {}

  /** The code is printed on products. `at` is an earlier time for which the licence is checked; absent for now. */
  @Get(`${checkPath}/:code`)
  async read(
    @Param('code') code: string,
    @Query('at') at: unknown,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const result = await this.find(code, at, request).catch((error: unknown) => toFault(error, request));
    const isFault = result instanceof Fault;
    const caching = isFault ? 'no-store' : 'public, max-age=300';
    void reply.headers({ vary: 'accept, accept-language', 'cache-control': caching });
    if (wantsPage(request)) {
      if (isFault) setFaultHeaders(result, reply);
      const page = openConsole().markPage(asRequest(request, `${request.protocol}://${request.host}`), result);
      // Whoever has just edited or suspended a licence expects its page to say so.
      page.headers.set('cache-control', isFault ? caching : 'no-cache');
      await sendPage(reply, page);
    } else if (isFault) sendFault(request, reply, result);
    else void reply.send(omit(result, ['timeZone']));
  }

  private async find(code: string, at: unknown, request: FastifyRequest) {
    // Nobody signs in here, so the work is charged to the caller's address.
    this.budget.spend({ issuer: 'address', subject: request.ip }, cost);
    return await this.checks.read(code, at, wantsPage(request));
  }
}
