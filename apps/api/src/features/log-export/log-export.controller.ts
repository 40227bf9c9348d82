import { Controller, Get, Req, Res, UseFilters } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { NeedsToken } from '../../core/auth/bearer';
import { requestContext } from '../../core/graphql/context';
import { FaultFilter } from '../../core/http/fault.filter';
import { LogExports } from './log-exports.service';

/** The export for programs. Browsers get it with their session, at an address of the console. */
@Controller()
@UseFilters(FaultFilter)
export class LogExportController {
  constructor(private readonly exports: LogExports) {}

  @Get('/log-export')
  @NeedsToken()
  async download(@Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    await this.exports.send(requestContext(request, reply), reply);
  }
}
